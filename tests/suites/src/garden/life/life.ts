import type { Check } from '../../checks/check.js';
import { eventually, type Finding, unless } from '../../checks/eventually.js';
import type { Leader } from '../../interop/programs/leaders.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import { outputOf, schedule } from '../cluster/garden.js';
import { member, projectNamespace, seedName } from '../cluster/project.js';
import { controllerManagerUser } from '../cluster/servers.js';
import { compareWithApply, storedShoot } from '../predictions/apply.js';
import { images, manifestOf, shootName, type Wishes } from './manifest.js';
import { seedUser } from './seed.js';
import { raiseStage, type Stage } from './stage.js';
import { leftovers, reportProblems, restProblems } from './state.js';
import { firstWishes, type Step, steps, withPool } from './steps.js';

/**
 * The Worker controller waits five minutes for an old MachineSet, which machine-controller-manager
 * deletes as soon as one zone is done. Only the next reconciliation succeeds.
 */
const timeoutSeconds = 600;

/** Plays every step. Both leaders are held to the same ends. */
export async function* live(leader: Leader, context: SceneContext): AsyncIterable<Check> {
  const stage = await raiseStage(leader, context);
  let wishes = firstWishes;
  for (const step of steps) {
    const written = step.edit(wishes);
    const { operation: _, ...persistent } = step.follow?.(written) ?? written;
    for await (const check of play(stage, step, written, persistent)) {
      yield check;
      if (check.problems.length === 0) continue;
      // Later steps would only wait.
      yield* webhookChecks(stage);
      return;
    }
    yield await impactCheck(stage, {
      'as applied': written,
      'as it is now': persistent,
      ...probes(persistent),
    });
    wishes = persistent;
  }
  yield await deletionCheck(stage);
  yield* webhookChecks(stage);
}

async function* play(
  stage: Stage,
  step: Step,
  written: Wishes,
  persistent: Wishes,
): AsyncIterable<Check> {
  const { garden, landscape } = stage;
  const bootedBefore = landscape.bootedMachines().length;
  await step.before?.(stage);
  const { code, stderr } = await garden.asMember(['apply', '-f', '-'], manifestOf(written));
  if (code !== 0) yield { title: step.title, problems: [stderr] };
  if (step === steps[0]) await schedule(garden, shootName, seedName);
  yield* step.after?.(stage) ?? [];
  const report = step.stopsAt ?? {
    state: 'Succeeded',
    isHibernated: persistent.isHibernated === true,
    pending: [],
  };
  const look = async (): Promise<Finding> => {
    const booted = landscape.bootedMachines().length - bootedBefore;
    const reported = reportProblems(await storedShoot(garden, shootName), report);
    const isAtRest =
      step.stopsAt === undefined && (reported.length === 0 || stage.pods.runsAPIServer());
    return {
      figures: `${report.state}, ${landscape.runningMachines().length} machines`,
      problems: [
        ...reported,
        ...(isAtRest ? await restProblems(stage, persistent) : []),
        ...unless(
          booted === (step.boots ?? 0),
          `${booted} machines were booted instead of ${step.boots ?? 0}`,
        ),
        ...crashes(stage),
      ],
    };
  };
  yield await eventually(step.title, look, timeoutSeconds, 1_000);
}

const crashes = ({ garden, landscape, pods }: Stage): readonly string[] => [
  ...[garden, landscape].flatMap(({ programs }) => {
    const crash = programs.firstCrash();
    return crash === undefined
      ? []
      : [
          `a program ended with ${crash.end}; ${crash.log} ends with: ${crash.output.slice(-1_000)}`,
        ];
  }),
  ...pods.failures,
];

/** Changes that Gardener allows in some states, and refuses in others. */
const probes = (wishes: Wishes): Readonly<Record<string, Wishes>> => ({
  'a larger automatic pool': withPool('workers', { size: 6 })(wishes),
  'a newer image for the manual pool': withPool('gpu', { image: images.unused })(wishes),
  'the first image': withPool('workers', { image: images.first })(wishes),
  'a forced image': {
    ...withPool('workers', { image: images.unused })(wishes),
    operation: 'force-in-place-update',
  },
  'hibernation turned over': { ...wishes, isHibernated: wishes.isHibernated !== true },
});

async function impactCheck(
  { garden }: Stage,
  manifests: Readonly<Record<string, Wishes>>,
): Promise<Check> {
  const problems: string[] = [];
  let refused = 0;
  for (const [title, wishes] of Object.entries(manifests)) {
    const comparison = await compareWithApply(garden, manifestOf(wishes));
    if (!comparison.isAllowed) refused += 1;
    problems.push(...comparison.problems.map((problem) => `${title}: ${problem}`));
  }
  const figures = `${Object.keys(manifests).length} manifests, ${refused} refused`;
  return { title: '  impact -f agrees with kubectl apply --dry-run=server', figures, problems };
}

async function deletionCheck(stage: Stage): Promise<Check> {
  const { garden } = stage;
  const shoot = ['shoot', shootName, '-n', projectNamespace];
  outputOf(
    await garden.asMember(['annotate', ...shoot, 'confirmation.gardener.cloud/deletion=true']),
  );
  outputOf(await garden.asMember(['delete', ...shoot, '--wait=false']));
  const look = async (): Promise<Finding> => ({
    problems: [
      ...unless((await storedShoot(garden, shootName)) === undefined, 'the Shoot is still there'),
      ...(await leftovers(stage)),
      ...crashes(stage),
    ],
  });
  return eventually('delete', look, timeoutSeconds, 1_000);
}

/**
 * The users whose writes must have reached the webhook. Otherwise it would refuse nothing for want
 * of being asked.
 */
const expectedWriters = { garden: [member, controllerManagerUser], seed: [seedUser] };

function* webhookChecks({ reviews }: Stage): Iterable<Check> {
  for (const side of ['garden', 'seed'] as const) {
    const all = reviews[side]();
    const refused = all.filter(({ user, refusal }) => user !== member && refusal !== undefined);
    const missingWriters = expectedWriters[side].filter(
      (writer) => !all.some(({ user }) => user === writer),
    );
    yield {
      title: `the strict webhook of the ${side} refused no write of Gardener`,
      figures: `${all.length} reviews`,
      problems: [
        ...new Set(refused.map(({ user, refusal }) => `${user}: ${refusal}`)),
        ...missingWriters.map((user) => `it never heard of ${user}`),
      ],
    };
  }
}
