import { afterEach, describe, expect, it } from '@jest/globals';
import { type InPlacePool, marks, type Node, resources } from '@gardener-inplace/api';
import { findCondition, mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import { createKubeClient, silentLogger } from '@gardener-inplace/kube-runtime';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf, stagingOf } from '@gardener-inplace/node-state/agent';
import { claimId } from '@gardener-inplace/node-state/marks';
import { setAsideWrite } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { runInPlacePools, sendWrites } from '../../src/index.js';
import { readStates, savedCluster, type StoredState } from './stored-states.js';

const minute = 60_000;

const statesOf = (release: string, course: string) => readStates({ release, name: `pool-${course}` });
const nodesOf = ({ objects }: StoredState) => Object.values(objects).filter(({ kind }) => kind === 'Node') as unknown as readonly Node[];
const phaseOf = (node: Node) => decodeNode(node).phase;
const isCordoned = ({ spec }: Node): boolean => spec?.unschedulable === true;

/** What an agent repeats in its report, if its release does. */
function latestClaimOf(node: Node): string {
  const { claim, lastUpdate = '' } = decodeNode(node).marks;
  return claim === undefined ? lastUpdate : claimId(claim);
}

let stop: () => Promise<void>;
afterEach(() => stop());

/** Today's controller on a stored cluster, with stand-ins for the agents and kubelets. */
async function goOnFrom(state: StoredState) {
  const time = createVirtualTime({ now: Date.parse(state.now) });
  const now = (): Date => new Date(time.clock.now());
  const cluster = await startTestCluster({ now });
  cluster.load(savedCluster(state));
  const connection = await createKubeClient({ server: { url: cluster.url }, userAgent: 'test' });
  const client = time.observe(connection);
  const nodes = () => cluster.store.list(resources.nodes) as readonly Node[];
  const pool = () => cluster.store.list(resources.inPlacePools)[0] as unknown as InPlacePool;
  const seen = { started: [] as string[], mostAway: 0 };
  cluster.onWrite(() => void (seen.mostAway = Math.max(seen.mostAway, nodes().filter(isCordoned).length)));

  const patch = (node: Node, body: object): void => void cluster.store.put(resources.nodes, mergePatch(node, body) as Node);
  const note = (node: Node, key: string, value: object): void =>
    patch(node, { metadata: { annotations: { [key]: JSON.stringify(value) } } });
  async function send(node: Node, event: NodeEvent): Promise<boolean> {
    const next = transitionNode(node, event, { now: now(), target: node.metadata!.annotations![marks.target]! });
    if (!next.ok) throw new Error(next.error.detail);
    return (await sendWrites(next.patches, client)).applied;
  }
  async function actAsAgent(node: Node): Promise<void> {
    const [{ revision }, { request, report }] = [assignmentOf(node, [pool()]), stagingOf(node)];
    const answer = node.status?.nodeInfo?.osImage === 'v2' ? 'up-to-date' : 'outdated';
    const last = hostReportOf(node);
    const heard = last?.heard === undefined ? undefined : latestClaimOf(node);
    if (last?.state !== answer || last.heard !== heard)
      note(node, marks.hostReport, { revision, state: answer, at: now(), heard, agentLevel: last?.agentLevel });
    else if (request !== undefined && report?.state !== 'staged') note(node, marks.staging, { state: 'staged', checksum: revision });
    else if (phaseOf(node) === 'Ready' && (await send(node, 'attempt-started'))) seen.started.push(nameOf(node));
    else if (phaseOf(node) === 'Updating' && answer === 'outdated') patch(node, { status: { nodeInfo: { osImage: 'v2', bootID: 'new' } } });
    else if (phaseOf(node) === 'Updating') await send(node, 'update-succeeded');
  }

  const stopping = new AbortController();
  const running = runInPlacePools({ client, namespace: 'default', log: silentLogger, clock: time.clock }, stopping.signal);
  stop = async () => {
    stopping.abort();
    await running;
    await connection.close();
    await cluster.stop();
  };
  const isComplete = (): boolean => findCondition(pool(), 'Complete')?.status === 'True';

  /** Plays everybody else for so long, or until the pool is complete. In a manual pool it selects one node at a time. */
  async function pass(milliseconds: number): Promise<void> {
    for (const end = time.clock.now() + milliseconds; time.clock.now() < end && !isComplete();) {
      for (const { metadata } of cluster.store.list(resources.pods))
        if (metadata.deletionTimestamp !== undefined) cluster.store.remove(resources.pods, { namespace: 'default', name: metadata.name });
      for (const name of nodes().map(nameOf)) await actAsAgent(nodes().find((node) => nameOf(node) === name)!);
      const next = nodes().find((node) => phaseOf(node) === 'Candidate');
      if (pool().spec.orchestrationType === 'Manual' && next && nodes().every((node) => ['Idle', 'Candidate'].includes(phaseOf(node))))
        patch(next, { metadata: { labels: { [marks.selected]: 'true' } } });
      let isOver = false;
      time.clock.startTimer(20_000, () => (isOver = true));
      await time.runUntil(() => isOver);
    }
  }

  /** Expects a clean end, in less time than another soak would take. */
  async function finish(): Promise<void> {
    await pass(45 * minute);
    expect(pool().status).toMatchObject({ nodes: 3, updatedNodes: 3, failedNodes: 0 });
    expect([isComplete(), seen.mostAway]).toEqual([true, 1]);
    expect(nodes().map((node) => [node.metadata?.labels, node.spec?.taints ?? [], isCordoned(node)])).toEqual(
      nodes().map(() => [{ pool: 'metal' }, [], false]),
    );
  }

  async function accept(workload: string): Promise<void> {
    const snapshot = { pool: pool(), pools: [pool()], nodes: nodes(), pods: [], budgets: [], review: { errors: [], refusals: {} } };
    const write = setAsideWrite(snapshot, workload, { as: 'accepted' }, { now: now() });
    if (!write.ok) throw new Error(write.error.detail);
    expect(await sendWrites([write.value!], client)).toMatchObject({ applied: true });
  }

  return { seen, nodes, pool, send, accept, pass, finish };
}

