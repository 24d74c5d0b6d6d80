import { tokTypes, type AnyNode, type Options, type TokenType } from 'acorn';
import { StrictParser } from './parser.ts';

const {
  braceL,
  braceR,
  bracketR,
  colon,
  comma,
  ellipsis,
  eof,
  invalidTemplate,
  name,
  parenL,
  parenR,
  semi,
  string,
  template,
} = tokTypes;
const CLOSERS = new Set([parenR, bracketR, braceR, eof]);
const OPTIONAL_TOKENS = new Set([parenL, parenR, bracketR, braceR, colon, comma, semi]);
/** The errors after which Acorn can carry on, because they leave the structure of the code clear. */
const HARMLESS =
  /^(?:Missing catch|Shorthand property|Unexpected keyword|Cannot use|Private field|Unsyntactic|Duplicate|Assigning to)/;
/** More than this at one position means that Acorn is in a loop that reads nothing. */
const MAX_PLACEHOLDERS = 16;

/**
 * Reads half-typed code in one pass, without moving anything. It assumes missing punctuation, puts an identifier with
 * an empty name in place of a missing expression, and skips a statement that still makes no sense.
 *
 * Types get none of this help, because an error is how the parser tells `a < b` from a type argument.
 */
export class TolerantParser extends StrictParser {
  #statementColumn = 0;
  #isCommaMissing = false;
  #lastPlaceholder = -1;
  #placeholdersHere = 0;

  constructor(input: string, onToken?: Options['onToken']) {
    // These braces close any blocks that are still open. The spare ones are skipped.
    super(input + '\n}'.repeat(input.split('{').length), onToken);
  }

  override get canAwait(): boolean {
    return true;
  }

  override declareName(): void {}

  override raise(position: number, message: string): void {
    if (!HARMLESS.test(message)) super.raise(position, message);
  }

  override unexpected(position?: number): void {
    // Acorn blames the previous token when parentheses end without an expression.
    if (position !== this.lastTokStart) super.unexpected(position);
  }

  /** An invalid token, such as a string that is not closed, takes up the rest of its line. */
  override nextToken(): void {
    try {
      super.nextToken();
    } catch {
      this.#skipLine(this.pos);
      this.finishToken(this.start < this.input.length ? string : eof, '');
    }
  }

  override semicolon(): void {
    this.eat(semi);
  }

  override expect(type: TokenType): void {
    if (this.inType || !OPTIONAL_TOKENS.has(type)) return super.expect(type);
    this.#isCommaMissing = !this.eat(type) && type === comma;
  }

  /** Acorn asks this between the items of a list, which makes it the place to end a list that is not closed. */
  override afterTrailingComma(close: TokenType, keepsToken?: boolean): boolean | undefined {
    if (!this.#isCommaMissing) return super.afterTrailingComma(close, keepsToken);
    this.#isCommaMissing = false;
    const isOver = (): boolean =>
      CLOSERS.has(this.type) || (this.hasPrecedingLineBreak() && this.startLoc.column <= this.#statementColumn);
    const startsItem = (): boolean =>
      this.type === ellipsis || (this.type.startsExpr && this.start !== this.#lastPlaceholder);
    while (!isOver() && !startsItem()) this.next();
    return super.afterTrailingComma(close, keepsToken) || isOver();
  }

  override parseIdent(allowsKeyword?: boolean): AnyNode {
    const isWord = this.type === name || /^[a-z]/i.test(this.input[this.start] ?? '');
    return isWord || this.inType ? super.parseIdent(allowsKeyword) : this.#createPlaceholder();
  }

  override parseExprAtom(...args: unknown[]): AnyNode {
    // A regular expression or a decorator starts an expression too, although its token does not say so.
    const isPresent = this.type.startsExpr || /[/@a-z]/i.test(this.input[this.start] ?? '');
    const isStatement = this.type.keyword !== undefined && !this.type.startsExpr;
    return (isPresent && !isStatement ? super.parseExprAtom(...args) : undefined) ?? this.#createPlaceholder();
  }

  /** A function with no body yet would be taken for an overload, and erased with the types. */
  override parseFunctionBody(node: AnyNode, isArrow: boolean, ...args: unknown[]): void {
    if (isArrow || this.type === braceL || this.type === colon) super.parseFunctionBody(node, isArrow, ...args);
    else Object.assign(node, { body: this.#createPlaceholder() });
  }

  /** A template that is not closed ends with its line. */
  override parseTemplateElement(options: unknown): AnyNode {
    if (this.type === template || this.type === invalidTemplate) return super.parseTemplateElement(options);
    this.#skipLine(this.lastTokEnd);
    this.end = this.pos;
    return Object.assign(this.finishNode(this.startNode(), 'TemplateElement'), { tail: true });
  }

  override parseStatement(...args: unknown[]): AnyNode {
    return (
      this.#parseOrSkip(() => super.parseStatement(...args)) ?? this.finishNode(this.startNode(), 'EmptyStatement')
    );
  }

  override parseClassElement(...args: unknown[]): AnyNode | null {
    return this.#parseOrSkip(() => super.parseClassElement(...args));
  }

  #skipLine(from: number): void {
    this.pos = from;
    while (/./.test(this.input[this.pos] ?? '')) this.pos++;
    this.context = this.initialContext();
  }

  #createPlaceholder(): AnyNode {
    this.#placeholdersHere = this.start === this.#lastPlaceholder ? this.#placeholdersHere + 1 : 1;
    if (this.#placeholdersHere > MAX_PLACEHOLDERS) this.unexpected();
    this.#lastPlaceholder = this.start;
    return Object.assign(this.startNode(), { type: 'Identifier', name: '', end: this.start });
  }

  #parseOrSkip(parse: () => AnyNode | null): AnyNode | null {
    // A block would otherwise wait for its closing brace for ever.
    if (this.type === eof) this.unexpected();
    const { start } = this;
    const scopeCount = this.scopeStack.length;
    const outerColumn = this.#statementColumn;
    this.#statementColumn = this.startLoc.column;
    try {
      return parse();
    } catch {
      this.scopeStack.length = scopeCount;
      return null;
    } finally {
      this.#statementColumn = outerColumn;
      if (this.start === start) this.next();
    }
  }
}
