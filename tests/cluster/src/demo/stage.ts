import { isRecord, parseJson } from '@gardener-inplace/api/internal';
import type { Observer } from '@gardener-inplace/simulation';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { createViews, type Views } from '../landscape/views.js';
import type { Manifests } from '../manifests/contents.js';
import { badImage } from '../manifests/versions.js';
import type { Undo } from '../undo.js';
import type { Screen } from './screen.js';
import { createWaits, type Waits } from './wait.js';

/** What each step of the quickstart works with. */
export interface Stage {
  readonly cluster: TestCluster;
  readonly observer: Observer;
  readonly manifests: Manifests;
  readonly screen: Screen;
  /** The running programs, and a client of the cluster. */
  readonly landscape: Landscape;
  readonly views: Views;
  readonly wait: Waits;
}

type StageOptions = Omit<Stage, 'landscape' | 'views' | 'wait'> & {
  readonly keep: boolean;
  readonly undo: Undo;
};

/** Starts a landscape on the in-memory cluster. */
export async function startStage({
  cluster,
  observer,
  manifests,
  screen,
  keep,
  undo,
}: StageOptions): Promise<Stage> {
  const ground = { server: cluster.url, kubeconfig: () => cluster.kubeconfig() };
  // CI names a folder, and keeps it if the run fails.
  const logs = process.env['GARDENER_INPLACE_LOGS'] || undefined;
  const onLogLine = showErrors(screen);
  const landscape = await startLandscape({
    ground,
    manifests,
    keep,
    logs,
    onLogLine,
    imageWithoutGPUs: badImage,
    undo,
  });
  if (keep) screen.line(`files and logs are in ${landscape.directory}`);
  const views = createViews((resource) => cluster.store.list(resource));
  return {
    cluster,
    observer,
    manifests,
    screen,
    landscape,
    views,
    wait: createWaits(cluster, manifests, views, screen, landscape),
  };
}

/**
 * A machine that cannot join has no Node to fail, and its agent retries for ever. So each logged
 * error is shown, once.
 */
function showErrors(screen: Screen): (log: string, line: string) => void {
  const shown = new Set<string>();
  return (log, line) => {
    const entry = parseJson(line);
    if (!isRecord(entry) || entry['level'] !== 'error') return;
    const error = [entry['msg'], entry['detail']]
      .filter((part) => typeof part === 'string')
      .join(': ');
    if (!shown.has(error)) screen.line(`error in ${log}: ${error}`);
    shown.add(error);
  };
}
