import { mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { marks, type Node } from '@gardener-inplace/api';
import { renderTimeline } from '@gardener-inplace/cli';
import { decodeNode, type Phase, type Timeline, type TimelinePhase } from '@gardener-inplace/state-machine';
import { QuickstartProblem } from '@gardener-inplace-tools/cluster';

/** Remembers when each node changed its phase. */
export interface PhaseLog {
  see(node: Node, time: string): void;
  timeline(pool: string, limit: number | undefined): Timeline;
}

interface Change {
  readonly phase: Phase;
  readonly from: string;
}

export function createPhaseLog(): PhaseLog {
  const seen = new Map<string, { readonly labels: Readonly<Record<string, string>>; readonly changes: readonly Change[] }>();
  return {
    see(node, from) {
      const { name = '', labels = {} } = node.metadata ?? {};
      const { phase } = decodeNode(node);
      const changes = seen.get(name)?.changes ?? [];
      seen.set(name, { labels, changes: changes.at(-1)?.phase === phase ? changes : [...changes, { phase, from }] });
    },
    timeline(pool, limit) {
      const nodes = [...seen]
        .filter(([, { labels }]) => labels[marks.pool] === pool)
        .map(([name, { labels, changes }]) => ({ name, zone: labels[marks.zone] ?? '', phases: phasesOf(changes) }));
      return { pool, limit, nodes, bands: [] };
    },
  };
}

const phasesOf = (changes: readonly Change[]): readonly TimelinePhase[] =>
  changes.flatMap(({ phase, from }, index) =>
    phase === 'Idle' || phase === 'Candidate' || phase === 'Selected' ? [] : [{ phase, from, to: changes[index + 1]?.from ?? from }],
  );

/** The user's cache folder, so that each run replaces the last page. A user without a writable home gets a temporary folder. */
function defaultFolder(env: NodeJS.ProcessEnv): Promise<string> {
  const folder = join(env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'gardener-inplace');
  return mkdir(folder, { recursive: true }).then(
    () => folder,
    () => mkdtemp(join(tmpdir(), 'inplace-timeline-')),
  );
}

/** Writes the page and returns its path. */
export async function writeTimeline(timelines: readonly Timeline[], file: string | undefined, env = process.env): Promise<string> {
  const path = resolve(file ?? join(await defaultFolder(env), 'timeline.html'));
  await writeFile(path, renderTimeline('The rollout of the demo Shoot', timelines)).catch((error: Error) => {
    throw new QuickstartProblem('TIMELINE_NOT_WRITTEN', { where: path, detail: error.message, help: 'pass a writable file to --timeline' });
  });
  return path;
}
