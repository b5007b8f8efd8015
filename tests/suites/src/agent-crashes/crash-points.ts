import { createHash } from 'node:crypto';
import { dirname } from 'node:path';
import { paths } from '@gardener-inplace/node-agent/internal';
import type { Machine } from './machine/machine.js';
import type { OperationReport } from './protocol.js';

/**
 * - `kill`: SIGKILL for the agent. A running OS update command goes on.
 * - `kill-unit`: SIGKILL for the agent and the command.
 * - `boot-old`: a power cut, then a boot into the system that the machine started with.
 * - `boot-new`: a power cut, then a boot into the system that the config names, with a fresh /etc.
 */
export const endings = ['kill', 'kill-unit', 'boot-old', 'boot-new'] as const;
export type Ending = (typeof endings)[number];

export interface Crash {
  readonly ending: Ending;
  /** Such as `after:rename:state/journal.json:3`, for the third time that this happens. */
  readonly point: string;
  /** Crash again whenever the point is reached, up to this many times. Default: 1. */
  readonly times?: number;
}

export interface RecordedCrash extends Crash {
  /** Hash of everything that survives the crash. */
  readonly world: string;
}

/**
 * Returns a function that names points. A name has nothing in it that differs between runs or that
 * a shell would need quoted.
 */
export function createPointNamer(): (report: OperationReport) => string {
  const counts = new Map<string, number>();
  return ({ when, verb, args }) => {
    const subject =
      verb === 'rename' || verb === 'link'
        ? args.slice(1)
        : args.filter((word) => !/^-|^k8s.io$/.test(word));
    const name = [when, verb, ...subject]
      .join(':')
      .replaceAll(dirname(paths.journal), 'state')
      .replace(':test-', ':')
      .replace(/(agent\.lock(?:\.stale)?)\.\d+/, '$1.PID')
      .replace(/(-csr|image-mount)-\w+/, '$1');
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${name}:${counts.get(name)}`;
  };
}

const hashOf = (value: unknown): string =>
  createHash('sha1').update(JSON.stringify(value)).digest('hex');

/** Collects the crashes that are possible in an uninterrupted run. */
export class Recorder {
  readonly crashes: RecordedCrash[] = [];
  /** Counts API writes and the steps of the OS update command. */
  #events = 0;
  #worlds: { readonly kill: string; readonly powerCut: string } | undefined;

  add(
    point: string,
    report: OperationReport,
    { disk, host }: Machine,
    hasSupervisor: boolean,
  ): void {
    // Whether a run lasts until the next heartbeat differs from run to run. The Lease's creation
    // stands for its renewals.
    if (report.verb === 'PATCH' && point.includes('/leases/')) return;
    const isChange = report.when === 'after' && report.changesNothing !== true;
    if (isChange && /^(POST|PUT|PATCH|DELETE|spawn|exit|command)$/.test(report.verb)) {
      this.#events += 1;
    }
    if (isChange || this.#worlds === undefined) {
      const outside = [this.#events, host.jobs.length, [...host.mounts]];
      this.#worlds = {
        kill: hashOf([outside, [...disk.tree('visible')]]),
        powerCut: hashOf([outside, [...disk.tree('synced')]]),
      };
    }
    for (const ending of endings) {
      if (ending === 'kill-unit' && !hasSupervisor) continue;
      this.crashes.push({
        ending,
        point,
        world: ending.startsWith('kill') ? this.#worlds.kill : this.#worlds.powerCut,
      });
    }
  }
}

/**
 * A dead process leaves nothing but its effects, so crashes with the same ending and the same world
 * are the same case. The first of them is kept: it is the one at which the least has been synced.
 */
export function distinct(crashes: readonly RecordedCrash[]): readonly RecordedCrash[] {
  const first = new Map<string, RecordedCrash>();
  for (const crash of crashes) {
    if (!first.has(crash.ending + crash.world)) first.set(crash.ending + crash.world, crash);
  }
  return [...first.values()];
}
