import { tsPlugin } from '@sveltejs/acorn-typescript';
import { Parser, type AnyNode, type Options, type Position, type Program, type TokenType } from 'acorn';
import { allowRepeatedImports } from '#engine/runtime/index.ts';

/** The members of Acorn's parser that its plugins override or call. Acorn publishes no types for them. */
interface ParserInternals {
  readonly input: string;
  /** How far the tokeniser has read. */
  pos: number;
  /** The type of the current token. */
  readonly type: TokenType & { readonly startsExpr: boolean };
  readonly start: number;
  end: number;
  readonly startLoc: Position;
  readonly lastTokStart: number;
  readonly lastTokEnd: number;
  /** The brackets and templates that the tokeniser is inside. */
  context: unknown[];
  readonly inType: boolean;
  readonly scopeStack: unknown[];
  get canAwait(): boolean;
  parse(): Program;
  initialContext(): unknown[];
  next(ignoreEscapes?: boolean): void;
  nextToken(): void;
  finishToken(type: TokenType, value?: string): void;
  eat(type: TokenType): boolean;
  expect(type: TokenType): void;
  semicolon(): void;
  hasPrecedingLineBreak(): boolean;
  afterTrailingComma(close: TokenType, keepsToken?: boolean): boolean | undefined;
  unexpected(position?: number): void;
  raise(position: number, message: string): void;
  raiseRecoverable(position: number, message: string): void;
  declareName(...args: unknown[]): void;
  tryParse(parse: unknown): unknown;
  startNode(): AnyNode;
  finishNode(node: AnyNode, type: AnyNode['type']): AnyNode;
  parseIdent(allowsKeyword?: boolean): AnyNode;
  parseExprAtom(...args: unknown[]): AnyNode | undefined;
  parseImport(node: AnyNode): AnyNode;
  parseFunctionBody(node: AnyNode, isArrow: boolean, ...args: unknown[]): void;
  parseTemplateElement(options: unknown): AnyNode;
  parseStatement(...args: unknown[]): AnyNode;
  parseClassElement(...args: unknown[]): AnyNode | null;
}

type ParserClass = new (options: Options, input: string) => ParserInternals;

const MAX_ATTEMPTS = 32;

export const OPTIONS: Options = {
  ecmaVersion: 'latest',
  locations: true,
  allowAwaitOutsideFunction: true,
  allowReturnOutsideFunction: true,
  allowImportExportEverywhere: true,
};

/** Reads JavaScript and TypeScript alike, because either may be pasted into any tab. */
export class StrictParser extends allowRepeatedImports(Parser.extend(tsPlugin()) as unknown as ParserClass) {
  /** How often the parser has tried one of several readings at each position. */
  readonly #attempts = new Map<number, number>();

  constructor(input: string, onToken?: Options['onToken']) {
    super({ ...OPTIONS, ...(onToken && { onToken }) }, input);
  }

  /** Acorn counts the lines before an error. That takes quadratic time when every `<` is tried as a type first. */
  override raise(_position: number, message: string): void {
    throw new SyntaxError(message);
  }

  override raiseRecoverable(position: number, message: string): void {
    this.raise(position, message);
  }

  /** Each `<` can be read in two ways, so nested ones, as in pasted HTML, would take exponential time. */
  override tryParse(parse: unknown): unknown {
    const attempts = (this.#attempts.get(this.start) ?? 0) + 1;
    if (attempts > MAX_ATTEMPTS) throw new RangeError('The code is nested too deeply');
    this.#attempts.set(this.start, attempts);
    return super.tryParse(parse);
  }
}
