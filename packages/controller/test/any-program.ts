// The nodes a, b and c in need of an update, on a virtual clock, under any of the four programs.
import { setTimeout } from 'node:timers/promises';
import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  marks,
  type Node,
  resources,
} from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  createKubeClient,
  createMetrics,
  type KubeClient,
  type KubeObject,
  type Occurrence,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import {
  type ControllerOptions,
  runConductor,
  runInPlacePools,
  runNodeRollout,
  runPoolController,
  sendWrites,
} from '../src/index.js';

export const programs = [
  'runPoolController',
  'runConductor',
  'runNodeRollout',
  'runInPlacePools',
] as const;

const namespace = 'ops';
const names = ['a', 'b', 'c'];
const ready = { type: 'Ready', status: 'True' };

const deploymentOf = (className: string, maxUnavailable: number | string): MachineDeployment => ({
  metadata: { namespace, name: 'pool', labels: { [marks.pool]: 'pool' } },
  spec: {
    replicas: names.length,
    selector: { matchLabels: { name: 'pool' } },
    strategy: {
      type: 'InPlaceUpdate',
      inPlaceUpdate: { maxSurge: 0, maxUnavailable, orchestrationType: 'Auto' },
    },
    template: {
      metadata: { labels: { name: 'pool' } },
      spec: { class: { kind: 'MachineClass', name: className } },
    },
  },
});

export type AnyPool = Awaited<ReturnType<typeof startAnyPool>>;

