/** One field of a packed score. */
export interface BitField {
  readonly name: string;
  readonly bits: number;
}

/** A double holds whole numbers exactly up to this many bits. */
const EXACT_BITS = 53;

/** What one field of a packed score holds. */
export interface FieldValue extends BitField {
  readonly value: bigint;
}

/**
 * Takes a whole number apart into its fields.
 * @param fields from the highest bits down, 53 bits together; of a longer number the first field has the rest
 */
export function unpackBits(score: bigint, fields: readonly BitField[]): readonly FieldValue[] {
  const longer = lostBits(score);
  let below = EXACT_BITS + longer;
  return fields.map(({ name, bits: own }, index) => {
    const bits = index === 0 ? own + longer : own;
    below -= bits;
    const value = (score >> BigInt(below)) & ((1n << BigInt(bits)) - 1n);
    return { name, bits, value };
  });
}

/** The number of binary digits in a non-negative integer, which is 1 for zero. */
export function bitLength(value: bigint): number {
  return value.toString(2).length;
}

/** How many of a whole number's lowest bits a double of its size has no place for. */
export function lostBits(value: bigint): number {
  return Math.max(bitLength(value) - EXACT_BITS, 0);
}

/** A whole number as Lua and C write it in hex. */
export function hex(value: bigint): string {
  return `0x${value.toString(16).toUpperCase()}`;
}
