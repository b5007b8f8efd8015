// Which measurements the flags of `npm run bench` ask for.
import { ceilings } from './ceilings.js';
import { comparisons } from './comparisons.js';
import type { Effort } from './measure.js';
import type { Kind } from './results.js';
import type { Measurement, Row } from './row.js';

export interface Flags {
  readonly all?: boolean | undefined;
  readonly smoke?: boolean | undefined;
  readonly only?: string | undefined;
}

export interface Chosen {
  readonly kind: Kind;
  readonly measurement: Measurement<Row>;
}

const usualEffort: Effort = { rounds: 9, roundMs: 300, warmUpMs: 1_000 };
/** A smoke run measures the same, only shorter: a smaller input would be another question. */
const smokeEffort: Effort = { rounds: 7, roundMs: 60, warmUpMs: 400 };

/** The comparisons come first. `--only` finds ceilings too. */
export function chooseMeasurements({ all, smoke, only }: Flags): readonly Chosen[] {
  const effort = smoke ? smokeEffort : usualEffort;
  const withCeilings = all || only !== undefined;
  const asKind = (kind: Kind, measurements: readonly Measurement<Row>[]): Chosen[] =>
    measurements.map((measurement) => ({ kind, measurement }));
  return [
    ...asKind('comparison', comparisons(effort)),
    ...asKind('ceiling', withCeilings ? ceilings(effort) : []),
  ]
    .filter(({ measurement }) => !(smoke && measurement.isLong))
    .filter(({ measurement }) => measurement.names.some((name) => name.includes(only ?? '')));
}