export async function startAnyPool(program: (typeof programs)[number], policy: PoolPolicy = {}) {
  const time = createVirtualTime({ now: Date.parse('2026-12-01T08:00:00Z') });
  let skipped = 0;
  const clock = {
    ...time.clock,
    now: () => time.clock.now() + skipped,
    monotonic: () => time.clock.monotonic() + skipped,
  };
  const now = (): Date => new Date(clock.now());
  const cluster = await startTestCluster({ now });
  const { store } = cluster;
  const clients = await Promise.all(
    ['agent', 'program'].map((userAgent) =>
      createKubeClient({ server: { url: cluster.url }, userAgent }),
    ),
  );
  const agent = time.observe(clients[0]!);
  let end = async (): Promise<void> => undefined;
  let metrics = createMetrics({ program: 'test', version: '1', withProcess: false });

  const pool = {
    cluster,
    events: [] as Occurrence[],
    /** The nodes whose update has succeeded. */
    updated: [] as string[],
    /** What the update of a node leads to. Default: success. */
    outcomes: {} as Record<string, 'fails' | 'hangs'>,
    error: undefined as unknown,
    /** How many watches `start` must not wait for. */
    refusedWatches: 0,
    /** The log of a program that has one, from level info on. */
    lines: [] as Readonly<Record<string, unknown>>[],
    /** The warnings of `onWarning`, and those in the log that are not Events. */
    warnings: [] as string[],
    clock,
    /** A client on the virtual clock, for another program beside this one. */
    client: agent,
    annotate: (name: string, annotations: object) =>
      agent.patch(
        resources.nodes,
        { name },
        { type: 'merge', body: { metadata: { annotations } } },
      ),
    until: (condition: () => boolean): Promise<void> =>
      time.runUntil(condition, { limitMilliseconds: 3_600_000 }),
    wait(minutes: number): Promise<void> {
      let isOver = false;
      clock.startTimer(minutes * 60_000, () => {
        isOver = true;
      });
      return pool.until(() => isOver);
    },
    /** The same, but nothing happens before the last minute, which is much cheaper. */
    skip(minutes: number): Promise<void> {
      skipped += (minutes - 1) * 60_000;
      return pool.wait(1);
    },
    /** The pool's gauges that are not 0, such as `stopped`, `needs a person` and `2 Idle`. */
    gauges: async (): Promise<readonly string[]> =>
      [
        ...(await metrics.text()).matchAll(
          /^gardener_inplace_(?:nodes|rollout_\w+){pool="[\w/]+"(?:,(\w+)="(\w+)")?} ([1-9])/gm,
        ),
      ].map(([, label, value = 'needs a person', count]) =>
        label === 'phase' ? `${count} ${value}` : value,
      ),
    /** The series of one of our metrics as `label=value ... value`, without the label `pool`. */
    series: async (name: string): Promise<readonly string[]> =>
      [
        ...(await metrics.text()).matchAll(
          new RegExp(`^gardener_inplace_${name}{pool="[\\w/]+",?(.*)} (\\d+)$`, 'gm'),
        ),
      ].map(([, labels = '', value]) =>
        `${labels.replaceAll('"', '').replaceAll(',', ' ')} ${value}`.trim(),
      ),
    /** Ends the running process, as the loss of its Lease does. */
    end: (): Promise<void> => end(),
    /**
     * Starts a new process in place of the running one. Resolves once its caches are filled, which
     * takes real time.
     */
    async start(
      more: Pick<ControllerOptions, 'policy'> = {},
      through = (client: KubeClient) => client,
    ): Promise<void> {
      await end();
      const client = through(time.observe(clients[1]!));
      while (cluster.watches.count > 0) await setTimeout(5);
      const stopping = new AbortController();
      const { signal } = stopping;
      metrics = createMetrics({ program: 'test', version: '1', withProcess: false });
      const recorder = {
        record: (event: Occurrence) => {
          pool.events.push(event);
        },
        flush: async () => {},
        stop: async () => {},
      };
      const onWarning = (text: string): void => {
        pool.warnings.push(text);
      };
      const log = {
        ...silentLogger,
        info: (fields: object) => {
          pool.lines.push({ level: 'info', ...fields });
        },
        warn(fields: object) {
          pool.lines.push({ level: 'warn', ...fields });
          if (!('reason' in fields)) onWarning(JSON.stringify(fields));
        },
      };
      const shared = { clock, recorder, metrics, policy, onWarning };
      const lease = { namespace: 'kube-system', name: 'pool' };
      const running = {
        runPoolController: () =>
          runPoolController(
            {
              ...shared,
              control: client,
              namespace,
              log,
              rivalCheckMilliseconds: 600_000,
              ...more,
            },
            signal,
          ),
        runConductor: () => runConductor({ ...shared, target: client, pool: 'pool' }, signal),
        runNodeRollout: () =>
          runNodeRollout(
            { ...shared, client, labels: { pool: 'pool' }, lease, target: 'v2' },
            signal,
          ),
        runInPlacePools: () =>
          runInPlacePools({ clock, recorder, metrics, client, namespace, log }, signal),
      }
        [program]()
        .catch((error: unknown) => {
          pool.error = error;
        });
      end = async () => {
        stopping.abort();
        await running;
      };
      const watches =
        { runPoolController: 8, runConductor: 5, runNodeRollout: 5, runInPlacePools: 6 }[program] -
        pool.refusedWatches;
      while (cluster.watches.count < watches && pool.error === undefined) await setTimeout(5);
    },
    async stop(): Promise<void> {
      await end();
      await Promise.all(clients.map((each) => each.close()));
      await cluster.stop();
    },
  };

  const isGardeners = program === 'runPoolController' || program === 'runConductor';
  function putNode(name: string, labels: object = {}, reason?: string, annotations = {}): void {
    const update =
      reason === undefined
        ? []
        : [
            {
              type: marks.inPlaceCondition,
              status: 'True',
              reason,
              lastTransitionTime: now().toISOString(),
            },
          ];
    const metadata = {
      name,
      uid: name,
      annotations,
      labels: { [isGardeners ? marks.pool : 'pool']: 'pool', ...labels },
    };
    store.put(resources.nodes, { metadata, status: { conditions: [ready, ...update] } });
  }

  /** machine-controller-manager and the agent together, as a conductor sees them. */
  function actAsGardener(name: string, { metadata }: Node): void {
    const labels = metadata?.labels ?? {};
    if (
      labels[marks.selected] === undefined ||
      labels[marks.updateResult] !== undefined ||
      pool.outcomes[name] === 'hangs'
    ) {
      return;
    }
    if (pool.outcomes[name] === 'fails') {
      return putNode(name, { ...labels, [marks.updateResult]: 'failed' }, 'UpdateFailed', {
        [marks.updateFailedReason]: 'the disk is full, output: token=abc',
      });
    }
    pool.updated.push(name);
    putNode(name, {}, 'UpdateSuccessful');
  }

  async function actAsAgent(name: string, node: Node): Promise<void> {
    const { phase, marks: nodeMarks } = decodeNode(node);
    const isForPool = nodeMarks.claim?.target.startsWith('pool:') === true;
    if (program === 'runInPlacePools' && nodeMarks.claim !== undefined && !isForPool) return;

    const { revision } = assignmentOf(
      node,
      store.list(resources.inPlacePools) as unknown as InPlacePool[],
    );
    const state = pool.updated.includes(name) ? 'up-to-date' : 'outdated';
    if (revision !== undefined && hostReportOf(node)?.state !== state) {
      await pool.annotate(name, {
        [marks.hostReport]: JSON.stringify({ revision, state, at: now() }),
      });
    } else if (phase === 'Ready' || (phase === 'Updating' && pool.outcomes[name] !== 'hangs')) {
      const result = pool.outcomes[name] === 'fails' ? 'update-failed' : 'update-succeeded';
      const next = transitionNode(node, phase === 'Ready' ? 'attempt-started' : result, {
        now: now(),
        message: 'the disk is full, output: token=abc',
      });
      if (
        next.ok &&
        (await sendWrites(next.patches, agent)).applied &&
        phase === 'Ready' &&
        !pool.outcomes[name]
      ) {
        pool.updated.push(name);
      }
    }
  }

  const due = new Set<string>();
  function wake(name: string): void {
    if (!names.includes(name) || due.has(name)) return;
    due.add(name);
    clock.startTimer(5000, () => {
      due.delete(name);
      const node = store.get(resources.nodes, { name }) as Node;
      if (program === 'runConductor') actAsGardener(name, node);
      else void actAsAgent(name, node);
    });
  }
  cluster.onWrite(({ name }) => wake(name));
  names.forEach(wake);
  for (const name of names) {
    if (program === 'runConductor') {
      putNode(name, { [marks.candidate]: 'true' }, 'CandidateForUpdate');
    } else {
      putNode(name);
    }
  }

  if (program === 'runInPlacePools') {
    await agent.create<InPlacePool>(resources.inPlacePools, {
      metadata: { name: 'pool' },
      spec: { nodeSelector: {}, upToDate: ['ask'], apply: ['update'], policy: { ...policy } },
    });
  }
  if (program === 'runPoolController') {
    // The controller creates the Machines, and each gets one of the nodes.
    await agent.create(
      resources.machineDeployments,
      deploymentOf('v1', policy.maxUnavailable ?? 1),
    );
    await pool.start({ policy: {} });
    await pool.until(() => store.list(resources.machines).length === names.length);
    await end();
    for (const [at, machine] of (
      store.list(resources.machines) as unknown as Machine[]
    ).entries()) {
      const metadata = {
        ...machine.metadata,
        labels: { ...machine.metadata?.labels, [marks.machineNode]: names[at]! },
      };
      store.put(resources.machines, {
        ...machine,
        metadata,
        status: { currentStatus: { phase: 'Running' } },
      });
    }
    const body = { spec: deploymentOf('v2', policy.maxUnavailable ?? 1).spec };
    await agent.patch(
      resources.machineDeployments,
      { namespace, name: 'pool' },
      { type: 'merge', body },
    );
    pool.events.length = 0;
    pool.lines.length = 0;
  }
  return pool;
}

/** The Events that every kind of pool has, such as `RolloutStarted` and `NodeReleased a`. */
export const eventsOf = ({ events }: AnyPool): readonly string[] =>
  events.flatMap(({ reason, regarding }) => {
    if (reason.startsWith('Rollout')) {
      return nameOf(regarding as KubeObject).endsWith('pool')
        ? reason
        : `${reason} on another object`;
    }
    return ['NodeReleased', 'UpdateFailed', 'NodeUnwritable'].includes(reason)
      ? `${reason} ${nameOf(regarding as KubeObject)}`
      : [];
  });
