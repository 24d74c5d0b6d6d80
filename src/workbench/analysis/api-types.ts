export type Kind = 'number' | 'string' | 'boolean' | 'object' | 'array' | 'function';

/** What an option or an argument accepts. */
export interface ValueType {
  /** Empty if it accepts anything. */
  readonly kinds: readonly Kind[];
  /** For an object with known keys, its index in `BullmqApi.shapes`. */
  readonly shape?: number;
  /** The items of an array, or the values of a record. */
  readonly element?: ValueType;
}

export interface Described {
  /** The type as it is declared, or a method's parameters. */
  readonly detail: string;
  /** The first sentence of its documentation. */
  readonly doc: string;
}

export interface Option extends Described {
  readonly value: ValueType;
}

export type Shape = Readonly<Record<string, Option>>;

export interface Member extends Described {
  /** Only methods have parameters. */
  readonly parameters?: readonly ValueType[];
}

export interface ApiClass {
  readonly parameters: readonly ValueType[];
  readonly members: Readonly<Record<string, Member>>;
  /** Members that exist but are not worth suggesting. */
  readonly hidden: readonly string[];
}

export const CLASS_NAMES = ['Queue', 'Worker', 'FlowProducer', 'QueueEvents', 'Job'] as const;
export type ClassName = (typeof CLASS_NAMES)[number];

export interface BullmqApi {
  readonly version: string;
  readonly classes: Readonly<Record<ClassName, ApiClass>>;
  readonly shapes: readonly Shape[];
}
