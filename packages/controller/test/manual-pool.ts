import { setTimeout } from 'node:timers/promises';
import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { createKubeClient, type Occurrence } from '@gardener-inplace/kube-runtime';
import type { ConductorPlan, ConductorSnapshot } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { type ConductorOptions, runConductor } from '../src/index.js';

export const candidate = { [marks.candidate]: 'true' };
export const lease = { namespace: 'kube-system', name: 'inplace-conductor-gpu' };

export const readyPod = (
  name: string,
  nodeName: string,
  owner: string,
  namespace = 'lab',
): Pod => ({
  metadata: {
    namespace,
    name,
    labels: { app: owner },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: owner, uid: owner, controller: true },
    ],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
});

export type ManualPool = Awaited<ReturnType<typeof startManualPool>>;

/** The manual pool `gpu` on a virtual clock. A selected node is back after a minute. */
export async function startManualPool(names: readonly string[]) {
  const time = createVirtualTime({ now: Date.parse('2026-12-01T08:00:00Z') });
  const { clock } = time;
  const cluster = await startTestCluster({ now: () => new Date(clock.now()) });
  const client = await createKubeClient({ server: { url: cluster.url }, userAgent: 'conductor' });
  const stopping = new AbortController();
  let running: Promise<unknown> | undefined;

  const put = (
    name: string,
    labels: Readonly<Record<string, string>>,
    reason = 'CandidateForUpdate',
  ): void => {
    const update = {
      type: marks.inPlaceCondition,
      status: 'True',
      reason,
      lastTransitionTime: new Date(clock.now()).toISOString(),
    };
    const metadata = { name, uid: name, labels: { [marks.pool]: 'gpu', ...labels } };
    cluster.store.put(resources.nodes, {
      metadata,
      status: { conditions: [{ type: 'Ready', status: 'True' }, update] },
    });
  };
  let touches = 0;
  const pool = {
    cluster,
    clock,
    client,
    target: time.observe(client),
    put,
    /** Changes a node in a way that no plan reads. */
    touch(name: string): void {
      const node = cluster.store.get(resources.nodes, { name });
      touches += 1;
      cluster.store.put(resources.nodes, {
        ...node,
        metadata: { ...node?.metadata, annotations: { touches: String(touches) } },
      });
    },
    onSelected: (name: string): unknown =>
      clock.startTimer(60_000, () => put(name, {}, 'UpdateSuccessful')),
    selections: [] as string[],
    warnings: [] as string[],
    events: [] as Occurrence[],
    applied: [] as { readonly plan: ConductorPlan; readonly snapshot: ConductorSnapshot }[],
    /** The state of the final plan, or the error. */
    end: undefined as unknown,
    readiness: (): unknown => 'not started',
    until: (condition: () => boolean): Promise<void> =>
      time.runUntil(condition, { limitMilliseconds: 3_600_000 }),
    wait(milliseconds: number): Promise<void> {
      let isOver = false;
      clock.startTimer(milliseconds, () => {
        isOver = true;
      });
      return pool.until(() => isOver);
    },
    /** Resolves once the caches are filled, which takes real time. */
    async start(more: Partial<ConductorOptions> = {}): Promise<void> {
      const options: ConductorOptions = {
        target: pool.target,
        pool: 'gpu',
        clock,
        isFinal: ({ state }) => state === 'done' || state === 'held',
        recorder: {
          record: (event) => {
            pool.events.push(event);
          },
          flush: async () => undefined,
          stop: async () => undefined,
        },
        onWatching: ({ ready }) => {
          pool.readiness = ready;
        },
        onApplied: (plan, snapshot) => {
          pool.applied.push({ plan, snapshot });
        },
        onWarning: (text) => {
          pool.warnings.push(text);
        },
        ...more,
      };
      running = runConductor(options, stopping.signal).then(
        (plan) => {
          pool.end = plan?.state;
        },
        (error: unknown) => {
          pool.end = error;
        },
      );
      while (cluster.watches.count < 5) await setTimeout(5);
    },
    async stop(): Promise<void> {
      stopping.abort();
      await running;
      await client.close();
      await cluster.stop();
    },
  };
  for (const name of names) put(name, candidate);
  const isSelected = (node: Node | undefined): boolean =>
    node?.metadata?.labels?.[marks.selected] !== undefined;
  cluster.onWrite(({ name, before, after }) => {
    if (isSelected(before) || !isSelected(after)) return;
    pool.selections.push(name);
    pool.onSelected(name);
  });
  cluster.onWrite(({ after }) => {
    // The kubelet's part of an eviction.
    const { name = '', namespace, deletionTimestamp } = (after as Pod | undefined)?.metadata ?? {};
    if (namespace && deletionTimestamp) {
      queueMicrotask(() => cluster.store.remove(resources.pods, { namespace, name }));
    }
  });
  return pool;
}
