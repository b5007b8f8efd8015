import type { Declarations } from './declarations.js';

interface Statement {
  readonly names: readonly string[];
  readonly words: ReadonlySet<string>;
  readonly text: string;
}

/**
 * Names whose declarations differ between two trees, and all whose declarations mention one of
 * those: any other name means the same to the last detail, and need not be compared. A name that
 * stands for several things counts as changed when one of them did.
 */
export function changedNames(before: Declarations, after: Declarations): ReadonlySet<string> {
  const [old, now] = [before, after].map((tree) => [...tree.values()].flatMap(parseStatements));
  const texts = new Set(now?.map(({ text }) => text));
  const users = new Map<string, Statement[]>();
  for (const statement of old ?? []) {
    for (const word of statement.words) users.set(word, [...(users.get(word) ?? []), statement]);
  }
  const changed = new Set((old ?? []).flatMap(({ names, text }) => (texts.has(text) ? [] : names)));
  for (const name of changed) {
    for (const user of users.get(name) ?? []) user.names.forEach((each) => changed.add(each));
  }
  return changed;
}

/**
 * What TypeScript writes: a statement begins at the margin, and so does only the brace that ends
 * it.
 */
const parseStatements = (text: string): readonly Statement[] =>
  text.split(/^(?=[a-z@])/m).flatMap((statement) => {
    if (/^(?:import|export (?:type )?[{*])/.test(statement)) return passedOn(statement);
    // Names of fields, parameters and methods mention nothing.
    return [
      {
        names: declaredIn(statement),
        words: new Set(statement.match(/[\w$]+\b(?!\??[:(])/g)),
        text: statement,
      },
    ];
  });

/** `export { a, type B as C } from …`: how a name is passed on counts, from where does not. */
function passedOn(statement: string): readonly Statement[] {
  const [, kind = '', list = ''] = /^(import|export)(?: type)? \{([^}]*)\}/.exec(statement) ?? [];
  return list.split(',').flatMap((part) => {
    const [, from = '', to = from] = /^\s*(?:type )?([\w$]+)(?: as ([\w$]+))?\s*$/.exec(part) ?? [];
    if (from === '' || (kind === 'import' && from === to)) return [];
    const isType = statement.startsWith('export type') || part.trim().startsWith('type ');
    return [
      {
        names: [to],
        words: new Set(from === to ? [] : [from]),
        text: `${kind} ${isType ? 'type ' : ''}${from} as ${to}`,
      },
    ];
  });
}

function declaredIn(statement: string): readonly string[] {
  const [, kind, first = ''] =
    /\b(interface|type|class|function|const|let|enum|namespace) ([\w$]+)/.exec(statement) ?? [];
  return kind === 'const' ? [first, ...furtherConstants(statement)] : [first];
}

/** `const a: A, b: B`: a comma outside of all brackets is followed by the next name. */
function furtherConstants(statement: string): readonly string[] {
  let depth = 0;
  return [...statement.matchAll(/=>|[({[<]|[)}\]>]|, ([\w$]+):/g)].flatMap(([token, name]) => {
    if ('({[<'.includes(token)) depth += 1;
    else if (')}]>'.includes(token)) depth -= 1;
    return name !== undefined && depth === 0 ? [name] : [];
  });
}

/**
 * Names that are declared with parameters of their own: what they mean depends on who uses them.
 */
export const genericNames = (declarations: Declarations): ReadonlySet<string> =>
  new Set(
    [...declarations.values()].flatMap((text) =>
      [...text.matchAll(/\b(?:interface|type|class) ([\w$]+)</g)].map(([, name = '']) => name),
    ),
  );
