// `if (skipsMinor(a, b))` compiles, and always holds if the function returns an object.
import type ts from 'typescript';

const questionWords = `is are was were has have can may must should does did will would same
  accepts allows contains covers differs equals exists fits holds includes lacks matches needs
  requires selects skips supports`;
const question = new RegExp(`^(?:${questionWords.split(/\s+/).join('|')})(?:[A-Z]|$)`);

/** A wrapped yes or no misleads under any name that does not mention the wrapper. */
function misleads(name: string, returned: string): boolean {
  if (question.test(name)) {
    return !/^(?:boolean(?: \| undefined)?|Promise<boolean>)$/.test(returned);
  }
  const wrapper = /^(Result|Reading)<boolean>$/.exec(returned)?.[1];
  return wrapper !== undefined && !name.endsWith(wrapper);
}

/** Reports the functions that read like a yes or a no, but return something else. */
export function findMisleadingNames(
  checker: ts.TypeChecker,
  values: readonly ts.Symbol[],
): string[] {
  return values.flatMap((value) => {
    const calls = checker.getTypeOfSymbol(value).getCallSignatures();
    const returned = calls
      .map((call) => checker.typeToString(call.getReturnType()))
      .find((type) => misleads(value.name, type));
    if (returned === undefined) return [];
    return `${value.name} reads like a yes or a no, but returns ${returned}; name it after what it returns`;
  });
}
