import type { Check } from '../../checks/check.js';
import type { GardenerProgram } from '@gardener-inplace-tests/oracle/gardener-programs';
import { liveUnderAuthorizer } from '../agents/authorizer.js';
import { compareOnGardenletSecrets, compareOnSequence } from '../agents/compare-agents.js';
import { orderWithSameValues } from '../agents/same-values.js';
import { conductWithChecks, threeManualNodes } from '../conductor/checks.js';
import { conductRollout, twelveManualNodes } from '../conductor/conductor.js';
import { conductDrains, twoManualNodes } from '../conductor/drain.js';
import type { Ending, Leader } from '../programs/leaders.js';
import { scaleDown } from './autoscaler.js';
import { all, image, kubernetes, reserved } from './changes.js';
import { exchangeBetweenUpdates, exchangeWithinRollouts, twoNodes } from './exchange.js';
import { compareWrites } from './figures.js';
import { deletePoolAfterTakeOver, preserveMachines } from './machines.js';
import { moments } from './moments.js';
import { supersedeOrder } from './newer-image.js';
import { failAndRetry } from './retry.js';
import { rollout } from './rollout.js';
import type { SceneContext, Stage, StagePlay } from './stage.js';
import { eventsCheck, webhookCheck } from './two-clusters.js';

interface Heading {
  readonly name: string;
  readonly title: string;
  /** Whether it is played when no scene is named. */
  readonly isDefault: boolean;
  /** Programs that it needs besides those of `programsOf`. */
  readonly programs?: readonly GardenerProgram[];
}

/**
 * A scene either plays on a landscape of its own, or has a `run` that starts what it needs, such as
 * a single agent from ../test-node/. Each entry of `scenes` becomes a jest test.
 *
 * In `play`, `yield* rollout(stage, change)` changes the Shoot and checks the whole update.
 * `pools: twoNodes` keeps a scene small. To play it on real machines, add it to one of the
 * `clusters` in e2e/real-node/scenes/scenes.ts, and run `npm run e2e -- NAME`.
 */
export type Scene = Heading & (StagePlay | { run(context: SceneContext): AsyncIterable<Check> });

/**
 * Gardener's programs that a scene runs. Its node agent takes the longest to build, and CI's scene
 * does without.
 */
export const programsOf = (scene: Scene): readonly GardenerProgram[] => [
  ...('run' in scene ? [] : (['machine-controller-manager', 'machine-controller'] as const)),
  ...('run' in scene || scene.agents === 'original' ? (['node-agent'] as const) : []),
  ...(scene.programs ?? []),
];

const newSystem = all(kubernetes('1.36.2'), image('1592.4.0'));
const newReserve = reserved('512Mi');

const other = (leader: Leader): Leader => (leader === 'ours' ? 'original' : 'ours');
const directions: Readonly<Record<Leader, string>> = { ours: 'from-us', original: 'to-us' };
const endings: Readonly<Record<Ending, string>> = { SIGTERM: 'stopped', SIGKILL: 'killed' };

/** Played when nothing is asked for: one each way, at the point where most is under way. */
const usual: readonly string[] = ['to-us-ready-killed', 'from-us-ready-stopped'];

const controllerNames = { ours: 'our controller', original: 'machine-controller-manager' };

/** The leader changes in the middle of a rollout; the next rollout shows what was left behind. */
const handOvers: readonly Scene[] = (['original', 'ours'] as const).flatMap((leader) =>
  moments
    .filter(({ only = leader }) => only === leader)
    .flatMap((at) =>
      (['SIGTERM', 'SIGKILL'] as const).map((ending) => {
        const name = `${directions[leader]}-${at.name}-${endings[ending]}`;
        const from = controllerNames[leader];
        const to = controllerNames[other(leader)];
        return {
          name,
          title: `${from} is ${endings[ending]} while a node is ${at.name}, and ${to} takes over`,
          leader,
          agents: 'original',
          isDefault: usual.includes(name),
          play: async function* (stage: Stage) {
            yield* rollout(stage, newSystem, { to: other(leader), ending, at });
            yield* rollout(stage, newReserve);
          },
        };
      }),
    ),
);

/**
 * Our agents read our claims, which machine-controller-manager neither writes nor removes: one
 * without an order, and one with.
 */
const withClaims: readonly string[] = [
  'from-us-cordoned-killed',
  'from-us-ready-killed',
  'to-us-ready-killed',
];

const handOversWithOurAgents: readonly Scene[] = handOvers
  .filter(({ name }) => withClaims.includes(name))
  .map((scene) => ({
    ...scene,
    name: `${scene.name}-our-agents`,
    title: `${scene.title}, with our agents`,
    agents: 'ours',
    isDefault: false,
  }));

const underOurController = (name: string, title: string, play: StagePlay['play']): Scene => ({
  name,
  title,
  leader: 'ours',
  agents: 'original',
  isDefault: false,
  play,
});

