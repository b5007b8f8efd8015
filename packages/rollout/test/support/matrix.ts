// The core is the same for every kind of pool. So a case runs for the InPlacePool, which has rules
// of its own, and for one other kind. FULL_MATRIX=1 runs it for every kind; see
// docs/maintainers/testing.md. A fault that only one kind has may therefore show a night later.
import { it } from '@jest/globals';
import type { PoolPolicy } from '../../src/index.js';
import type { Kind } from '../stories/kinds.js';

export const isFullMatrix = process.env['FULL_MATRIX'] === '1';

/** Jest's `it`, for the cases that one kind gets. */
type Cases = ((title: string, body: () => unknown) => void) & Pick<typeof it, 'each'>;

/** The cases of this test file, in the order in which it declares them. */
const turns = new Map<string, number>();

function turnOf(name: string): number {
  if (!turns.has(name)) turns.set(name, turns.size);
  return turns.get(name)!;
}

/**
 * The cases take the other kinds in turn, so six in a row cover them all. Each row of a table is a
 * case.
 */
export function sampledKinds(among: readonly Kind[], title: string, row = 0): readonly Kind[] {
  if (isFullMatrix) return among;
  const others = among.filter((kind) => kind !== 'InPlacePool');
  const chosen = others[turnOf(`${row} ${title}`) % others.length];
  return among.filter((kind) => kind === 'InPlacePool' || kind === chosen);
}

function casesOf(kind: Kind, among: readonly Kind[]): Cases {
  const runs = (title: string, row?: number): boolean =>
    sampledKinds(among, title, row).includes(kind);
  const each = (table: readonly unknown[]) => (title: string, body: () => void) => {
    const rows = table.filter((_, row) => runs(title, row));
    if (rows.length > 0) it.each(rows)(title, body);
  };
  const one = (title: string, body: () => void): void => {
    if (runs(title)) it(title, body);
  };
  return Object.assign(one, { each }) as Cases;
}

/**
 * Rows for `describe.each`, with the `it` to use in the block. A case that only some kinds declare
 * may run for the InPlacePool alone.
 * @example describe.each(matrix(every))('%s', (kind, it) => {})
 */
export const matrix = (among: readonly Kind[]): [Kind, Cases][] =>
  among.map((kind) => [kind, casesOf(kind, among)]);

/** The same with a policy in each row. */
export const matrixWith = (
  among: readonly Kind[],
  policy: PoolPolicy,
): [Kind, PoolPolicy, Cases][] => matrix(among).map(([kind, cases]) => [kind, policy, cases]);
