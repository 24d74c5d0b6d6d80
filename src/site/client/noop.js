// Replaces an unused Starlight script.
export default undefined;
