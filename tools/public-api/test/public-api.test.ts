import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { compareSurfaces } from '../src/compare-surfaces.js';
import { checkConfigurations } from '../src/configurations.js';
import { helpPages } from '../src/help-pages.js';

const help = `# tool
| command | answers |

## show

| flag | meaning |
| --- | --- |
| \`-o, --output FORMAT\` | json |
| \`--format dot\\|svg\` | language |
| \`--all\` | everything |

## stop
`;

describe('programs', () => {
  it('tell their commands and flags in their help', () => {
    expect(helpPages(help)).toEqual({
      'kubectl inplace': ['show', 'stop'],
      'kubectl inplace show': ['--all', '--format=dot', '--format=svg', '--output=', '-o'],
      'kubectl inplace stop': [],
    });
  });

  it.each([
    [
      'a command is gone',
      help.replace(/## stop\n/, ''),
      ['kubectl inplace: no longer has stop', 'kubectl inplace stop: is gone'],
    ],
    [
      'a flag is gone',
      help.replace(/.*--all.*\n/, ''),
      ['kubectl inplace show: no longer has --all'],
    ],
    ['a short flag is gone', help.replace('-o, ', ''), ['kubectl inplace show: no longer has -o']],
    [
      'a value is gone',
      help.replace('dot\\|svg', 'dot\\|png'),
      ['kubectl inplace show: no longer has --format=svg'],
    ],
    [
      'a flag wants a value',
      help.replace('--all', '--all POOLS'),
      ['kubectl inplace show: no longer has --all'],
    ],
    [
      'a command and a flag are new',
      `${help.replace('| `--all`', '| `--new` | x |\n| `--all`')}\n## more\n`,
      [],
    ],
  ])('%s', (_, after, told) => {
    expect(
      compareSurfaces(helpPages(help), helpPages(after)).map(
        ({ place, what }) => `${place}: ${what}`,
      ),
    ).toEqual(told);
  });

  it('lose no path unnoticed', () => {
    const paths = { 'paths of the webhook': ['/validate/shoots', '/extender/filter'] };
    expect(compareSurfaces(paths, { 'paths of the webhook': ['/validate/shoots'] })).toEqual([
      { place: 'paths of the webhook', what: 'no longer has /extender/filter' },
    ]);
  });
});

it('configurations that a program refuses are told with its complaint', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'public-api-test-'));
  writeFileSync(join(directory, 'tool.yaml'), 'order: oldest\n---\nsize: 1\n');
  const tool = async (text: string): Promise<string | undefined> =>
    text.includes('order') ? 'order: there is no such field' : undefined;
  try {
    expect(await checkConfigurations(directory, { tool })).toEqual([
      { place: 'configuration of tool', what: 'is no longer taken: order: there is no such field' },
    ]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
