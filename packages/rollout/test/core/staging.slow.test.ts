import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import {
  readiness,
  resultPatch,
  stagingOf,
  type StagingReport,
} from '@gardener-inplace/node-state/agent';
import {
  type Blocker,
  explain,
  explainNodePool,
  hasRelevantChange,
  nodePools,
  planConductor,
  planNodes,
  type PoolPolicy,
  type Write,
} from '../../src/index.js';
import { forecastConductor } from '../../src/drivers/conductor/forecast.js';
import { labelledPool } from '../support/explainers.js';
import { candidate, ManualPool, updated } from '../support/manual-pool.js';
import { drive } from '../support/pool-driver.js';

type Annotations = Readonly<Record<string, string | null>>;

const reporting = (
  state: StagingReport['state'],
  more: Partial<StagingReport> = {},
): Annotations => ({
  [marks.staging]: JSON.stringify({ state, checksum: 'new', ...more }),
});
const request = (owner: string, checksum = 'new'): Annotations => ({
  [marks.stagingRequest]: JSON.stringify({ owner, checksum, since: '2026-01-01T00:00:00Z' }),
});
const a = 'node-01';
const b = 'node-02';
const c = 'node-03';
const names = [a, b, c];

/** Three outdated nodes under one of the drivers. */
interface World {
  nodes(): readonly Node[];
  annotate(name: string, annotations: Annotations): void;
  settle(): void;
  pass(minutes: number): void;
  /** The update of a drained node succeeds. */
  finish(name: string): void;
  blockerOf(name: string): Blocker | undefined;
}

function withMachines(policy: PoolPolicy): World {
  const driver = drive(labelledPool({ nodes: 3 }), policy);
  return {
    ...driver,
    nodes: () => driver.world.snapshot().nodes,
    annotate: (name, annotations) => driver.patchNode(name, { metadata: { annotations } }),
    finish: (name) => driver.report(name, 'successful'),
    blockerOf: (name) =>
      explain(driver.world.snapshot(), policy, driver.now()).nodes.find(({ node }) => node === name)
        ?.blocker,
  };
}

function withConductor(policy: PoolPolicy): World {
  const pool = new ManualPool(Object.fromEntries(names.map((name) => [name, candidate])), policy);
  return {
    nodes: () => pool.snapshot().nodes.map((node) => mergePatch({}, node) as Node),
    annotate: (name, more) => {
      const facts = pool.nodes.get(name);
      pool.set(name, {
        ...facts,
        annotations: mergePatch(facts?.annotations ?? {}, more) as Record<string, string>,
      });
    },
    settle: () => {
      pool.run();
      pool.run();
      pool.run();
    },
    pass: (minutes) => {
      pool.after(minutes);
    },
    finish: (name) => {
      pool.set(name, updated);
    },
    blockerOf: (name) => pool.plan().nodes.find((node) => node.name === name)?.blocker,
  };
}

function withoutMachines(policy: PoolPolicy): World {
  const nodes = new Map(
    labelledPool({ nodes: 3 }).nodes.map((node) => [node.metadata!.name!, node]),
  );
  let record: string | undefined;
  let minutes: number = 0;
  const now = (): string => new Date(Date.UTC(2026, 11, 1, 0, minutes)).toISOString();
  const plan = () =>
    planNodes(
      { nodes: [...nodes.values()], pods: [], budgets: [], target: 'v2', record },
      { ...policy, vocabulary: 'gep' },
      now(),
    );
  const patch = (name: string, body: object): void => {
    nodes.set(name, mergePatch(nodes.get(name), body) as Node);
  };
  const send = (write: Write): void =>
    write.verb === 'patch' ? patch(write.object.name, write.body) : undefined;
  return {
    nodes: () => [...nodes.values()],
    annotate: (name, annotations) => patch(name, { metadata: { annotations } }),
    settle: () => {
      for (let round = 0; round < 10; round += 1) {
        const planned = plan();
        record = planned.record;
        for (const { writes } of planned.decisions) writes.forEach(send);
      }
    },
    pass: (more) => {
      minutes += more;
    },
    finish: (name) => {
      const attempt = { target: 'v2', bootID: 'b2', started: now(), ended: now() };
      patch(
        name,
        resultPatch(nodes.get(name)!, readiness(nodes.get(name)!).vocabulary, {
          result: 'successful',
          attempt,
        }),
      );
    },
    blockerOf: (name) => plan().nodes.find(({ node }) => node === name)?.blocker,
  };
}

const namesWith = (world: World, holds: (node: Node) => boolean): readonly string[] =>
  world.nodes().flatMap((node) => (holds(node) ? node.metadata!.name! : []));
const started = (world: World) =>
  namesWith(
    world,
    ({ metadata, spec }) =>
      spec?.unschedulable === true || metadata?.labels?.[marks.selected] !== undefined,
  );
const asked = (world: World) => namesWith(world, (node) => stagingOf(node).request !== undefined);

