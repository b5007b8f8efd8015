import { afterEach, describe, expect, it } from '@jest/globals';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { decodeNode, transitionNode } from '@gardener-inplace/node-state';
import type { NodesPlan } from '@gardener-inplace/rollout';
import { createVirtualTime } from '@gardener-inplace/simulation';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { runNodeRollout, sendWrites } from '../../src/index.js';
import { sampleOf } from './sample.js';
import { readStates, savedCluster, type StoredState } from './stored-states.js';

const minute = 60_000;
const names = ['node-1', 'node-2', 'node-3'];

const nodesOf = ({ objects }: StoredState) =>
  Object.values(objects).filter(({ kind }) => kind === 'Node') as unknown as readonly Node[];
const phaseOf = (node: Node) => decodeNode(node).phase;
const isCordoned = ({ spec }: Node): boolean => spec?.unschedulable === true;
const hasReachedTarget = ({ metadata }: Node): boolean =>
  metadata?.annotations?.[marks.reachedTarget] === 'v2';

let stop: () => Promise<void>;
afterEach(() => stop());

/**
 * Today's `runNodeRollout` on a stored cluster. Its `update` succeeds at once, and evicted pods end
 * at once.
 */
async function goOnFrom(state: StoredState) {
  const time = createVirtualTime({ now: Date.parse(state.now) });
  const now = (): Date => new Date(time.clock.now());
  const cluster = await startTestCluster({ now });
  cluster.load(savedCluster(state));
  const { store } = cluster;
  const connection = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'firmware',
  });
  const client = time.observe(connection);
  const nodes = () => store.list(resources.nodes) as readonly Node[];

  const updated: string[] = [];
  let mostUnavailable = 0;
  let plan: NodesPlan | undefined;
  cluster.onWrite(() => {
    mostUnavailable = Math.max(mostUnavailable, nodes().filter(isCordoned).length);
  });

  const stopping = new AbortController();
  const running = runNodeRollout(
    {
      client,
      clock: time.clock,
      labels: { pool: 'metal' },
      lease: { namespace: 'kube-system', name: 'firmware' },
      target: 'v2',
      update: (node) => updated.push(nameOf(node)),
      onWarning: () => undefined,
      onApplied: (applied) => {
        plan = applied;
      },
    },
    stopping.signal,
  );
  stop = async () => {
    stopping.abort();
    await running;
    await connection.close();
    await cluster.stop();
  };

  function endEvictedPods(): void {
    for (const { metadata } of store.list(resources.pods)) {
      if (metadata.deletionTimestamp !== undefined) {
        store.remove(resources.pods, { namespace: 'default', name: metadata.name });
      }
    }
  }

  /** Lets so much time pass, or less if the pool is complete before. */
  async function pass(milliseconds: number): Promise<void> {
    for (
      const end = time.clock.now() + milliseconds;
      time.clock.now() < end && plan?.isComplete !== true;
    ) {
      endEvictedPods();
      let isOver = false;
      time.clock.startTimer(10_000, () => {
        isOver = true;
      });
      await time.runUntil(() => isOver);
    }
  }

  async function finish(): Promise<void> {
    await pass(60 * minute);
    expect({ isComplete: plan?.isComplete, mostUnavailable }).toEqual({
      isComplete: true,
      mostUnavailable: 1,
    });
    expect(
      nodes().map((node) => [
        nameOf(node),
        phaseOf(node),
        hasReachedTarget(node),
        isCordoned(node),
      ]),
    ).toEqual(names.map((name) => [name, 'Idle', true, false]));
  }

  async function retry(node: Node): Promise<void> {
    const next = transitionNode(node, 'retry-requested', { now: now() });
    if (!next.ok) throw new Error(next.error.detail);
    expect(await sendWrites(next.patches, client)).toMatchObject({ applied: true });
  }

  return { store, updated, nodes, pass, finish, retry };
}

const releases = ['0.1.0'];
// The notes in note-without-timeout have no `timeout` or `deaths`, and their outcome has no `uid`.
const folders = [...releases, 'note-without-timeout'];

const statesOf = (folder: string, course: string) =>
  readStates({ folder, name: `update-${course}` });

describe.each(folders)(
  '%s: a rollout that runNodeRollout left half way, with the option update',
  (folder) => {
    const moments = statesOf(folder, 'stopped').map((state, index) => ({
      index,
      phases: nodesOf(state).map(phaseOf).join(),
      state,
    }));

    it.each(sampleOf(moments, folders.indexOf(folder)))(
      'goes on from state $index, $phases, and repeats only an update that has no result',
      async ({ state }) => {
        const waiting = nodesOf(state).filter(
          (node) => !hasReachedTarget(node) && phaseOf(node) !== 'Succeeded',
        );
        const { updated, finish } = await goOnFrom(state);
        await finish();
        expect(updated).toEqual(waiting.map(nameOf));
      },
    );

    it('does not update a machine again whose Node was gone when its update ended', async () => {
      const { store, updated, finish } = await goOnFrom(statesOf(folder, 'reinstalled').at(-1)!);
      store.put(resources.nodes, {
        metadata: { name: 'node-1', labels: { pool: 'metal' } },
        status: {
          conditions: [{ type: 'Ready', status: 'True' }],
          nodeInfo: { bootID: 'boot-2', systemUUID: 'uuid-node-1' },
        },
      });
      await finish();
      expect(updated).toEqual(['node-2', 'node-3']);
    });
  },
);

describe.each(releases)('a rollout that runNodeRollout of %s left with a failure', (release) => {
  it('stays stopped by its failed node until that is retried', async () => {
    const { updated, nodes, pass, finish, retry } = await goOnFrom(
      statesOf(release, 'failed').at(-1)!,
    );
    await pass(2 * minute);
    expect([nodes().map(phaseOf), updated]).toEqual([['Failed', 'Candidate', 'Candidate'], []]);
    expect(decodeNode(nodes()[0]!).marks.failureMessage).toBe('no answer from the BMC');
    await retry(nodes()[0]!);
    await finish();
    expect(updated).toEqual(names);
  });
});
