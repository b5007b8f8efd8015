// Writes the progress as JSON, and checks it when it is read. progress.ts describes its fields.
import {
  amount,
  flag,
  list,
  map,
  object,
  scalar,
  type Shape,
  text,
} from '@gardener-inplace/node-state/internal';
import { parseJson } from '../../objects/helpers.js';
import { checkResultShape, hookedNodeShape } from './calls.js';
import { failedWorkloadShape } from './failed-workload.js';
import { pastFaultShape } from './past-fault.js';
import { noProgress, type RolloutProgress } from './progress.js';
import { recent } from './shapes.js';
import { baselineShape, trackShape } from './track.js';
import { trialShape } from './trial.js';

export function formatProgress(progress: RolloutProgress): string {
  return JSON.stringify(knownProgress(progress));
}

/**
 * Returns the known fields in a fixed order. Inside them, only the keys of `running` are ordered.
 */
export function knownProgress(progress: RolloutProgress): object {
  const known: Record<string, unknown> = {};
  for (const key of fieldNames) {
    if (progress[key] !== undefined) known[key] = progress[key];
  }
  known['running'] = progress.running.map(({ name, since, grace }) => ({ name, since, grace }));
  return known;
}

/** Returns undefined if nothing is stored, or if the stored string is damaged. */
export function parseProgress(stored: string | undefined): RolloutProgress | undefined {
  return stored === undefined ? undefined : readProgress(parseJson(stored));
}

/** Returns undefined if any field is damaged. */
export function readProgress(value: unknown): RolloutProgress | undefined {
  return progressShape.fits(value) ? (value as RolloutProgress) : undefined;
}

const durations = scalar(
  'at most 100 durations',
  (value) => Array.isArray(value) && value.length <= 100 && value.every(amount.fits),
);

/** The order of these keys is the order in which they are stored. */
const progressFields: Readonly<Record<keyof RolloutProgress, Shape>> = {
  running: list(object({ name: text, since: recent, grace: amount }, ['name'])),
  lastWave: list(text),
  lastEndedAt: recent,
  durations,
  netDurations: durations,
  lateSince: recent,
  expected: amount,
  canaries: list(text),
  soakingSince: recent,
  soakedAt: recent,
  traces: list(list(scalar('a number', (value) => typeof value === 'number'))),
  restartedBy: text,
  zone: text,
  podHoldSince: recent,
  closed: list(object({ name: text, since: recent, stuckSince: recent }, ['name', 'since'])),
  firstJobs: text,
  jobWaits: list(object({ since: recent, pods: text }, ['since', 'pods'])),
  longWaits: list(
    object({ name: text, pod: text, since: recent, turnLength: amount }, ['name', 'pod', 'since']),
  ),
  turnLength: amount,
  workloads: list(
    scalar(
      'a UID and a count',
      (value) => Array.isArray(value) && text.fits(value[0]) && amount.fits(value[1]),
    ),
  ),
  workloadFacts: list(object({ owner: text, crashing: amount, isFinite: flag })),
  unseenSince: recent,
  broken: list(text),
  wasReady: map(amount),
  ill: map(scalar('a time or nothing', (value) => value === '' || recent.fits(value))),
  failedWorkloads: list(failedWorkloadShape),
  exposed: list(text),
  proven: map(amount),
  harms: list(pastFaultShape),
  successor: text,
  trial: trialShape,
  awaitsFirstPod: flag,
  failedTrials: amount,
  hasTriedRelease: flag,
  unproven: object({ witness: text }, ['witness']),
  unplacedSince: recent,
  tracked: list(trackShape),
  baselines: list(baselineShape),
  targets: map(text),
  changingSince: recent,
  checks: list(checkResultShape),
  checkedAt: recent,
  hooks: list(hookedNodeShape),
};

/** The fields of `noProgress` are required. */
const progressShape = object(progressFields, Object.keys(noProgress));

const fieldNames = Object.keys(progressFields) as readonly (keyof RolloutProgress)[];
