import { readFileSync } from 'node:fs';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { PoolPolicy } from '../../src/index.js';
import { Caller } from '../core/calls/caller.js';
import { disagreements, predict } from './forecasts.js';
import { type Kind, kinds } from './kinds.js';
import type { Rollout } from './world.js';

/**
 * The intended differences between kinds of pool, by name. `npm run generate` writes them into
 * docs/reference/kinds-of-pool.md. One that no story can show has `shownBy`: the file, from the
 * root of the repository, with its test or its rule.
 */
export const differences = JSON.parse(
  readFileSync(new URL('differences.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, { readonly kinds: readonly Kind[]; readonly shownBy?: string }>>;

/**
 * Something happens, and then the rollout runs until it has nothing left to do. Each update takes
 * ten minutes and succeeds, unless the step ends it.
 *
 * An outcome lists the nodes that started in this step, with `+` between those that started
 * together, and then the pool's state:
 * - `1 2+3 → done`
 * - `1 → waiting: 2 SOAKING` names the first node that is not finished, and its code. No manual
 *   action is needed.
 * - `1 → stopped by FAILED` names what needs manual action.
 *
 * The forecast has to foresee the outcome too: see forecasts.ts.
 */
type Step = readonly [
  happens: (pool: Rollout, caller: Caller) => unknown,
  outcome: string,
  byDifference?: Readonly<Record<string, string>>,
];

export interface Story {
  readonly title: string;
  readonly policy?: PoolPolicy;
  /** Default: three nodes. */
  readonly size?: number;
  /** The difference whose kinds have no such feature. */
  readonly notFor?: string;
  readonly steps: readonly Step[];
  /** A phrase that the reports have after the first step. */
  readonly says?: string;
}

export const isAffected = (kind: Kind, difference: string | undefined): boolean =>
  difference !== undefined && differences[difference]!.kinds.includes(kind);

export const expectedOf = ({ steps }: Story, kind: Kind): readonly string[] =>
  steps.map(
    ([, usual, byDifference = {}]) =>
      Object.entries(byDifference).find(([name]) => isAffected(kind, name))?.[1] ?? usual,
  );

const numberOf = (node: string): string => node.replace('node-0', '');

function runUntilRest(pool: Rollout): void {
  for (let wave = 0; wave < 10; wave += 1) {
    pool.after(0);
    const due = pool.drained().filter((name) => !pool.silent.has(name));
    if (due.length === 0) return;
    pool.minute += 10;
    for (const name of due) pool.succeed(name);
  }
  throw new Error('the updates never end');
}

function wavesOf({ started, startMinutes }: Rollout, from: number): string {
  const minutes = [...new Set(startMinutes.slice(from))];
  const waves = minutes.map((minute) =>
    started.filter((_, at) => at >= from && startMinutes[at] === minute),
  );
  return waves.map((wave) => wave.map(numberOf).sort().join('+')).join(' ');
}

/** The hosts are asked too, so a planner cannot pass by calling itself complete. */
function endOf(pool: Rollout): string {
  const { poolStatus, nodes } = pool.report();
  const { state, needsPerson } = poolStatus;
  const outdated = pool.nodes.map(nameOf).filter((name) => !pool.updated.has(name));
  if (needsPerson !== undefined) return `${state} by ${needsPerson.code}`;
  if (state === 'done') {
    return outdated.length === 0 ? 'done' : `done without ${outdated.map(numberOf).join(' ')}`;
  }
  const open = nodes.filter(({ waitsFor }) => !['DONE', 'IDLE', 'SET_ASIDE'].includes(waitsFor));
  const [next] = open.map(({ node, waitsFor }) => `${numberOf(node)} ${waitsFor}`).sort();
  return `${state}: ${next}`;
}

/** The steps in which only time passes. */
const waits = new WeakSet<Step[0]>();

/** The outcome of each step, and where the forecast disagrees with it. */
export function tell(
  { policy = {}, size = 3, steps, says = '' }: Story,
  kind: Kind,
): readonly string[] {
  const pool = kinds[kind](policy, size);
  const caller = new Caller(pool);
  const hasCalls = policy.checks !== undefined || policy.hooks !== undefined;
  // Checking for due calls costs an extra plan.
  if (!hasCalls) pool.onRest = () => false;
  return steps.map(([happens], index) => {
    const before = pool.started.length;
    const earlier = waits.has(happens) ? predict(pool) : undefined;
    happens(pool, caller);
    // A forecast cannot know answers that have yet to be fetched.
    if (hasCalls) pool.after(0);
    const prediction = predict(pool);
    runUntilRest(pool);
    const end = endOf(pool);
    const wrong = disagreements(pool, end.split(' ').at(-1)!, prediction, earlier);
    const outcome = [`${wavesOf(pool, before)} → ${end}`.trim(), ...wrong].join(', but ');
    return index > 0 || says === '' || pool.said().includes(says)
      ? outcome
      : `${outcome}, but says ${pool.said()}`;
  });
}

// What happens in many stories.

export const nothing = (): void => undefined;

export function minutesPass(minutes: number) {
  const happens = (pool: Rollout) => pool.after(minutes);
  waits.add(happens);
  return happens;
}

export const changes = (name: string, patch: object) => (pool: Rollout) => pool.change(name, patch);

/** The node starts, and its agent reports a failure. */
export function fails(name: string) {
  return (pool: Rollout) => {
    pool.after(0);
    pool.fail(name);
  };
}

export const inTurn =
  (...all: readonly Step[0][]): Step[0] =>
  (pool, caller) =>
    all.forEach((happens) => happens(pool, caller));
