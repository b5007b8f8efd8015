import { requireKnownKeys } from '@gardener-inplace/api/internal';
import { createFigures, type PoolFigures } from './figures.js';
import { findViolations, invariants } from './invariants/invariants.js';
import { progressTitle, unfinished } from './invariants/progress.js';
import { createRestartJudge, restartTitle } from './invariants/restart.js';
import { type JudgedPrograms, programsNamed } from './programs.js';
import {
  hasSoftTaint,
  type Observed,
  type ObservedWrite,
  type PoolExpectation,
  poolOf,
  type Violation,
  type World,
} from './world.js';

/** An invariant and the number of times it was violated. */
export interface Verdict {
  /** Number of the invariant in docs/architecture.md; 0 for declared features. */
  readonly number: number;
  readonly title: string;
  readonly broken: number;
}

/** The observer's final report. */
export interface Conclusion {
  readonly verdicts: readonly Verdict[];
  readonly violations: readonly Violation[];
}

/** Checks every write against the invariants. Shares no code with the programs it checks. */
export interface Observer {
  /** Takes note of a write, in the order in which it was stored. */
  see(write: ObservedWrite): void;
  /** Violations so far. Progress is checked only by `conclude`. */
  readonly violations: readonly Violation[];
  /**
   * Checks the final state: every pool must be fully updated, with no marks left.
   *
   * A manual pool that still waits for its nodes to be selected counts as unfinished.
   *
   * @param now RFC 3339
   * @throws TypeError if no write was about one of the pools.
   */
  conclude(now: string): Conclusion;
  /**
   * What happened to one pool.
   * @param now RFC 3339; absences that go on are counted until then
   */
  figures(pool: string, now: string): PoolFigures;
  /** Writes that belong to no pool, by program. */
  writesOutsidePools(): Readonly<Record<string, number>>;
  /** Resets the figures, for example after setup. */
  resetFigures(): void;
  /** Number of writes seen so far. */
  readonly writes: number;
}

/**
 * Creates an observer that checks each write against the invariants of a rollout, such as the
 * budget of each pool.
 *
 * It identifies each program by its user agent. Writes from `kubectl` and `kubectl-inplace` count
 * as manual actions.
 *
 * @param judged for programs under names of their own
 * @throws TypeError if a pool has no name or budget, or a program name is not a valid user agent.
 * @example
 * const observer = createObserver([{ name: 'workers', isManual: false, budget: 3 }]);
 * cluster.onWrite((write) => observer.see(write));
 */
export function createObserver(
  pools: readonly PoolExpectation[],
  judged: JudgedPrograms = {},
): Observer {
  requireKnownKeys(judged, ['controller', 'nodeAgent', 'admission'], 'program');
  const programs = programsNamed(judged);
  demandPools(pools);
  const tables = new Map<string, Map<string, Observed>>();
  const violations: Violation[] = [];
  const world: World = {
    all: (plural) => [...(tables.get(plural)?.values() ?? [])],
    get: (plural, name) =>
      [...(tables.get(plural)?.values() ?? [])].find(({ metadata }) => metadata?.name === name),
  };
  const isRepeated = createRestartJudge();
  const tainted = new Set<string>();
  const seenPools = new Set<string | undefined>();
  let figures = createFigures(world);
  let writes = 0;
  return {
    see: (write) => {
      writes += 1;
      const { plural } = write.resource;
      const table = tables.get(plural) ?? new Map<string, Observed>();
      tables.set(plural, table);
      const key = `${write.namespace ?? ''}/${write.name}`;
      // What a server removes by itself is not told, so a new object may find an old one of its
      // name here.
      const isNew = write.verb === 'create' && write.subresource === undefined;
      const before = isNew ? undefined : ((write.before as Observed | undefined) ?? table.get(key));
      const after = write.after as Observed | undefined;
      if (after === undefined) table.delete(key);
      else table.set(key, after);
      if (after !== undefined) seenPools.add(poolOf(after));
      if (plural === 'nodes' && !hasSoftTaint(after)) {
        tainted.delete(write.name);
      } else if (plural === 'nodes' && !hasSoftTaint(before) && programs.isOurs(write.userAgent)) {
        tainted.add(write.name);
      }
      const sight = { write, before, after, world, pools, programs };
      const repeated = isRepeated(sight);
      violations.push(
        ...findViolations(sight),
        ...(repeated === undefined
          ? []
          : [{ invariant: 10, at: write.at, object: `${plural}/${write.name}`, detail: repeated }]),
      );
      figures.see({ ...write, before, after });
    },
    violations,
    conclude: (now) => {
      // A misspelt pool has no objects, and would pass every check.
      const unseen = pools.find(({ name }) => !seenPools.has(name));
      if (unseen !== undefined) {
        throw new TypeError(`the observer has seen no object of the pool "${unseen.name}"`);
      }

      const all = [
        ...violations,
        ...unfinished(world, pools, tainted).map((complaint) => ({
          invariant: 9,
          at: now,
          ...complaint,
        })),
      ];
      const promises = [
        ...invariants,
        { number: 9, title: progressTitle },
        { number: 10, title: restartTitle },
      ];
      return {
        verdicts: promises
          .map(({ number, title }) => ({
            number,
            title,
            broken: all.filter(({ invariant }) => invariant === number).length,
          }))
          .sort((a, b) => a.number - b.number),
        violations: all,
      };
    },
    figures: (pool, now) => figures.of(pool, now),
    writesOutsidePools: () => figures.outsidePools(),
    resetFigures: () => {
      figures = createFigures(world);
    },
    get writes() {
      return writes;
    },
  };
}

function demandPools(pools: readonly PoolExpectation[]): void {
  if (!Array.isArray(pools)) throw new TypeError('createObserver needs a list of pools');
  for (const pool of pools as readonly (PoolExpectation | undefined)[]) {
    if (!pool?.name || !(pool.isManual || pool.budget >= 0)) {
      throw new TypeError(`a pool needs a name and a budget: ${JSON.stringify(pool)}`);
    }
  }
}
