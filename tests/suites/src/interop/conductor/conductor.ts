import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { programOf } from '@gardener-inplace-tests/cluster';
import type { Check } from '../../checks/check.js';
import { happens, unless } from '../../checks/eventually.js';
import { marks, resources, type ShootWorker } from '@gardener-inplace/api';
import { manual } from '../landscape/example.js';
import { image } from '../scenes/changes.js';
import { restCheck } from '../scenes/rest.js';
import { changeCheck } from '../scenes/rollout.js';
import type { Stage } from '../scenes/stage.js';
import { type Conductors, startConductors } from './conductors.js';
import { followHandOvers } from './hand-overs.js';
import { killAtMoments } from './kills.js';
import {
  isUnavailable,
  isWaiting,
  labelOf,
  nameOf,
  type Observer,
  startObserver,
} from './observer.js';

const size = 12;
const limit = 3;
const soakSeconds = 20;
export const limitSeconds = 420;
const hour = 3_600_000;

export const twelveManualNodes = (pools: readonly ShootWorker[]): readonly ShootWorker[] =>
  pools
    .filter(({ name }) => name === manual)
    .map((pool) => ({
      ...pool,
      minimum: size,
      maximum: size,
      zones: ['rack-a', 'rack-b', 'rack-c'],
    }));

interface Cast {
  readonly stage: Stage;
  readonly observer: Observer;
  readonly conductors: Conductors;
  readonly window: { endsAt: number };
}

/**
 * Two conductors roll a manual pool through a canary, a failure, a closed window and a hold, and
 * are killed again and again.
 */
export async function* conductRollout(stage: Stage): AsyncIterable<Check> {
  const { landscape } = stage;
  yield await restCheck('every node is in service', landscape.clusters, [manual], limitSeconds);
  const ending = new AbortController();
  const window = { endsAt: 0 };
  await endWindowIn({ stage, window }, 2 * hour);
  const conductors = await startConductors(landscape, [
    `--max-unavailable=${limit}`,
    '--canary=1',
    `--soak=${soakSeconds}s`,
    '--window=shoot',
  ]);
  const observer = await startObserver(landscape.clusters.target.client, ending.signal);
  const handOverCheck = await followHandOvers(landscape.clusters, ending.signal);
  const kills = killAtMoments(
    conductors,
    observer,
    () => Date.now() > window.endsAt,
    ending.signal,
  );
  try {
    for await (const check of acts({ stage, observer, conductors, window })) {
      yield check;
      if (check.problems.length > 0) break;
    }
    yield await handOverCheck();
    const most = observer.mostUnavailable();
    const { length: selections } = observer.selections;
    const errors = (await conductors.output())
      .split('\n')
      .filter((line) => line.startsWith('error'));
    yield {
      title: 'both conductors were killed at eleven moments',
      problems: kills.missed().map((moment) => `not while ${moment}`),
    };
    yield {
      title: `the limit of ${limit} was reached and never exceeded`,
      problems: unless(most.length === limit, most.join(', ')),
    };
    yield {
      title: 'each node was selected once',
      problems: unless(selections === size, `${selections} selections`),
    };
    yield {
      title: 'each node was cordoned once',
      problems: unless(observer.cordons.length === size, `${observer.cordons.length} cordons`),
    };
    yield { title: 'the rights in the manifests were enough', problems: errors };
  } finally {
    ending.abort();
    await kills.ended;
    await conductors.stop();
  }
}

export const soon = (title: string, holds: () => boolean | Promise<boolean>): Promise<Check> =>
  happens(title, holds, limitSeconds);

