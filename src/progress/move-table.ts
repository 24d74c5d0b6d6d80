import { MOVES, type Move } from './moves.ts';

export type ItemKind = Exclude<Move['kind'], 'page'>;

/** A heading, figure, question or challenge on a page. */
export interface Item {
  readonly path: string;
  readonly name: string;
}

/** Splits `/page/#name`. Either part may be empty. */
export function parseItem(address: string): Item {
  const [path = '', name = ''] = address.split('#');
  return { path, name };
}

/** Finds where something is now by following chains of moves. Lookups throw if the moves form a cycle. */
export class MoveTable {
  readonly #moves: ReadonlyMap<string, Move>;

  constructor(entries: readonly Move[]) {
    this.#moves = new Map(entries.map((move) => [`${move.kind} ${move.from}`, move]));
  }

  /** @param version the version of the progress that the path comes from; omit for links */
  resolvePage(path: string, version = Infinity): string {
    return this.resolve('heading', { path, name: '' }, version).path;
  }

  /** An item follows its own entry first, then its figure's, then its page's. */
  resolve(kind: ItemKind, start: Item, version = Infinity): Item & { readonly isRetired: boolean } {
    let item = { ...start, path: this.#beforeReuse(start.path, version) };
    let isRetired = false;
    for (let hops = 0; hops <= this.#moves.size; hops++) {
      const own = this.#find(kind, `${item.path}#${item.name}`) ?? this.#find(kind, `#${item.name}`);
      isRetired ||= own?.to === null;
      const next = own?.to ? parseItem(own.to) : (this.#followFigure(kind, item) ?? this.#followPage(item));
      if (!next) return { ...item, isRetired };
      item = { path: next.path || item.path, name: next.name };
    }
    throw new Error(`The moves of ${start.path}#${start.name} form a cycle`);
  }

  #beforeReuse(path: string, version: number): string {
    const move = this.#find('page', path);
    return move?.kind === 'page' && version < (move.reusedSince ?? 0) ? move.to : path;
  }

  #followFigure(kind: ItemKind, { path, name }: Item): Item | undefined {
    if (kind === 'question') return undefined;
    const to = this.#find('figure', `${path}#${name.split('/', 1)[0]}`)?.to;
    if (!to) return undefined;
    if (kind !== 'challenge') return parseItem(to);
    // A challenge is named after its scenario, so it keeps its name when the figure gets another id.
    const figure = this.resolve('figure', parseItem(to.startsWith('#') ? path + to : to));
    if (figure.path === path) return undefined;
    const next = parseItem(to);
    return { path: name.startsWith(`${next.name}/`) ? next.path : figure.path, name };
  }

  #followPage({ path, name }: Item): Item | undefined {
    const move = this.#find('page', path);
    return move?.kind === 'page' && move.reusedSince === undefined ? { path: move.to, name } : undefined;
  }

  #find(kind: Move['kind'], from: string): Move | undefined {
    return this.#moves.get(`${kind} ${from}`);
  }
}

export const moves: MoveTable = new MoveTable(MOVES);
