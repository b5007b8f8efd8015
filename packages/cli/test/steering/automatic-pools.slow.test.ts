import { marks, type Node, resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import * as given from '../advice/situations.js';
import { candidate, gpuNode } from '../conductor/shoot-cluster.js';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';
import { textInput } from '../run-command.js';

const { after, change, draining, inPlace, leased, marked, putLease, renewed, shoot, withMachines } =
  given;

let landscape: Landscape;
afterEach(() => landscape.stop());

async function run(start: given.Situation, line: string) {
  landscape = await start();
  return landscape.inplace(...line.split(' '));
}

const linesWith = (text: string, part: string): readonly string[] =>
  text.split('\n').filter((line) => line.includes(part));

const refuse = (resource: string, code: number) => (started: Landscape) =>
  started.cluster.faults.add({
    match: { resource, verb: 'list' },
    effect: { type: 'error', code },
  });
const addNode = (node: Node) => (started: Landscape) =>
  started.cluster.store.put(resources.nodes, node);
const candidates = ['gpu-1', 'gpu-2'].map((name) => addNode(gpuNode(name, candidate)));
const machinesAnswer = (code: number) =>
  after(() => startLandscape([]), ...candidates, refuse('machinedeployments', code));
const otherPool = addNode(gpuNode('cpu-1', { ...candidate, [marks.pool]: 'cpu' }));
const selected = (node: Node): Node => marked(node, { [marks.selected]: 'true' });
const labelled = (node: Node): Node => marked(node, { [marks.pool]: 'gpu' });

const managerLeads = putLease(namespace, 'machine-controller-manager', renewed('11:59:58'));
const weLead = putLease(namespace, 'gardener-inplace-controller', renewed('11:59:58'));

const startedAt = '2026-11-30T11:59:00Z';
function rollRecord(more: object = {}) {
  const record = {
    version: 1,
    startedAt,
    maxUnavailable: 1,
    slots: [],
    finished: [],
    finishedCount: 0,
    ...more,
  };
  return putLease(
    'kube-system',
    'inplace-conductor-gpu',
    {},
    { 'inplace.gardener.cloud/conductor-record': JSON.stringify(record) },
  );
}

const steps =
  'annotate the Shoot with gardener.cloud/operation=force-in-place-update, switch the pool to ManualInPlaceUpdate ' +
  'without maxUnavailable and maxSurge, and wait until Gardener has reconciled the Shoot';
const caveat = (consequence: string, pools = 'gpu'): string =>
  `if pool ${pools} is automatic, which its nodes do not show, Gardener ${consequence}. To stop an automatic pool, ${steps}.`;
const holdWarning = `warning: ${caveat('ignores the hold and keeps updating the pool')}`;

type Case = [string, given.Situation];

const unknownPools: Case[] = [
  ['the cluster has no machines', machinesAnswer(404)],
  ['the machines are forbidden', machinesAnswer(403)],
  ['a rollout of roll has ended', after(shoot(3), rollRecord({ endedAt: startedAt }))],
  [
    'roll has seen something else select a node',
    after(shoot(3), rollRecord({ finished: [{ node: 'gpu-3', startedAt, foreignRound: 1 }] })),
  ],
  [
    'a node was selected after roll was interrupted',
    after(shoot(3), rollRecord(), change('gpu-3', selected)),
  ],
];

const obedientPools: Case[] = [
  [
    'roll selects the nodes',
    after(
      shoot(3),
      rollRecord({ slots: [{ node: 'gpu-3', startedAt }] }),
      change('gpu-3', selected),
    ),
  ],
  ['a node has the claim of our controller', after(shoot(3), change('gpu-3', draining))],
  ['our controller leads an automatic pool', after(withMachines('Auto'), weLead)],
  ['the pool is visibly manual', after(withMachines('Manual'), managerLeads)],
];

describe('hold', () => {
  it.each([
    'hold gpu-1 gpu-2',
    'hold gpu-1 gpu-2 --until 2h',
    'hold gpu-1 gpu-2 --cancel-drain',
    'hold gpu-1 gpu-2 --dry-run=client',
    'hold gpu-1 gpu-2 --cancel-drain --dry-run=server',
    'hold gpu-3',
  ])('%s warns once if the strategy is unknown', async (line) => {
    const { code, stdout, stderr } = await run(after(shoot(3), 'hold gpu-3'), line);
    expect([code, linesWith(stdout + stderr, 'automatic'), linesWith(stdout, 'automatic')]).toEqual(
      [0, [holdWarning], []],
    );
  });

  it.each<Case>([
    ...unknownPools,
    ['the user may not list nodes', after(shoot(), refuse('nodes', 403))],
    ['the pools cannot be read', machinesAnswer(500)],
  ])('succeeds with a warning if %s', async (_, start) => {
    expect(await run(start, 'hold gpu-1')).toEqual({
      code: 0,
      stdout: 'node/gpu-1 held until it is released\n',
      stderr: `${holdWarning}\n`,
    });
  });

  it('names several pools in one warning', async () => {
    const { stderr } = await run(after(shoot(), otherPool), 'hold gpu-1 cpu-1 gpu-2');
    expect(stderr).toBe(
      `warning: ${caveat('ignores the hold and keeps updating the pool', 'gpu or cpu')}\n`,
    );
  });

  it('says what can stop the pool when it refuses to cancel a drain of Gardener', async () => {
    const { code, stderr } = await run(
      after(shoot(), change('gpu-1', selected)),
      'hold gpu-1 --cancel-drain',
    );
    expect([code, linesWith(stderr, 'automatic')]).toEqual([1, [holdWarning]]);
  });

  it.each<[...Case, string]>([
    ['leads', after(withMachines('Auto'), managerLeads), ''],
    ['may lead', withMachines('Auto'), "if Gardener's components are in charge, "],
  ])(
    'advises a pause where machine-controller-manager %s an automatic pool',
    async (_, start, condition) => {
      const fact =
        'machine-controller-manager ignores the hold and keeps updating the automatic pool gpu';
      expect(await run(start, 'hold gpu-1 gpu-2')).toMatchObject({
        code: 0,
        stderr: `warning: ${condition}${fact}. To stop that, run kubectl inplace pause gpu -n ${namespace}\n`,
      });
    },
  );

  it('advises no pause of roll, which a pause does not stop', async () => {
    const annotations = {
      [marks.cordonOwner]: 'inplace-conductor-gpu',
      [marks.drain]: JSON.stringify({ since: startedAt }),
    };
    const drainedByRoll = change('gpu-1', (node) => ({
      ...marked(node, {}, annotations),
      spec: { unschedulable: true },
    }));
    const { stderr } = await run(
      after(shoot(), rollRecord(), drainedByRoll),
      'hold gpu-1 --cancel-drain',
    );
    expect(stderr).toBe(
      'note: node/gpu-1 is uncordoned once roll has seen the hold; the next node is then drained, unless you stop roll\n',
    );
  });
});

describe('set-aside', () => {
  const line = 'set-aside gpu-1 --because repair';

  it.each<Case>([...unknownPools, ['it has already made the Lease', after(shoot(), line)]])(
    'warns once if %s',
    async (_, start) => {
      const { code, stderr } = await run(start, line);
      expect([code, linesWith(stderr, 'automatic')]).toEqual([
        0,
        [`warning: ${caveat('ignores this decision and keeps updating the pool')}`],
      ]);
    },
  );

  it('warns that machine-controller-manager ignores it', async () => {
    const { stderr } = await run(after(withMachines('Auto'), managerLeads), line);
    expect(stderr).toMatch(
      /^warning: machine-controller-manager ignores this decision .* pause gpu -n \S+\n$/,
    );
  });
});

describe('status and explain', () => {
  const note =
    'note: Gardener updates held nodes too if their pool is automatic, which the nodes do not show\n';

  it.each([
    ['status', note],
    ['status gpu -o json', note],
    ['explain gpu', note],
    ['explain node/gpu-1', note],
    ['explain gpu-3', ''],
    ['status cpu', ''],
  ])('%s has a note only if it shows a held node', async (line, expected) => {
    expect((await run(after(shoot(3), otherPool, 'hold gpu-1 gpu-2'), line)).stderr).toBe(expected);
  });
});

describe('pause', () => {
  it.each([
    [404, 'NO_MACHINES'],
    [403, 'Forbidden'],
  ])(
    'says what stops a pool of either strategy if the machines answer %d',
    async (status, problem) => {
      const { code, stderr } = await run(machinesAnswer(status), 'pause gpu');
      expect([code, stderr]).toEqual([
        1,
        expect.stringContaining(`Gardener keeps updating an automatic pool (${problem})`),
      ]);
      expect(stderr).toContain('to stop a manual pool, press Ctrl-C where roll runs');
      expect(stderr).toContain(`to stop an automatic pool, ${steps}`);
      expect(stderr).not.toMatch(/\bhold\b/);
    },
  );

  it.each([
    ['resume gpu', 404, 'start roll again'],
    ['resume gpu', 403, 'start roll again'],
    ['plan gpu', 404, 'use status or simulate'],
    ['plan gpu', 403, 'use status or simulate'],
  ])('%s gets its own help if the machines answer %d', async (line, status, help) => {
    const { code, stderr } = await run(machinesAnswer(status), line);
    expect([code, stderr]).toEqual([1, expect.stringContaining(help)]);
    expect(stderr).not.toMatch(/\bhold\b|to stop/);
  });

  it('warns that it does not stop roll', async () => {
    const { code, stderr } = await run(
      after(withMachines('Manual'), managerLeads, rollRecord()),
      'pause gpu',
    );
    expect([code, stderr]).toEqual([
      0,
      expect.stringMatching(/^warning: a pause does not stop roll, .* Ctrl-C .*\n$/),
    ]);
  });

  it('says that Gardener may undo the pause of an automatic pool', async () => {
    const { code, stderr } = await run(after(withMachines('Auto'), managerLeads), 'pause gpu');
    expect([code, stderr]).toEqual([
      0,
      expect.stringMatching(
        /^note: Gardener may undo the pause of pool gpu .*ManualInPlaceUpdate.*\n$/,
      ),
    ]);
  });
});

describe('roll', () => {
  const note = `note: ${caveat('updates it regardless of roll, even after roll has stopped')}`;

  it.each(['roll gpu --dry-run=client', 'roll gpu --dry-run=server', 'roll gpu --yes'])(
    '%s has the note once',
    async (line) => {
      const { stderr } = await run(after(shoot(), 'hold gpu-1 gpu-2'), line);
      expect(linesWith(stderr, 'automatic')).toEqual([note]);
    },
  );

  it('has the note before it asks', async () => {
    landscape = await shoot()();
    const stdin = Object.assign(textInput('n\n'), { isTTY: true });
    const { stderr } = await landscape.inplaceWith({ stdin }, 'roll', 'gpu');
    expect(stderr.slice(0, stderr.indexOf('[y/N]'))).toContain(note);
  });

  it('has the note if only a pool of the same name in another Shoot is manual', async () => {
    const { stderr } = await run(
      after(withMachines('Manual'), withoutNodes, addNode(gpuNode('mine', candidate))),
      'roll gpu --dry-run=client',
    );
    expect(linesWith(stderr, 'automatic')).toEqual([note]);
  });

  it('has no note for a pool that is visibly manual', async () => {
    const { code, stderr } = await run(
      after(withMachines('Manual'), change('gpu-1', labelled)),
      'roll gpu --dry-run=client',
    );
    expect([code, linesWith(stderr, 'automatic')]).toEqual([0, []]);
  });
});

function withoutNodes({ cluster }: Landscape): void {
  for (const name of ['gpu-1', 'gpu-2']) cluster.store.remove(resources.nodes, { name });
}

describe('where the plugin knows better', () => {
  it.each(obedientPools)('no command warns that a hold may be ignored if %s', async (_, start) => {
    landscape = await start();
    for (const line of [
      'hold gpu-1',
      'hold gpu-1 --cancel-drain',
      'status',
      'explain gpu-1',
      'set-aside gpu-2 --because repair',
    ]) {
      const { code, stderr } = await landscape.inplace(...line.split(' '));
      expect([line, code, linesWith(stderr, 'automatic')]).toEqual([line, 0, []]);
    }
  });

  it.each<[string, given.Situation]>([
    ['hold os-1', inPlace()],
    ['pause os', inPlace()],
    ['hold m1', leased()],
    ['pause gpu', after(withMachines('Auto'), weLead)],
    ['pause gpu', after(withMachines('Manual'), managerLeads, rollRecord({ endedAt: startedAt }))],
    ['resume gpu', after(withMachines('Auto'), managerLeads, 'pause gpu')],
    ['release gpu-1', after(shoot(), 'hold gpu-1')],
    ['set-aside gpu-1 --undo', after(shoot(), 'set-aside gpu-1 --because repair')],
  ])('%s prints only its result', async (line, start) => {
    expect(await run(start, line)).toMatchObject({ code: 0, stderr: '' });
  });
});
