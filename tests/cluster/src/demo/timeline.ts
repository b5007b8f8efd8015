import { mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { decodeNode, type Phase } from '@gardener-inplace/node-state';
import type { Timeline, TimelinePhase } from '@gardener-inplace/rollout';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { ClusterProblem } from '../problem.js';

interface Change {
  readonly phase: Phase;
  readonly from: string;
}

/**
 * Records from now on when each node changes its phase. `limit` is how many nodes of the pool may
 * be unavailable.
 */
export function recordPhases(cluster: TestCluster): {
  timeline(pool: string, limit?: number): Timeline;
} {
  const historyByNode = new Map<
    string,
    { readonly labels: Readonly<Record<string, string>>; readonly changes: readonly Change[] }
  >();
  cluster.onWrite(({ resource, after, at: from }) => {
    if (resource.kind !== resources.nodes.kind || after === undefined) return;
    const { name = '', labels = {} } = (after as Node).metadata ?? {};
    const { phase } = decodeNode(after as Node);
    const changes = historyByNode.get(name)?.changes ?? [];
    historyByNode.set(name, {
      labels,
      changes: changes.at(-1)?.phase === phase ? changes : [...changes, { phase, from }],
    });
  });
  return {
    timeline(pool, limit) {
      const nodes = [...historyByNode]
        .filter(([, { labels }]) => labels[marks.pool] === pool)
        .map(([name, { labels, changes }]) => ({
          name,
          zone: labels[marks.zone] ?? '',
          phases: phasesOf(changes),
        }));
      return { pool, limit, nodes, bands: [] };
    },
  };
}

const phasesOf = (changes: readonly Change[]): readonly TimelinePhase[] =>
  changes.flatMap(({ phase, from }, index) =>
    phase === 'Idle' || phase === 'Candidate' || phase === 'Selected'
      ? []
      : [{ phase, from, to: changes[index + 1]?.from ?? from }],
  );

/**
 * The user's cache folder, so that each run replaces the last page. A user without a writable home
 * gets a temporary folder.
 */
function defaultFolder(env: NodeJS.ProcessEnv): Promise<string> {
  const folder = join(env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'gardener-inplace');
  return mkdir(folder, { recursive: true }).then(
    () => folder,
    () => mkdtemp(join(tmpdir(), 'inplace-timeline-')),
  );
}

/** Writes the page and returns its path. */
export async function writeTimeline(
  page: string,
  file: string | undefined,
  env = process.env,
): Promise<string> {
  const path = resolve(file ?? join(await defaultFolder(env), 'timeline.html'));
  await writeFile(path, page).catch((error: Error) => {
    throw new ClusterProblem('TIMELINE_NOT_WRITTEN', {
      where: path,
      detail: error.message,
      help: 'pass a writable file to --timeline',
    });
  });
  return path;
}
