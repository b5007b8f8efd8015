import { marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { runCommand } from '../run-command.js';

const problem = {
  code: 'DISK_FULL',
  place: '/opt',
  detail: 'no space',
  help: 'free some',
  since: '2026-11-30T11:00:00Z',
};
const shown = '/opt: no space (DISK_FULL); free some';
const reporting = (text = JSON.stringify([problem])) => ({
  'inplace.gardener.cloud/agent-problems': text,
});

const node = (name: string, annotations: object, conditions: readonly object[] = []) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { [marks.pool]: 'gpu' }, annotations },
  status: { conditions },
});
const output = async (line: string, ...items: readonly object[]) =>
  (
    await runCommand([...line.split(' '), '-f', '-'], {
      stdin: JSON.stringify({ kind: 'List', items }),
    })
  ).stdout;

it.each([
  ['status', `warning: agent on a, b: ${shown}`],
  ['explain gpu', `warning: agent on a, b: ${shown}`],
  ['explain a', `agent problem since 2026-11-30T11:00:00Z: ${shown}`],
])('%s shows what agents report', async (line, text) => {
  expect(
    await output(line, node('a', reporting()), node('b', reporting()), node('c', {})),
  ).toContain(text);
});

it('shows it if machines are visible', async () => {
  const landscape = await startLandscape([poolFixture('gpu', 'Auto', 1)]);
  landscape.changeNode('gpu-1', (node) => ({
    ...node,
    metadata: { ...node.metadata, annotations: reporting() },
  }));
  const { stdout } = await landscape.inplace('status');
  await landscape.stop();
  expect(stdout).toContain(`agent on gpu-1: ${shown}`);
});

it('shows it in the summary of a large pool', async () => {
  const items = Array.from({ length: 101 }, (_, index) =>
    node(`n${index}`, index === 7 ? reporting() : {}),
  );
  let text = '';
  const stdout = {
    write: (part: string) => {
      text += part;
    },
    isTTY: true,
  };
  await runCommand(['status', '-f', '-'], {
    stdin: JSON.stringify({ kind: 'List', items }),
    stdout,
  });
  expect(text).toContain(`agent on n7: ${shown}`);
});

it("shows the failed units that Gardener's agent reports", async () => {
  const condition = { type: 'SystemdUnitsReady', status: 'False', message: 'ntp.service: failed' };
  expect(await output('status', node('a', {}, [condition]))).toContain(
    'agent on a: ntp.service: failed (UNIT_FAILED)',
  );
});

it.each(['{', '{}', '[null]', '[{"code":7,"detail":"x"}]'])(
  'says that the report %s is malformed',
  async (text) => {
    expect(await output('explain a', node('a', reporting(text)))).toContain('(REPORT_UNREADABLE)');
  },
);
