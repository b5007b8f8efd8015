import { startHealth } from '@gardener-inplace-tests/cluster';
import type { Check } from '../../checks/check.js';
import { eventually } from '../../checks/eventually.js';
import type { Leader } from '../programs/leaders.js';
import type { SceneContext } from '../scenes/stage.js';
import { startNodeCluster } from '../test-node/cluster.js';
import { playStep, type Step } from '../test-node/steps.js';
import { createTestNode, joinCluster, type TestNode } from '../test-node/test-node.js';
import { containerdEdits, lifeOfANode, stepsOf } from './config-sequence.js';
import { describeDifference, differencesOf, haveSameUnits, nameOf } from './differences.js';
import { gardenletSteps } from './gardenlet-secrets.js';
import { type NodeState, stateOf } from './node-state.js';

interface Role {
  readonly name: string;
  agentAt(turn: number): Leader;
}

interface Participant extends Role {
  readonly node: TestNode;
}

/**
 * The first node is the reference. On the last, each agent continues from what the other left
 * behind.
 */
const roles: readonly Role[] = [
  { name: 'original', agentAt: () => 'original' },
  { name: 'ours', agentAt: () => 'ours' },
  { name: 'alternating', agentAt: (turn) => (turn % 2 === 0 ? 'original' : 'ours') },
];

/** Tokens, the heartbeat and the removal of bootstrap credentials may follow the agent's report. */
const settleSeconds = 20;

/**
 * Returns a check that compares the nodes. It counts the jobs since its last call, and reports a
 * persistent difference only once.
 */
function createComparison(participants: readonly Participant[]): (title: string) => Promise<Check> {
  const reported = new Set<string>();
  let earlierJobs = participants.map(() => 0);
  let states: readonly NodeState[] = [];
  return async (title) => {
    const earlier = states;
    const compare = async () => {
      states = await Promise.all(
        participants.map(({ node }, index) => stateOf(node, earlierJobs[index] ?? 0)),
      );
      const [reference = new Map<string, string>()] = states;
      const differences = states.flatMap((state, index) =>
        differencesOf(reference, state).map((difference) => ({
          name: nameOf(difference, title, haveSameUnits(earlier[index] ?? new Map(), state)),
          text: `${participants[index]?.name}: ${describeDifference(difference)}`,
        })),
      );
      return {
        figures: [
          `${reference.size} values`,
          ...new Set(differences.flatMap(({ name }) => name ?? [])),
        ].join(', '),
        problems: differences
          .filter(({ name, text }) => name === undefined && !reported.has(text))
          .map(({ text }) => text),
      };
    };
    const check = await eventually(title, compare, settleSeconds);
    for (const problem of check.problems) reported.add(problem);
    earlierJobs = participants.map(({ node }) => node.disk.jobs().length);
    return check;
  };
}

/**
 * Gives the same configs to three nodes, and compares them whenever their agents have nothing left
 * to do.
 */
async function* compareAgents(
  context: SceneContext,
  steps: readonly Step[],
  stepsPerTurn: number,
): AsyncIterable<Check> {
  const participants = await Promise.all(
    roles.map(async (role) => {
      const node = await createTestNode(context, await startNodeCluster(context), role.name);
      await joinCluster(node);
      return { ...role, node };
    }),
  );
  const compare = createComparison(participants);
  for (const [index, step] of steps.entries()) {
    await Promise.all(
      participants.map(({ node, agentAt }) => node.run(agentAt(Math.floor(index / stepsPerTurn)))),
    );
    const plays = participants.map(({ node }) => playStep(node, step));
    for (;;) {
      const reached = await Promise.all(plays.map((play) => play.next()));
      const title = reached[0]?.value?.title;
      if (title === undefined) break;
      const problems = reached.flatMap(
        ({ value }, at) => value?.problems.map((problem) => `${roles[at]?.name}: ${problem}`) ?? [],
      );
      yield problems.length === 0 ? await compare(title) : { title, problems };
      // Later steps build on this one.
      if (problems.length > 0) return;
    }
  }
}

export async function* compareOnSequence(context: SceneContext): AsyncIterable<Check> {
  const mirror = await startHealth(() => true);
  await context.undo.add(() => mirror.stop());
  yield* compareAgents(
    context,
    stepsOf([...lifeOfANode, ...containerdEdits(new URL(mirror.url('')).origin)]),
    3,
  );
}

export async function* compareOnGardenletSecrets(context: SceneContext): AsyncIterable<Check> {
  yield* compareAgents(context, await gardenletSteps(context.originals('seed')), 1);
}
