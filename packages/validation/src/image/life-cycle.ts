import { timeOf } from '@gardener-inplace/api';
import type { FieldPath } from '../field-path.js';
import type { Defect } from '../reader.js';
import { entriesOf, memberAt, textOf } from '../unknown-value.js';

/** What has a life cycle: versions of machine images and of Kubernetes. */
export interface Expirable {
  readonly expirationDate: string | undefined;
  readonly classification: string | undefined;
  readonly lifecycle: readonly { readonly classification: string; readonly start: string | undefined }[];
}

/** Milliseconds since 1970, or NaN. */
export const instantOf = (time: unknown): number => timeOf(time) ?? Number.NaN;

const isUnreadable = (time: unknown): boolean => time !== undefined && timeOf(textOf(time)) === undefined;

/** A time as a string. A value that is not a time becomes an empty string, so that it is still there and still unreadable. */
const timeAt = (parent: unknown, name: string): string | undefined => {
  const time = memberAt(parent, name);
  return time === undefined ? undefined : (textOf(time) ?? '');
};

/** The life cycle of one entry of a `versions` list. */
export const lifeCycleOf = (entry: unknown): Expirable => ({
  expirationDate: timeAt(entry, 'expirationDate'),
  classification: textOf(memberAt(entry, 'classification')),
  lifecycle: [...entriesOf(memberAt(entry, 'lifecycle'))].map((stage) => ({
    classification: textOf(memberAt(stage, 'classification')) ?? '',
    start: timeAt(stage, 'startTime'),
  })),
});

/** What is unreadable in the life cycle of one entry of a `versions` list. */
export function lifeCycleDefects(entry: unknown, path: FieldPath): readonly Defect[] {
  const [classification, stages] = [memberAt(entry, 'classification') ?? '', memberAt(entry, 'lifecycle') ?? []];
  const time = (parent: unknown, at: FieldPath, name: string): readonly Defect[] => {
    const value = memberAt(parent, name);
    return isUnreadable(value) ? [{ path: at.child(name), value, expected: 'a time such as 2027-03-31T23:59:59Z' }] : [];
  };
  return [
    ...time(entry, path, 'expirationDate'),
    ...(typeof classification === 'string' ? [] : [{ path: path.child('classification'), value: classification, expected: 'a string' }]),
    ...(Array.isArray(stages) ? [] : [{ path: path.child('lifecycle'), value: stages, expected: 'a list' }]),
    ...entriesOf(stages).flatMap((stage, index) => time(stage, path.child('lifecycle').index(index), 'startTime')),
  ];
}

/** When a version expires, in either way of saying so. */
export const expiryOf = ({ expirationDate, lifecycle }: Expirable): string | undefined =>
  lifecycle.find(({ classification }) => classification === 'expired')?.start ?? expirationDate;

export const hasUnreadableExpiry = (version: Expirable): boolean => isUnreadable(expiryOf(version));

/**
 * The stage a version is in: the last one that has begun, or `unavailable` before the first. Gardener: `CurrentLifecycleClassification`.
 *
 * An unreadable time never works in the version's favor: such an expiry has passed, and any other such stage has not begun.
 * Apart from that, nothing is expired or unavailable without `now`.
 */
export function stageOf(version: Expirable, now: number | undefined): string {
  if (hasUnreadableExpiry(version)) return 'expired';
  const { classification = 'supported', expirationDate, lifecycle } = version;
  const isReached = (time: string | undefined): boolean => now !== undefined && instantOf(time) <= now;
  if (isReached(expirationDate)) return 'expired';
  const begun = lifecycle.filter(({ start }) => start === undefined || isReached(start));
  const stage = lifecycle.length === 0 ? classification : (begun.at(-1)?.classification ?? 'unavailable');
  return now === undefined && (stage === 'expired' || stage === 'unavailable') ? 'supported' : stage;
}

/** Why new Shoots and pools can't choose a version; undefined if they can. */
export function whyInactive(version: Expirable, now: number | undefined): 'expired' | 'unreadable-expiry' | 'unavailable' | undefined {
  if (hasUnreadableExpiry(version)) return 'unreadable-expiry';
  const stage = stageOf(version, now);
  return stage === 'expired' || stage === 'unavailable' ? stage : undefined;
}
