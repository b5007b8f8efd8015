import { expect, it } from '@jest/globals';
import { commandsFor } from '../../src/output/advised-commands.js';
import { table } from '../../src/output/block.js';
import { formatBlocks } from '../../src/output/text.js';
import { wrapLines } from '../../src/output/wrap.js';
import { lines } from '../run-command.js';

it('indents further lines more than the first', () => {
  expect(wrapLines(['one two three four', '    five six seven'], 13)).toEqual([
    'one two three',
    '  four',
    '    five six',
    '      seven',
  ]);
});

it.each([
  'kubectl get nodes,pods,pdb,pv -A -o json',
  'journalctl -u gardener-inplace-node-agent',
  commandsFor({ flags: { context: "Ann's lab; rack 1, left. Old" } }).retry(['a']),
  commandsFor({ flags: { filename: ['a.json,b.json', 'odd,', '.'], policy: 'p.yaml' } }).explain(
    'a',
  ),
])('never breaks %s, and wraps what follows it', (command) => {
  expect(wrapLines([`first run ${command}, then wait a little longer`], 20)).toEqual([
    'first run',
    `  ${command},`,
    '  then wait a little',
    '  longer',
  ]);
});

const sentence = 'the pool waits for its canary to be healthy again';

it.each([
  [40, ['NAME   DETAIL', 'os     the pool waits for its canary to', '       be healthy again']],
  [30, ['NAME   DETAIL', 'os', '    the pool waits for its', '    canary to be healthy again']],
  [Infinity, ['NAME   DETAIL', `os     ${sentence}`]],
])('wraps the sentence at the end of a row at %d columns', (width, wanted) => {
  expect(formatBlocks([table(['NAME', 'DETAIL'], [['os', sentence]])], width)).toBe(
    lines(...wanted),
  );
});