const retries: readonly Scene[] = (['ours', 'original'] as const).flatMap((leader) =>
  (['ours', 'original'] as const).map((agents) => ({
    name: `retry-${leader}-${agents}`,
    title: `a user retries a failed update: ${agents === 'ours' ? 'our' : "Gardener's"} agents under ${leader === 'ours' ? 'our controller' : 'machine-controller-manager'}`,
    leader,
    agents,
    isDefault: false,
    play: (stage: Stage) => failAndRetry(stage, image('1592.4.0')),
  })),
);

const exchanges: readonly Scene[] = (['original', 'ours'] as const).flatMap((leader) => {
  const under = leader === 'ours' ? 'our controller' : 'machine-controller-manager';
  const shared = { leader, agents: 'original', pools: twoNodes } as const;
  return [
    {
      ...shared,
      name: `exchange-in-rollout-${leader}`,
      title: `the agents are exchanged during rollouts, under ${under}`,
      isDefault: false,
      play: exchangeWithinRollouts,
    },
    {
      ...shared,
      name: `exchange-at-rest-${leader}`,
      title: `the agents are exchanged between updates, under ${under}`,
      isDefault: leader === 'ours',
      play: exchangeBetweenUpdates,
    },
  ];
});

const singleNodes: readonly Scene[] = [
  {
    name: 'config-sequence',
    title: 'both agents apply the same configs, and their nodes are compared',
    isDefault: false,
    run: compareOnSequence,
  },
  {
    name: 'gardenlet-secrets',
    title: "both agents apply gardenlet's own Secrets, and their nodes are compared",
    isDefault: true,
    programs: ['seed'],
    run: compareOnGardenletSecrets,
  },
  {
    name: 'same-values',
    title:
      "gardener-node-agent reports no result when a pool's hash changes and the node's values do not",
    isDefault: false,
    run: orderWithSameValues,
  },
  {
    name: 'authorizer',
    title:
      "our agent bootstraps, updates and rotates credentials under Gardener's node-agent authorizer",
    isDefault: false,
    programs: ['node-agent-authorizer'],
    run: liveUnderAuthorizer,
  },
];

export const figures: Scene = {
  name: 'figures',
  title: 'writes per node, ours beside those of machine-controller-manager',
  leader: 'ours',
  agents: 'ours',
  isDefault: false,
  play: compareWrites,
};

export const scenes: readonly Scene[] = [
  {
    name: 'our-controller',
    title: "our controller beside Gardener's node agents and machine controller",
    leader: 'ours',
    agents: 'original',
    isDefault: true,
    play: async function* (stage) {
      yield* rollout(stage, newSystem);
      yield await eventsCheck(stage);
      yield await webhookCheck(stage, 'control');
      yield await webhookCheck(stage, 'target');
    },
  },
  {
    name: 'our-agents',
    title: 'our node agents under machine-controller-manager',
    leader: 'original',
    agents: 'ours',
    isDefault: true,
    play: (stage) => rollout(stage, newSystem),
  },
  {
    name: 'conductor',
    title: 'two conductors roll 12 manual nodes in 3 zones under machine-controller-manager',
    leader: 'original',
    agents: 'original',
    pools: twelveManualNodes,
    isDefault: false,
    play: conductRollout,
  },
  {
    name: 'conductor-drain',
    title:
      'a conductor passes budgets that open only after the cordon, and hands machine-controller-manager empty nodes',
    leader: 'original',
    agents: 'ours',
    pools: twoManualNodes,
    isDefault: true,
    play: conductDrains,
  },
  {
    name: 'checks',
    title:
      'two conductors roll a manual pool under machine-controller-manager, with a check that closes and opens',
    leader: 'original',
    agents: 'ours',
    pools: threeManualNodes,
    isDefault: false,
    play: conductWithChecks,
  },
  underOurController(
    'newer-image',
    'a newer image is asked for after a node got its order',
    (stage) => supersedeOrder(stage, image('1592.4.0'), image('1877.2.0')),
  ),
  underOurController(
    'scale-down',
    'the cluster autoscaler chooses a machine of a pool at rest',
    (stage) => scaleDown(stage),
  ),
  underOurController(
    'scale-down-in-rollout',
    'the cluster autoscaler chooses a machine during a rollout',
    (stage) => scaleDown(stage, newSystem),
  ),
  {
    name: 'preservation',
    title:
      'our controller takes over, and keeps failed machines as machine-controller-manager does',
    leader: 'original',
    agents: 'ours',
    isDefault: false,
    play: preserveMachines,
  },
  {
    name: 'delete-pool',
    title: 'our controller takes over, and a pool is removed from the Shoot',
    leader: 'original',
    agents: 'ours',
    isDefault: false,
    play: deletePoolAfterTakeOver,
  },
  ...exchanges,
  ...singleNodes,
  ...handOvers,
  ...handOversWithOurAgents,
  ...retries,
  figures,
];
