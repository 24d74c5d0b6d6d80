/** Why a figure's controls are unavailable while it shows the inside of a Lua script. */
export const IN_SCRIPT = 'A script is atomic, so changes must wait until it ends.';