async function* acts(cast: Cast): AsyncIterable<Check> {
  const { stage, observer, conductors } = cast;
  const { cordons, returns } = observer;
  const hasPrinted = async (text: string): Promise<boolean> =>
    (await conductors.output()).includes(text);
  const [held = ''] = observer.nodes().map(nameOf).sort();
  yield await ownerRuns(stage, ['hold', held, '--until', '1d', '--reason', 'exam']);
  yield await changeCheck(stage, image('1592.4.0'));

  yield await soon('one canary is updated', () => returns.length > 0);
  const failing = observer.nodes().filter(isWaiting).map(nameOf).sort()[1] ?? '';
  const refusal = join(stage.landscape.directory, 'machines', failing, 'run/refuse-update');
  await writeFile(refusal, '');
  yield await soon('more nodes follow', () => cordons.length > 1);
  const soaked = ((cordons[1]?.at ?? 0) - (returns[0]?.at ?? 0)) / 1000;
  yield {
    title: 'the canary soaked first',
    figures: `${soaked.toFixed(0)} s`,
    problems: unless(soaked >= soakSeconds, 'too short'),
  };

  yield await soon('a node fails, and the conductors say so', () =>
    hasPrinted(`node/${failing} failed`),
  );
  yield* closeWindow(cast);
  yield await soon(
    'in the next window, all but the held and the failed node are updated',
    () => returns.length === size - 2,
  );
  await rm(refusal);
  yield await ownerRuns(stage, ['retry', failing, '--yes']);
  yield await soon('the failed node is updated', () => returns.length === size - 1);
  yield await soon('the held node is named', () => hasPrinted(`node/${held} skipped: held until`));
  yield await ownerRuns(stage, ['roll', manual, '--yes'], 3);
  yield await ownerRuns(stage, ['release', held]);
  yield await ownerRuns(stage, ['roll', manual, '--yes']);
  yield await restCheck(
    'every node is updated and clean',
    stage.landscape.clusters,
    [manual],
    limitSeconds,
  );
}

async function* closeWindow(cast: Cast): AsyncIterable<Check> {
  const { observer, conductors } = cast;
  await endWindowIn(cast, 8000);
  await setTimeout(8000);
  // A drain that has begun may still end in a selection.
  const begun = observer.cordons.map(({ node }) => node);
  const isQuiet = (): boolean =>
    observer
      .nodes()
      .every((node) => !isUnavailable(node) || labelOf(node, marks.updateResult) === 'failed');
  yield await soon(
    'the window closes, and running updates finish',
    async () => isQuiet() && (await conductors.output()).includes('the window is closed'),
  );
  await setTimeout(15_000);
  const waiting = observer.nodes().filter(isWaiting).length;
  const late = [
    ...observer.cordons.slice(begun.length).map(({ node }) => `${node} was cordoned`),
    ...observer.selections.flatMap(({ node }) =>
      unless(begun.includes(node), `${node} was selected`),
    ),
  ];
  yield {
    title: 'no node starts while it is closed',
    figures: `${waiting} wait`,
    problems: [...late, ...unless(waiting > 1, 'none was left')],
  };
  await endWindowIn(cast, 2 * hour);
}

/** Writes the Shoot's maintenance window as gardenlet does. */
async function endWindowIn(
  { stage, window }: Pick<Cast, 'stage' | 'window'>,
  milliseconds: number,
): Promise<void> {
  const timeOfDay = (time: number): string =>
    `${new Date(time).toISOString().slice(11, 19).replaceAll(':', '')}+0000`;
  window.endsAt = Date.now() + milliseconds;
  const metadata = { namespace: 'kube-system', name: 'shoot-info' };
  const data = {
    maintenanceBegin: timeOfDay(Date.now() - hour),
    maintenanceEnd: timeOfDay(window.endsAt),
  };
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data };
  await stage.landscape.clusters.target.client.patch(
    resources.configMaps,
    metadata,
    { type: 'apply', body },
    { fieldManager: 'interop' },
  );
}

/** The owner of a Shoot has access to the cluster of the nodes only. */
async function ownerRuns(
  { landscape }: Stage,
  words: readonly string[],
  expected = 0,
): Promise<Check> {
  const running = landscape.programs.run(programOf('cli'), [
    ...words,
    '--kubeconfig',
    await landscape.access('person', 'target'),
  ]);
  const overdue = setTimeout(
    limitSeconds * 1000,
    { code: null, output: 'still running' },
    { ref: false },
  );
  const { code, output } = await Promise.race([running, overdue]);
  return {
    title: `kubectl inplace ${words[0]} exits with ${expected}`,
    problems: unless(code === expected, `exit code ${code}: ${output}`),
  };
}
