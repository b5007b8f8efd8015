import type { Surface } from './compare-surfaces.js';

const sharedHeading = 'Shared flags';

/**
 * Reads what `kubectl inplace help --markdown` prints: a heading for every command, below it a list
 * or table of its flags.
 */
export function helpPages(markdown: string): Surface {
  const [, ...sections] = markdown.split(/^## /m);
  const all = sections.map(
    (section) => [section.slice(0, section.indexOf('\n')).trim(), section] as const,
  );
  const commands = all.filter(([name]) => name !== sharedHeading);
  const shared = parseFlagRows(all.find(([name]) => name === sharedHeading)?.[1] ?? '');
  function collectFlags(section: string): readonly string[] {
    const [, names = ''] = /\[Shared\]\(#shared-flags\):(.*(?:\n  .*)*)/.exec(section) ?? [];
    return flagsIn(
      [
        ...parseFlagRows(section),
        ...shared.filter((row) => names.includes(`\`${/--[\w-]+/.exec(row)?.[0]}\``)),
      ].join('\n'),
    );
  }
  return {
    'kubectl inplace': commands.map(([name]) => name).sort(),
    ...Object.fromEntries(
      commands.map(([name, section]) => [`kubectl inplace ${name}`, collectFlags(section)]),
    ),
  };
}

const parseFlagRows = (section: string): readonly string[] =>
  [...section.matchAll(/^[|-] `(-.*?)`/gm)].map(([, flag = '']) => flag.replaceAll('\\|', '|'));

/** `-o, --output FORMAT` is `-o` and `--output=`; of `--format dot|svg` every value counts. */
export function flagsIn(text: string): readonly string[] {
  const pattern = /(?:(-\w), )?(--[\w-]+)(?: ([A-Z][\w,:=]*|[\w-]+(?:\|[\w-]+)+))?/g;
  const flags = [...text.matchAll(pattern)].flatMap(([, short, long = '', value]) => {
    const values = value?.includes('|') === true ? value.split('|') : [''];
    return [
      ...(short === undefined ? [] : [short]),
      ...(value === undefined ? [long] : values.map((each) => `${long}=${each}`)),
    ];
  });
  return [...new Set(flags)].sort();
}
