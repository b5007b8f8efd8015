import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { type MachineDeployment, resources, type Shoot } from '@gardener-inplace/api';
import { automatic, manual } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import type { Ending, Leader } from '../programs/leaders.js';
import { drainersCheck, readWrites } from './audit.js';
import type { Change } from './changes.js';
import { commandCheck, truthCheck } from './command-line.js';
import { isCordoned, isOrdered, isReported } from './history.js';
import { actAt, type Moment } from './moments.js';
import { restCheck } from './rest.js';
import type { Stage } from './stage.js';

export interface HandOver {
  readonly to: Leader;
  readonly ending: Ending;
  /** When the first node of the automatic pool is there. */
  readonly at: Moment;
}

const limitSeconds = 240;
const called: Readonly<Record<Leader, string>> = {
  ours: 'our controller',
  original: 'machine-controller-manager',
};

/**
 * From the change of the Shoot to the end of the rollout: the automatic pool first, then a user
 * selects the nodes of the manual one.
 */
export async function* rollout(
  stage: Stage,
  change: Change,
  handOver?: HandOver,
): AsyncIterable<Check> {
  const { landscape, history } = stage;
  const { clusters, leaders } = landscape;
  const before = (await look(clusters))
    .machines()
    .map(({ metadata }) => `${metadata?.name} ${metadata?.uid}`);
  history.mark();
  const begun = new Date().toISOString();
  // At once: a leader may pass the moment before every pool has its template.
  yield* await Promise.all([
    changeCheck(stage, change),
    ...(handOver === undefined ? [] : [handOverCheck(stage, handOver)]),
  ]);
  yield await truthCheck(landscape, automatic);
  const by = called[leaders.leader ?? 'ours'];
  yield await restCheck(
    `${by} brings the automatic pool to ${change.title}, every node clean`,
    clusters,
    [automatic],
    limitSeconds,
  );
  yield* selectByHand(stage, change);
  const after = (await look(clusters))
    .machines()
    .map(({ metadata }) => `${metadata?.name} ${metadata?.uid}`);
  yield {
    title: 'no machine was lost, made or replaced',
    figures: `${after.length} machines`,
    problems: [
      ...before
        .filter((machine) => !after.includes(machine))
        .map((machine) => `${machine} is gone`),
      ...after.filter((machine) => !before.includes(machine)).map((machine) => `${machine} is new`),
    ],
  };
  yield await onceCheck(stage);
  yield drainersCheck((await readWrites(clusters)).filter(({ at }) => at > begun));
}

async function handOverCheck(
  { landscape: { clusters, leaders } }: Stage,
  { to, ending, at }: HandOver,
): Promise<Check> {
  const title = `a node is ${at.name}; ${called[leaders.leader ?? 'ours']} ends by ${ending}, ${called[to]} takes over`;
  const isReached = await actAt(at, clusters, automatic, limitSeconds, () =>
    leaders.handOver(to, ending),
  );
  return { title, problems: unless(isReached, `no node was ${at.name} within ${limitSeconds} s`) };
}

/** Each node is emptied, ordered and updated once, whoever led meanwhile. */
export async function onceCheck({ history }: Stage): Promise<Check> {
  const watch = await eventually('', async () => ({
    problems: unless(await history.isCurrent(), 'the watch of the nodes is behind'),
  }));
  const events = {
    cordoned: isCordoned,
    'told to begin': isOrdered,
    'reported updated': isReported,
  };
  const problems = Object.entries(events).flatMap(([what, becomes]) =>
    [...history.countOf(becomes)]
      .filter(([, times]) => times > 1)
      .map(([node, times]) => `${node} was ${what} ${times} times`),
  );
  const { size } = history.countOf(isReported);
  return {
    title: 'every node was cordoned, ordered and updated once',
    figures: `${size} nodes`,
    problems: [...watch.problems, ...problems, ...unless(size > 0, 'no update was seen')],
  };
}

export async function changeShoot({ landscape }: Stage, change: Change): Promise<void> {
  const { client } = landscape.clusters.control;
  const [shoot] = (await client.list<Shoot>(resources.shoots)).items;
  if (shoot === undefined) throw new Error('there is no Shoot');
  const { namespace, name = '' } = shoot.metadata ?? {};
  const { spec } = change.of(shoot);
  await client.patch(resources.shoots, { namespace, name }, { type: 'merge', body: { spec } });
}

export async function changeCheck(stage: Stage, change: Change): Promise<Check> {
  const { client } = stage.landscape.clusters.control;
  const classes = async (): Promise<readonly (string | undefined)[]> =>
    (await client.list<MachineDeployment>(resources.machineDeployments)).items.map(
      ({ spec }) => spec.template.spec.class.name,
    );
  const before = await classes();
  await changeShoot(stage, change);
  return eventually(
    `${change.title} is asked for, and every pool gets another template`,
    async () => {
      const left = (await classes()).filter((present) => before.includes(present));
      return { problems: left.map((present) => `${present} is still wanted`) };
    },
  );
}

async function* selectByHand({ landscape }: Stage, change: Change): AsyncIterable<Check> {
  const { clusters } = landscape;
  yield await eventually(
    'the manual pool waits for a user',
    async () => {
      const { nodes } = (await look(clusters)).report(manual);
      return {
        problems: nodes.flatMap(({ node, phase }) =>
          unless(phase === 'Candidate', `${node} is ${phase}`),
        ),
      };
    },
    limitSeconds,
  );
  for (const { metadata } of (await look(clusters)).nodes(manual)) {
    yield await commandCheck(landscape, 'select', metadata?.name ?? '', '--yes');
  }
  yield await restCheck(
    `the manual pool is brought to ${change.title} once its nodes are selected`,
    clusters,
    [manual],
    limitSeconds,
  );
}
