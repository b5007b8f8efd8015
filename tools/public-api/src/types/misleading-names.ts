// `if (skipsMinor(a, b))` compiles, and always holds if the function returns an object.
import type { Checker, Type } from 'typescript/unstable/sync';
import { openTrees } from './compiler.js';
import { type Declarations, findEntries } from './declarations.js';
import { callsOf } from './facts.js';

const questionWords = `is are was were has have can may must should does did will would same
  accepts allows contains covers differs equals exists fits holds includes lacks matches needs requires selects skips supports`;
const question = new RegExp(`^(?:${questionWords.split(/\s+/).join('|')})(?:[A-Z]|$)`);

/** A wrapped yes or no misleads under any name that does not mention the wrapper. */
function misleads(name: string, returned: string): boolean {
  if (question.test(name)) {
    return !/^(?:boolean(?: \| undefined)?|Promise<boolean>)$/.test(returned);
  }
  const wrapper = /^(Result|Reading)<boolean>$/.exec(returned)?.[1];
  return wrapper !== undefined && !name.endsWith(wrapper);
}

const formatReturnTypes = (checker: Checker, type: Type): readonly string[] =>
  callsOf(checker, type)
    .flatMap((call) => checker.getReturnTypeOfSignature(call) ?? [])
    .map((returned) => checker.typeToString(returned));

/**
 * The exported functions that read like a yes or a no, return something else, and are not
 * deprecated.
 *
 * @param declarations with their comments
 */
export function misleadingNames(declarations: Declarations): readonly string[] {
  const { checker, exportsOf, packageOf, resolve, close } = openTrees({
    before: new Map(),
    after: declarations,
  });
  try {
    return [...findEntries(declarations).keys()].flatMap((entry) =>
      [...(exportsOf('after', entry) ?? [])].flatMap(([name, exported]) => {
        const symbol = resolve(exported);
        const [type] = checker.getTypeOfSymbol([symbol]);
        const returned =
          type && formatReturnTypes(checker, type).find((each) => misleads(name, each));
        if (returned === undefined || isDeprecated(declarations, packageOf(symbol), name)) {
          return [];
        }
        return `${entry}: ${name} reads like a yes or a no, but returns ${returned}; name it after what it returns`;
      }),
    );
  } finally {
    close();
  }
}

function isDeprecated(
  declarations: Declarations,
  owner: string | undefined,
  name: string,
): boolean {
  const tagged = new RegExp(
    `@deprecated(?:(?!\\*/)[^])*\\*/\\s*export declare (?:function|const) ${name}\\b`,
  );
  return [...declarations].some(
    ([path, text]) => path.startsWith(`${owner}/`) && tagged.test(text),
  );
}
