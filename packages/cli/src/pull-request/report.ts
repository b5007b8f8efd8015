// The answer for a pull request, and its form for `-o json`, which has the same keys for any files.
import type { Messages } from './messages.js';
import { hasPassed, type ProfileReport } from './profile-reports.js';
import type { ShootReport } from './shoot-reports.js';

/** Its own messages are those that concern no single Shoot. */
export interface Report extends Messages {
  readonly shoots: readonly ShootReport[];
  /** The Shoots that only the base has. */
  readonly removed: readonly { readonly title: string; readonly where: string }[];
  /** Only those that are added, changed or removed. */
  readonly profiles: readonly ProfileReport[];
}

/**
 * Whether everything was checked, nothing is refused, and no pool is newly stranded. A removed
 * Shoot is no refusal: only the pipeline knows whether that deletes its cluster.
 */
export const isAllowed = ({ shoots, profiles }: Report): boolean =>
  shoots.every(({ change }) => change.allowed) && profiles.every(hasPassed);

export const reportData = (report: Report): object => ({
  allowed: isAllowed(report),
  shoots: report.shoots.map(shootData),
  removed: report.removed.map(({ title }) => title),
  profiles: report.profiles.map(({ change, answer, error }) => ({ change, ...answer, error })),
  warnings: report.warnings,
  notes: report.notes,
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
