// Today's controller on a stored InPlacePool.
import { expect } from '@jest/globals';
import { type InPlacePool, marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { findCondition, mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf, stagingOf } from '@gardener-inplace/node-state/agent';
import { claimId } from '@gardener-inplace/node-state/marks';
import { holdPatch, setAsideWrite } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { runInPlacePools, sendWrites } from '../../src/index.js';
import { readStates, savedCluster, type StoredState } from './stored-states.js';

export const minute = 60_000;

export const statesOf = (folder: string, course: string) =>
  readStates({ folder, name: `pool-${course}` });
export const nodesOf = ({ objects }: StoredState) =>
  Object.values(objects).filter(({ kind }) => kind === 'Node') as unknown as readonly Node[];
export const phaseOf = (node: Node) => decodeNode(node).phase;
export const isRequested = ({ metadata }: Node): boolean =>
  metadata?.annotations?.[marks.updateRequest] !== undefined;
export const isCordoned = ({ spec }: Node): boolean => spec?.unschedulable === true;

export const snapshotOf = (
  pool: InPlacePool,
  nodes: readonly Node[],
  pods: readonly Pod[] = [],
) => ({
  pool,
  pools: [pool],
  nodes,
  pods,
  budgets: [],
  review: { errors: [], refusals: {} },
});

/** What an agent repeats in its report, if that has the field `heard`. */
function latestClaimOf(node: Node): string {
  const { claim, lastUpdate = '' } = decodeNode(node).marks;
  return claim === undefined ? lastUpdate : claimId(claim);
}

let stop: (() => Promise<void>) | undefined;

/** Stops what `goOnFrom` has started. */
export async function stopPool(): Promise<void> {
  await stop?.();
  stop = undefined;
}

/** Today's controller on a stored cluster, with stand-ins for the agents and kubelets. */
export async function goOnFrom(state: StoredState) {
  const time = createVirtualTime({ now: Date.parse(state.now) });
  const now = (): Date => new Date(time.clock.now());
  const cluster = await startTestCluster({ now });
  cluster.load(savedCluster(state));
  const connection = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const client = time.observe(connection);
  const nodes = () => cluster.store.list(resources.nodes) as readonly Node[];
  const pool = () => cluster.store.list(resources.inPlacePools)[0] as unknown as InPlacePool;
  const observed = { started: [] as string[], mostUnavailable: 0 };
  cluster.onWrite(() => {
    observed.mostUnavailable = Math.max(
      observed.mostUnavailable,
      nodes().filter(isCordoned).length,
    );
  });

  const patch = (node: Node, body: object): void => {
    cluster.store.put(resources.nodes, mergePatch(node, body) as Node);
  };
  const note = (node: Node, key: string, value: object): void =>
    patch(node, { metadata: { annotations: { [key]: JSON.stringify(value) } } });
  async function send(node: Node, event: NodeEvent): Promise<boolean> {
    const next = transitionNode(node, event, {
      now: now(),
      target: node.metadata!.annotations![marks.target]!,
    });
    if (!next.ok) throw new Error(next.error.detail);
    return (await sendWrites(next.patches, client)).applied;
  }
  async function actAsAgent(node: Node): Promise<void> {
    const { revision } = assignmentOf(node, [pool()]);
    const { request, report } = stagingOf(node);
    const { target } = pool().spec;
    const onRequest = isRequested(node) || undefined;
    const answer =
      node.status?.nodeInfo?.osImage === target && !onRequest ? 'up-to-date' : 'outdated';
    const last = hostReportOf(node);
    const heard = last?.heard === undefined ? undefined : latestClaimOf(node);
    const isReported = last?.state === answer && last.revision === revision && last.heard === heard;
    const updated = {
      metadata: { annotations: { [marks.updateRequest]: null } },
      status: { nodeInfo: { osImage: target, bootID: 'new' } },
    };
    if (!isReported) {
      note(node, marks.hostReport, {
        revision,
        state: answer,
        at: now(),
        heard,
        onRequest,
        agentLevel: last?.agentLevel,
      });
    } else if (
      request !== undefined &&
      (report?.state !== 'staged' || report.checksum !== revision)
    ) {
      note(node, marks.staging, { state: 'staged', checksum: revision });
    } else if (phaseOf(node) === 'Ready' && (await send(node, 'attempt-started'))) {
      observed.started.push(nameOf(node));
    } else if (phaseOf(node) === 'Updating' && answer === 'outdated') {
      patch(node, updated);
    } else if (phaseOf(node) === 'Updating') {
      await send(node, 'update-succeeded');
    }
  }

  const stopping = new AbortController();
  const running = runInPlacePools(
    { client, namespace: 'default', log: silentLogger, clock: time.clock },
    stopping.signal,
  );
  stop = async () => {
    stopping.abort();
    await running;
    await connection.close();
    await cluster.stop();
  };
  const isComplete = (): boolean => findCondition(pool(), 'Complete')?.status === 'True';

  /**
   * Plays everybody else for so long, or until the pool is complete. In a manual pool it selects
   * one node at a time.
   */
  async function pass(milliseconds: number): Promise<void> {
    for (const end = time.clock.now() + milliseconds; time.clock.now() < end && !isComplete();) {
      for (const { metadata } of cluster.store.list(resources.pods)) {
        if (metadata.deletionTimestamp !== undefined) {
          cluster.store.remove(resources.pods, { namespace: 'default', name: metadata.name });
        }
      }
      for (const name of nodes().map(nameOf)) {
        await actAsAgent(nodes().find((node) => nameOf(node) === name)!);
      }
      const next = nodes().find((node) => phaseOf(node) === 'Candidate');
      if (
        pool().spec.orchestrationType === 'Manual' &&
        next &&
        nodes().every((node) => ['Idle', 'Candidate'].includes(phaseOf(node)))
      ) {
        patch(next, { metadata: { labels: { [marks.selected]: 'true' } } });
      }
      let isOver = false;
      time.clock.startTimer(20_000, () => {
        isOver = true;
      });
      await time.runUntil(() => isOver);
    }
  }

  /** Expects a clean end, in less time than another soak would take. */
  async function finish(): Promise<void> {
    await pass(45 * minute);
    expect(pool().status).toMatchObject({ nodes: 3, updatedNodes: 3, failedNodes: 0 });
    expect([isComplete(), observed.mostUnavailable]).toEqual([true, 1]);
    expect(
      nodes().map((node) => [node.metadata?.labels, node.spec?.taints ?? [], isCordoned(node)]),
    ).toEqual(nodes().map(() => [{ pool: 'metal' }, [], false]));
  }

  async function accept(workload: string): Promise<void> {
    const write = setAsideWrite(
      snapshotOf(pool(), nodes()),
      workload,
      { as: 'accepted' },
      { now: now() },
    );
    if (!write.ok) throw new Error(write.error.detail);
    expect(await sendWrites([write.value!], client)).toMatchObject({ applied: true });
  }

  function setTarget(target: string): void {
    const change = { metadata: { generation: pool().metadata!.generation! + 1 }, spec: { target } };
    cluster.store.put(resources.inPlacePools, mergePatch(pool(), change) as InPlacePool);
  }

  function releaseHold(name: string): void {
    const node = nodes().find((each) => nameOf(each) === name)!;
    patch(node, holdPatch(undefined));
  }

  function putPod(pod: Pod): void {
    cluster.store.put(resources.pods, pod);
  }

  return { observed, nodes, pool, now, send, accept, setTarget, releaseHold, putPod, pass, finish };
}

/**
 * The last state for each combination of phases, in which the record is furthest ahead of the
 * nodes.
 */
export const landmarks = (folder: string, course: string) =>
  [
    ...new Map(
      statesOf(folder, course).map((state) => [nodesOf(state).map(phaseOf).join(), state]),
    ),
  ].map(([phases, state]) => ({
    course,
    phases,
    state,
  }));
