import { marks } from '@gardener-inplace/api';
import { hostReportOf } from '@gardener-inplace/node-state/agent';
import { afterEach, expect, it } from '@jest/globals';
import * as given from '../advice/situations.js';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import {
  failedNode,
  plainNode,
  plainPool,
  startPlainCluster,
} from '../plain-pools/plain-cluster.js';
import { belowHeadlines, lines } from '../run-command.js';

const { after, change, claimed, failing, inPlace, leased, marked, recording, shoot, withMachines } =
  given;

let landscape: Landscape;
afterEach(() => landscape.stop());

const output = async (line: string): Promise<string> =>
  (await landscape.inplace(...line.split(' '))).stdout;
const annotated = (name: string, key: string, value: string) =>
  change(name, (node) => marked(node, {}, { [key]: value }));
const failsWith = (name: string, message: string) =>
  annotated(name, marks.updateFailureMessage, message);
const requested = (name: string) => annotated(name, marks.updateRequest, 'true');
const twoFailures = after(
  inPlace({}, 2),
  failsWith('os-1', 'the disk is full'),
  failsWith('os-2', 'the mirror is down'),
);

/** The first picture of `--watch` on a terminal, without its control sequences. */
async function watched(columns: number, rows: number): Promise<string> {
  const interrupt = new AbortController();
  let picture = '';
  function write(text: string): void {
    picture ||= text;
    interrupt.abort();
  }
  await landscape.inplaceWith(
    { stdout: { write, isTTY: true, columns, rows }, signal: interrupt.signal },
    'status',
    '--watch',
  );
  return picture.replaceAll(/\p{Cc}\[\?7[lh]/gu, '');
}

const commandsIn = (text: string): readonly string[] =>
  text.match(/kubectl inplace [^;,\n]*/g) ?? [];

it.each([
  ['a failed canary', inPlace({ policy: { canary: 1 } }, 1)],
  ['two failures', twoFailures],
  ['a paused InPlacePool', inPlace({ paused: true })],
  ['a lost node', after(inPlace(), recording(given.lostNode))],
  ['a failed workload', after(inPlace(), recording(given.failedWorkload))],
  ['held nodes', after(inPlace(), 'hold os-1 os-2')],
  ['a node that is set aside', after(inPlace({}, 1), 'set-aside os-1 --because repair')],
  ['requests', after(inPlace({ paused: true }), requested('os-1'), requested('os-2'))],
  ['a failed Machine', after(withMachines('Auto'), change('gpu-1', failing))],
  ['a selected node', after(withMachines('Manual'), given.putPod('gpu-1'), 'select gpu-1 --yes')],
  ['an unhealthy node', given.unhealthyAfterUpdate],
  ['nodes without Machines', shoot(3)],
  ['a failure under runNodeRollout', leased((node) => failing(claimed(node, 'v2')))],
  [
    'several pools',
    () => startLandscape([poolFixture('workers', 'Auto', 3), poolFixture('gpu', 'Manual', 3)]),
  ],
])('status fits 100 columns and repeats nothing for %s', async (_, start) => {
  landscape = await start();
  const text = await output('status');
  expect(text.split('\n').filter((line) => /\S {3}/.test(line) && line.length > 100)).toEqual([]);
  expect(commandsIn(text)).toEqual([...new Set(commandsIn(text))]);

  const wide = await output('status -o wide');
  const { pools } = JSON.parse(await output('status -o json')) as {
    pools: { report: { nodes: { detail: string; blocker: { cause: string } }[] } }[];
  };
  for (const { detail, blocker } of pools.flatMap(({ report }) => report.nodes)) {
    expect([blocker.cause, belowHeadlines(text).split(blocker.cause).length - 1]).toEqual([
      blocker.cause,
      1,
    ]);
    expect(wide).toContain(detail);
  }
  for (const columns of [50, 100]) {
    expect(commandsIn(await watched(columns, 40)).toSorted()).toEqual(commandsIn(text).toSorted());
  }
});

it('gives different failures one command, after their causes', async () => {
  landscape = await twoFailures();
  expect(await output('status')).toContain(
    lines(
      'FAILED: os-1, os-2',
      '  os-1: the disk is full',
      '  os-2: the mirror is down',
      '  fix the cause, then run kubectl inplace retry os-1 os-2',
    ),
  );
});

it('does not advise releasing a node that is held for another reason', async () => {
  landscape = await after(
    inPlace(),
    'hold os-1 os-2 --reason migration',
    'hold os-3 --reason forensics',
  )();
  expect(commandsIn(await output('status'))).toEqual([
    'kubectl inplace release os-1 os-2',
    'kubectl inplace release os-3',
  ]);
});

it('wraps sentences on a terminal, but not in a pipe', async () => {
  const message = 'the mirror is down '.repeat(8).trim();
  landscape = await after(inPlace({}, 1), failsWith('os-1', message))();
  let shown = '';
  await landscape.inplaceWith(
    {
      stdout: {
        write: (text) => {
          shown += text;
        },
        isTTY: true,
        columns: 100,
      },
    },
    'status',
  );
  expect(shown.split('\n').filter(({ length }) => length > 100)).toEqual([]);
  expect(shown.replaceAll(/\s+/g, ' ')).toContain(message);
  expect(await output('status')).toContain(message);
});

it('joins sentences that differ only in the name of their node', async () => {
  const pool = plainPool('os');
  landscape = await startPlainCluster([pool, plainNode('os-1', pool), plainNode('os-2', pool)]);
  expect(await output('status')).toContain('ASKING: os-1, os-2\n  the agent on the node ');
});

it.each([
  [3, /to update os-1, os-2 is ignored/],
  [5, /an update of os-1, os-2 is requested/],
])('has one line for the same request on agents of level %d', async (agentLevel, line) => {
  const pool = plainPool('os');
  const report = JSON.stringify({
    ...hostReportOf(plainNode('os-1', pool, 'up-to-date')),
    agentLevel,
  });
  const annotations = { [marks.hostReport]: report, [marks.updateRequest]: 'true' };
  landscape = await startPlainCluster([
    pool,
    ...['os-1', 'os-2'].map((name) => plainNode(name, pool, 'up-to-date', {}, annotations)),
  ]);
  for (const typed of ['status', 'explain os']) expect(await output(typed)).toMatch(line);
});

it('mentions a node that is up to date only if there is more to say', async () => {
  const pool = plainPool('os');
  landscape = await startPlainCluster([
    pool,
    plainNode('os-1', pool, 'up-to-date'),
    plainNode('os-2', pool, 'up-to-date'),
  ]);
  expect(await output('status')).not.toContain('DONE:');
  await output('hold os-2');
  expect(await output('status')).toMatch(/\nDONE: os-2\n.*held/);
});

it('has a few short lines below the tables, however many nodes have failed or are requested', async () => {
  const pool = plainPool('os');
  const nodes = Array.from({ length: 5000 }, (_, index) =>
    index < 500
      ? marked(
          failedNode(`os-${index}`, pool),
          {},
          { [marks.updateFailureMessage]: `error ${index}` },
        )
      : marked(
          plainNode(`os-${index}`, pool, 'outdated'),
          {},
          { [marks.updateRequest]: `ticket ${index % 50}` },
        ),
  );
  landscape = await startPlainCluster([pool, ...nodes]);
  const below = belowHeadlines(await output('status'))
    .split('\n\n')
    .slice(2)
    .join('\n');
  expect(below).toContain('for the causes of 495 more nodes, use -o wide');
  expect(below.length).toBeLessThan(3000);
});

it('explain has no line that says nothing', async () => {
  landscape = await withMachines('Manual')();
  expect(await output('explain gpu')).not.toMatch(/selection:|next steps: none|0 selected/);
});

it('status --wait says that it takes no duration', async () => {
  landscape = await inPlace()();
  expect(await landscape.inplace('status', '--wait', '5m')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/POOL_UNKNOWN.*--wait takes no value.*--timeout 5m/s),
  });
  expect((await landscape.inplace('status', '--wait', 'gone')).stderr).not.toContain('--timeout');
});