describe.each([
  ['planPool', withMachines, 'gardener-inplace'],
  ['planConductor', withConductor, 'inplace-conductor-gpu'],
  ['planNodes', withoutMachines, 'gardener-inplace'],
])('staging under %s', (_, create, owner) => {
  const settled = (reports: readonly Annotations[], policy: PoolPolicy = {}): World => {
    const world = create(policy);
    for (const [at, annotations] of reports.entries()) world.annotate(names[at]!, annotations);
    world.settle();
    return world;
  };
  const then = (world: World, name: string, annotations: Annotations): void => {
    world.annotate(name, annotations);
    world.settle();
  };
  const later = (world: World, minutes: number): void => {
    world.pass(minutes);
    world.settle();
  };

  it.each([
    ['reports nothing', {}, [a], []],
    ['is staged', reporting('staged'), [a], []],
    ['has skipped staging', reporting('skipped'), [a], []],
    ['waits for its delay', reporting('waiting'), [], [a]],
    ['is staging', reporting('staging'), [], [a]],
    ['has failed', reporting('failed'), [b], []],
    [
      'failed before another config was applied',
      { ...reporting('failed', { applied: 'old' }), [marks.appliedChecksum]: 'other' },
      [a],
      [],
    ],
    ['has a malformed report', { [marks.staging]: '{"state":"staged"' }, [b], []],
    [
      'has a state of a later release',
      { [marks.staging]: '{"state":"verifying","checksum":"new"}' },
      [b],
      [],
    ],
  ])('the first node %s', (_, annotations, starting, requests) => {
    const world = settled([annotations]);
    expect([started(world), asked(world)]).toEqual([starting, requests]);
  });

  it('a node keeps its turn while it stages, and starts once it is staged', () => {
    const world = settled([
      reporting('staging', { detail: 'fetching kubelet:2' }),
      reporting('staged'),
    ]);
    expect(world.blockerOf(a)).toMatchObject({
      code: 'STAGING',
      cause: 'node-01 is staging its update: fetching kubelet:2',
    });
    expect(stagingOf(world.nodes()[0]!).request).toMatchObject({ owner, checksum: 'new' });
    then(world, a, reporting('staged'));
    expect(started(world)).toEqual([a]);
  });

  it('no node is drained while all have failed, and each names its cause', () => {
    const failed = reporting('failed', { detail: 'kubelet:2: not found' });
    const world = settled([failed, failed, failed]);
    later(world, 600);
    expect(started(world)).toEqual([]);
    expect(world.blockerOf(c)).toMatchObject({
      code: 'STAGING_FAILED',
      cause: expect.stringContaining('kubelet:2: not found'),
    });
    then(world, c, reporting('staged'));
    expect(started(world)).toEqual([c]);
  });

  it('an agent that does not answer within a minute is treated like one that reports nothing', () => {
    const world = settled([reporting('waiting')]);
    later(world, 1);
    expect(started(world)).toEqual([a]);
  });

  it('a node that does not finish staging is passed over after the update timeout', () => {
    const world = settled([reporting('staging')], { updateTimeoutMilliseconds: 600_000 });
    later(world, 9);
    expect(started(world)).toEqual([]);
    later(world, 1);
    expect([started(world), world.blockerOf(a)?.code]).toEqual([[b], 'STAGING_FAILED']);
  });

  it('a request for an earlier config is made again', () => {
    const world = settled([{ ...reporting('waiting'), ...request(owner, 'earlier') }]);
    expect([started(world), stagingOf(world.nodes()[0]!).request?.checksum]).toEqual([[], 'new']);
  });

  it("a request that is left over is removed, unless it is another owner's", () => {
    expect(asked(settled([{}, request(owner), request('other')]))).toEqual([c]);
  });

  describe('with a command for the operating system', () => {
    const wanted = reporting('waiting', { os: 'wanted' });
    const canary = { canary: 1, soak: '1h', maxUnavailable: 2 };

    it('the next node stages while one is updated, and no more than that', () => {
      const world = settled([reporting('staged', { os: 'begun' }), wanted, wanted]);
      expect([started(world), asked(world)]).toEqual([[a], [b]]);
    });

    it('nodes stage while the window is closed', () => {
      const world = settled([wanted, wanted, wanted], { window: { start: '20:00', end: '23:00' } });
      expect([started(world), asked(world)]).toEqual([[], [a]]);
    });

    it('only the canary is asked until the soak has passed', () => {
      const world = settled([wanted, wanted, wanted], canary);
      expect([started(world), asked(world)]).toEqual([[], [a]]);
      then(world, a, reporting('staged', { os: 'begun' }));
      expect([started(world), asked(world)]).toEqual([[a], [a]]);
      world.annotate(a, { [marks.staging]: null, [marks.stagingRequest]: null });
      world.finish(a);
      world.settle();
      later(world, 59);
      expect(asked(world)).toEqual([]);
      later(world, 1);
      expect(asked(world)).toEqual([b, c]);
    });

    it('a canary whose staging fails keeps its place until a user holds it', () => {
      const world = settled([wanted, wanted, {}], canary);
      then(world, a, reporting('failed', { os: 'begun' }));
      later(world, 600);
      expect([started(world), asked(world)]).toEqual([[], [a]]);
      expect(world.blockerOf(b)).toMatchObject({
        code: 'STAGING',
        help: 'to choose another canary, hold that node',
      });
      then(world, a, { 'inplace.gardener.cloud/hold': '{}' });
      expect(asked(world)).toEqual([a, b]);
    });

    it('the node that has staged is the canary, whatever the order says', () => {
      const world = settled([wanted, wanted, reporting('staged', { os: 'begun' })], canary);
      expect([started(world), asked(world)]).toEqual([[c], []]);
    });

    it('a second canary does not open the way to a third node', () => {
      const world = settled([wanted, wanted, reporting('failed', { os: 'begun' })], {
        ...canary,
        canary: 2,
      });
      expect(asked(world)).toEqual([a]);
    });
  });
});