/** The last state for each combination of phases, in which the record is furthest ahead of the nodes. */
const landmarks = (release: string, course: string) =>
  [...new Map(statesOf(release, course).map((state) => [nodesOf(state).map(phaseOf).join(), state]))].map(([phases, state]) => ({
    course,
    phases,
    state,
  }));

describe.each(['19d03a0', '417bbd0', '0d44562'])('an InPlacePool that %s left half way', (release) => {
  const moments = [...landmarks(release, 'automatic'), ...landmarks(release, 'manual')].filter(({ phases }) =>
    /Selected|Draining|Ready|Updating|Succ/.test(phases),
  );

  it.each(moments)('$course: goes on from $phases, and starts no update twice', async ({ state }) => {
    const waiting = nodesOf(state).filter((node) => node.status?.nodeInfo?.osImage === 'v1' && phaseOf(node) !== 'Updating');
    const { seen, finish } = await goOnFrom(state);
    await finish();
    expect(seen.started.toSorted()).toEqual(waiting.map(nameOf));
  });

  it('lets its canary soak to the end, and takes no second one', async () => {
    const state = statesOf(release, 'soaking').at(-1)!;
    const { seen, nodes, pass, finish } = await goOnFrom({ ...state, now: new Date(Date.parse(state.now) + 50 * minute).toISOString() });
    await pass(9 * minute);
    expect(nodes().map(phaseOf)).toEqual(['Idle', 'Candidate', 'Candidate']);
    await finish();
    expect(seen.started).toEqual(['node-2', 'node-3']);
  });

  it('stays stopped by its failed node until that is retried', async () => {
    const { seen, nodes, pool, send, pass, finish } = await goOnFrom(statesOf(release, 'failed').at(-1)!);
    await pass(10 * minute);
    expect(nodes().map(phaseOf)).toEqual(['Failed', 'Candidate', 'Candidate']);
    expect(findCondition(pool(), 'Blocked')?.status).toBe('True');
    await send(nodes()[0]!, 'retry-requested');
    await finish();
    expect(seen.started).toEqual(['node-1', 'node-2', 'node-3']);
  });
});

describe('an InPlacePool that 0d44562 left', () => {
  const isExcluded = ({ state }: { readonly state: StoredState }): boolean =>
    nodesOf(state).some(({ metadata }) => metadata?.labels?.[marks.excludeFromLoadBalancers] === 'gardener-inplace');

  it.each(landmarks('0d44562', 'load-balancers').filter(isExcluded))(
    'under loadBalancerDelay: goes on from $phases, and returns every node to its load balancers',
    async ({ state }) => {
      const { nodes, finish } = await goOnFrom(state);
      await finish();
      expect(JSON.stringify(nodes())).not.toMatch(/load-balancers|drain-not-before/);
    },
  );

  it('with a verdict: stays stopped although the failing pod is gone, until the failure is accepted', async () => {
    const { seen, pool, accept, pass, finish } = await goOnFrom(statesOf('0d44562', 'verdict').at(-1)!);
    await pass(60 * minute);
    expect(seen.started).toEqual([]);
    expect(findCondition(pool(), 'Blocked')).toMatchObject({ status: 'True', message: expect.stringContaining('default/web') });
    await accept('default/web');
    await finish();
    expect(seen.started.toSorted()).toEqual(['node-2', 'node-3']);
  });
});
