import type { Surface } from './compare-surfaces.js';

/** Reads what `kubectl inplace help --markdown` prints: a heading for every command, below it a list or table of its flags. */
export function helpPages(markdown: string): Surface {
  const [, ...sections] = markdown.split(/^## /m);
  const commands = sections.map((section) => [section.slice(0, section.indexOf('\n')).trim(), section] as const);
  return {
    'kubectl inplace': commands.map(([name]) => name).sort(),
    ...Object.fromEntries(commands.map(([name, section]) => [`kubectl inplace ${name}`, flagsIn(rowsOf(section))])),
  };
}

const rowsOf = (section: string): string =>
  [...section.matchAll(/^[|-] `(-.*?)`/gm)].map(([, flag = '']) => flag.replaceAll('\\|', '|')).join('\n');

/** `-o, --output FORMAT` is `-o` and `--output=`; of `--format dot|svg` every value counts. */
export function flagsIn(text: string): readonly string[] {
  const pattern = /(?:(-\w), )?(--[\w-]+)(?: ([A-Z][\w,:=]*|[\w-]+(?:\|[\w-]+)+))?/g;
  const flags = [...text.matchAll(pattern)].flatMap(([, short, long = '', value]) => {
    const values = value?.includes('|') === true ? value.split('|') : [''];
    return [...(short === undefined ? [] : [short]), ...(value === undefined ? [long] : values.map((each) => `${long}=${each}`))];
  });
  return [...new Set(flags)].sort();
}
