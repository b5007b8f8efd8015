import { inspect } from 'node:util';
import { createUndo } from '@gardener-inplace-tools/cluster';
import { ControlPlaneProblem, withOwnLogs } from '@gardener-inplace-tools/cluster/control-plane';
import { Unavailable } from '../../checks/check.js';
import type { Originals } from '../programs/originals.js';
import type { Scene } from './scenes.js';
import { playOnStage } from './stage.js';

export interface PlayOptions {
  readonly originals: Originals;
  /** Leaves logs and the machines' files. */
  readonly keep: boolean;
  /** Scenes that are played side by side. */
  readonly atOnce: number;
  readonly print: (line: string) => void;
}

/** How many checks held, and how many didn't. */
export interface Totals {
  readonly passed: number;
  readonly failed: number;
  /** Scenes that cannot run on this machine. */
  readonly skipped: number;
}

export interface Play {
  readonly ended: Promise<Totals>;
  /** Ends everything that the scenes started, and begins no other. */
  stop(): Promise<void>;
}

/** Plays scenes, each on a landscape of its own. Side by side, each is printed as a whole once it is over. */
export function playScenes(scenes: readonly Scene[], { originals, keep, atOnce, print }: PlayOptions): Play {
  const waiting = [...scenes];
  const running = new Set<ReturnType<typeof createUndo>>();
  const totals = { passed: 0, failed: 0, skipped: 0 };

  /** Resolves with whether no check failed. */
  const play = async (scene: Scene, report: (line: string) => void): Promise<boolean> => {
    const begun = performance.now();
    let hasPassed = true;
    const tell = (title: string, problems: readonly string[], figures = ''): void => {
      const isFine = problems.length === 0;
      hasPassed &&= isFine;
      totals[isFine ? 'passed' : 'failed'] += 1;
      const at = `${Math.round((performance.now() - begun) / 1_000)} s`.padStart(6);
      report(`${isFine ? 'ok  ' : 'FAIL'} ${at} ${title}${figures === '' ? '' : ` (${figures.trim()})`}`);
      for (const problem of problems.slice(0, 20)) report(`     ${problem}`);
    };
    report(`-- ${scene.name}: ${scene.title}`);
    const undo = createUndo();
    running.add(undo);
    try {
      const context = { originals, undo, keep, report };
      const checks = 'run' in scene ? scene.run(context) : playOnStage(scene, context);
      for await (const { title, problems, figures } of checks) tell(title, problems, figures);
    } catch (error) {
      if (error instanceof Unavailable) {
        totals.skipped += 1;
        report(`skipped: ${error.message}`);
      } else tell(`${scene.name} did not end`, [error instanceof ControlPlaneProblem ? error.message : inspect(error)]);
    } finally {
      await undo.run().catch((error: unknown) => tell(`${scene.name} left something behind`, [inspect(error)]));
      running.delete(undo);
    }
    return hasPassed;
  };

  const player = async (): Promise<void> => {
    for (let scene = waiting.shift(); scene !== undefined; scene = waiting.shift()) {
      const lines: string[] = [];
      await withOwnLogs(scene.name, () => play(scene, atOnce === 1 ? print : (line) => void lines.push(line)));
      if (lines.length > 0) print(lines.join('\n'));
    }
  };

  return {
    ended: Promise.all(Array.from({ length: atOnce }, player)).then(() => totals),
    stop: async () => {
      waiting.length = 0;
      await Promise.allSettled([...running].map((undo) => undo.run()));
    },
  };
}