describe('staging', () => {
  it("a report on another config than the Secret's does not count as staged", () => {
    const driver = drive(labelledPool({ nodes: 1 }));
    driver.patchNode(a, { metadata: { annotations: reporting('staged') } });
    driver.writeOnly(100);
    const codeWith = (checksum: string) => {
      const pool = { ...driver.world.snapshot(), expected: { checksum } };
      const nodes = pool.nodes.map(
        (node) => mergePatch(node, { metadata: { labels: { [marks.candidate]: 'true' } } }) as Node,
      );
      return explain({ ...pool, nodes }, {}, driver.now()).nodes[0]?.waitsFor;
    };
    expect([codeWith('new'), codeWith('newer')]).toEqual(['SLOT', 'STAGING']);
  });

  it.each([
    ['waiting', []],
    ['failed', []],
    ['staged', [a]],
  ] as const)('a node that a user has selected is %s', (state, drained) => {
    const driver = drive(labelledPool({ nodes: 2 }));
    driver.patchDeployment({
      spec: { strategy: { inPlaceUpdate: { orchestrationType: 'Manual' } } },
    });
    driver.settle();
    driver.patchNode(a, {
      metadata: { labels: { [marks.selected]: 'true' }, annotations: reporting(state) },
    });
    driver.settle();
    expect(driver.cordoned()).toEqual(drained);
  });

  it('a paused pool asks no node', () => {
    const driver = drive(labelledPool({ nodes: 2 }));
    driver.patchDeployment({ spec: { paused: true } });
    driver.patchNode(a, {
      metadata: {
        labels: { [marks.candidate]: 'true' },
        annotations: reporting('waiting', { os: 'wanted' }),
      },
    });
    driver.settle();
    expect(driver.world.snapshot().nodes.map((node) => stagingOf(node).request)).toEqual([
      undefined,
      undefined,
    ]);
  });

  it('a forecast expects staging to succeed, unless it has failed', () => {
    const states = (['waiting', 'staging', 'failed'] as const).map(
      (state) => reporting(state) as Record<string, string>,
    );
    const pool = new ManualPool(
      Object.fromEntries(
        names.map((name, at) => [name, { ...candidate, annotations: states[at]! }]),
      ),
    );
    const { waves } = forecastConductor(pool.snapshot(), {}, { now: '2026-01-01T00:00:00Z' });
    expect(waves.flatMap(({ nodes }) => nodes)).toEqual([a, b]);
  });

  it('a conductor plans again when the time to answer is up', () => {
    const pool = new ManualPool({
      [a]: { ...candidate, annotations: reporting('waiting') as Record<string, string> },
    });
    expect(planConductor(pool.snapshot(), {}, '2026-01-01T00:00:00Z')).toMatchObject({
      state: 'waiting',
      blocker: { code: 'STAGING' },
      requeueAt: '2026-01-01T00:01:00Z',
    });
  });

  it('the nodes of a manual pool wait for their selection until a conductor has asked one', () => {
    const pool = new ManualPool({
      [a]: { ...candidate, annotations: reporting('waiting') as Record<string, string> },
      [b]: candidate,
    });
    const codes = () =>
      explainNodePool(nodePools(pool.snapshot())[0]!, { now: '2026-01-01T00:00:00Z' }).nodes.map(
        ({ waitsFor }) => waitsFor,
      );
    expect(codes()).toEqual(['SELECTION', 'SELECTION']);
    pool.run();
    expect(codes()).toEqual(['STAGING', 'STAGING']);
  });

  it('a new report wakes the controller', () => {
    const node = (state: StagingReport['state']) => ({
      metadata: { annotations: reporting(state) as Record<string, string> },
    });
    expect(hasRelevantChange(node('staging'), node('staged'))).toBe(true);
  });
});
