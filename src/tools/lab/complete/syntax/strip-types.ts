import { parser } from '@lezer/javascript';

const TYPE_SYNTAX =
  /^(?:Type(?:Annotation|ArgList|ParamList|Predicate|AliasDeclaration)|(?:Interface|Ambient)Declaration|Optional|Privacy|readonly|abstract|override)$/;

export interface StrippedSource {
  readonly code: string;
  /** The values of enum members, by names such as `Step.Initial`. */
  readonly enums: ReadonlyMap<string, string | number>;
}

/** Replaces TypeScript's syntax with spaces, so that a position in the result is also one in the reader's text. */
export function stripTypes(source: string): StrippedSource {
  // Lezer's grammar has no type annotation in a catch clause.
  const text = source.replaceAll(/(?<=\bcatch\s*\(\s*[\w$]+\s*):\s*(?:any|unknown)/g, (type) =>
    ' '.repeat(type.length),
  );
  const characters = text.split('');
  const enums = new Map<string, string | number>();
  const blank = (from: number, to: number, replacement = ''): false => {
    for (let at = from; at < to; at++) characters[at] = replacement[at - from] ?? ' ';
    return false;
  };
  parser
    .configure({ dialect: 'ts' })
    .parse(text)
    .iterate({
      enter({ name, node, from, to }) {
        const { parent, nextSibling } = node;
        if (TYPE_SYNTAX.test(name)) return blank(from, to);
        if (/^(?:Import|Export)Declaration$/.test(name)) {
          return /^\w+\s+(?:type|interface|declare)\s/.test(text.slice(from, from + 30)) ? blank(from, to) : true;
        }
        if (name === 'EnumDeclaration') {
          const [, title = '', body = ''] = /enum\s+([\w$]+)\s*\{([^]*)\}/.exec(text.slice(from, to)) ?? [];
          let next = 0;
          const members = body.replaceAll(/\/\/.*/g, '').matchAll(/([\w$]+)(?:\s*=\s*(?:['"](.*?)['"]|(\d+)))?/g);
          for (const [, member, string, number] of members) {
            if (number) next = Number(number);
            enums.set(`${title}.${member}`, string ?? next++);
          }
          return blank(from, to, `var ${title};`);
        }
        if (!parent) return true;
        if (/^(?:as|satisfies)$/.test(name) && parent.name === 'BinaryExpression') return blank(from, parent.to);
        if (name === 'implements') return blank(from, parent.lastChild?.from ?? to);
        if (name === 'type' && parent.name === 'ImportGroup' && nextSibling) {
          const comma = nextSibling.nextSibling;
          return blank(from, comma?.name === ',' ? comma.to : nextSibling.to);
        }
        if (name === 'LogicOp' && /^(?:PostfixExpression|PropertyDeclaration)$/.test(parent.name)) blank(from, to);
        return true;
      },
    });
  return { code: characters.join(''), enums };
}
