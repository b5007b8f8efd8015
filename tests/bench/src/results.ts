// Takes measurements, and says of each row whether it passed.
import type { Measurement, Row } from './row.js';

export type Kind = 'comparison' | 'ceiling';

interface Measured extends Row {
  readonly kind: Kind;
  /** Ours divided by the baseline. */
  readonly ratio: number | undefined;
  readonly result: 'passed' | 'failed';
}

interface NotMeasured {
  readonly kind: Kind;
  readonly name: string;
  readonly reason: string;
  readonly result: 'failed' | 'skipped';
}

/** One line of the output. */
export type Result = Measured | NotMeasured;

function judge(kind: Kind, row: Row): Measured {
  const { ours, baseline, limit } = row;
  const ratio = baseline && ours / baseline.value;
  // A side that never finished has no finite figure, and proves nothing.
  const isKnown = [ours, baseline?.value ?? 0, ratio ?? 0].every(Number.isFinite);
  const isWithinLimit = (ratio ?? ours) <= limit;
  return { kind, ...row, ratio, result: isKnown && isWithinLimit ? 'passed' : 'failed' };
}

/** A measurement that throws or has no row is a failed result, so the later ones still run. */
export async function* takeMeasurement(
  kind: Kind,
  { names, lacks, run }: Measurement<Row>,
): AsyncGenerator<Result> {
  const name = names.join(', ');
  try {
    const lacking = lacks?.();
    if (lacking !== undefined) {
      yield { kind, name, reason: lacking, result: 'skipped' };
      return;
    }
    const taken = await run();
    let count = 0;
    for await (const row of 'name' in taken ? [taken] : taken) {
      count += 1;
      yield judge(kind, row);
    }
    if (count === 0) throw new Error('it measured nothing');
  } catch (error) {
    yield { kind, name, reason: String(error), result: 'failed' };
  }
}

const rounded = (value: number): number => Number(value.toPrecision(3));

export function formatResult(result: Result): string {
  const start = `${result.result.padEnd(8)}${result.kind.padEnd(12)}${result.name}`;
  if ('reason' in result) return `${start}: ${result.reason}`;

  const { input, unit, ours, baseline, ratio, limit, details = [] } = result;
  let figures = `${rounded(ours)} ${unit}`;
  if (baseline !== undefined && ratio !== undefined) {
    figures += ` against ${rounded(baseline.value)} ${unit} for ${baseline.name}`;
    figures += `, ratio ${rounded(ratio)}`;
  }
  figures += `; fails above ${limit}`;
  return [`${start} (${input}): ${figures}`, ...details].join(`\n${' '.repeat(22)}`);
}
