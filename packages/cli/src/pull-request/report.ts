// The answer for a pull request, and its form for `-o json`, which has the same keys for any files.
import type { UncheckedPart } from '@gardener-inplace/validation';
import type { Messages } from './messages.js';
import { hasPassed, type ProfileReport } from './profile-reports.js';
import type { ShootReport } from './shoot-reports.js';

/** Its own messages are those that concern no single Shoot. */
export interface Report extends Messages {
  readonly shoots: readonly ShootReport[];
  /** The Shoots that only the base has. */
  readonly removed: readonly RemovedShoot[];
  /** Only those that are added, changed or removed. */
  readonly profiles: readonly ProfileReport[];
  /** The steps in which to apply the change. Empty if every order works, or none. */
  readonly order: readonly (readonly Action[])[];
  /** The profiles that wait for objects which wait for them in turn. */
  readonly split: readonly { readonly profile: string; readonly users: readonly string[] }[];
  readonly unchecked: readonly UncheckedPart[];
}

interface RemovedShoot {
  readonly title: string;
  readonly where: string;
  /** Whether the base is an export of the garden, so that the repository may never have had it. */
  readonly isOutside: boolean;
}

export interface Action {
  readonly action: 'apply' | 'delete';
  /** Such as `Shoot garden-dev/shop`. */
  readonly object: string;
}

/**
 * Whether everything was checked, no change is refused, and no profile does harm. A removed
 * Shoot is no refusal: only the pipeline knows whether that deletes its cluster.
 */
export const isAllowed = ({ shoots, profiles }: Report): boolean =>
  shoots.every((shoot) => shoot.change.allowed || isRefusedAnyway(shoot)) &&
  profiles.every(hasPassed);

/** Gardener refuses such a manifest with or without the change, as when maintenance is ahead. */
export const isRefusedAnyway = ({ change, isTouched, error }: ShootReport): boolean =>
  !change.allowed && !isTouched && error === undefined;

export const reportData = (report: Report): object => ({
  allowed: isAllowed(report),
  shoots: report.shoots.map(shootData),
  removed: report.removed.map(({ title }) => title),
  profiles: report.profiles.map(({ change, answer, error }) => ({ change, ...answer, error })),
  warnings: report.warnings,
  notes: report.notes,
  order: report.order,
  split: report.split,
  unchecked: report.unchecked,
});

function shootData(report: ShootReport): object {
  const { shoot, namespace, where, change, warnings, notes, error } = report;
  return {
    shoot,
    namespace,
    where,
    ...change,
    warnings: [...(change.warnings ?? []), ...warnings],
    notes,
    error,
  };
}
