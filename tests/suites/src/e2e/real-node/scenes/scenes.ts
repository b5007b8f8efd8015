import type { ClusterPlan } from '../apart.js';
import type { Scene } from '../stage.js';
import { containerd, hung, idle } from './periodic-tasks.js';
import { brokenKubelet, crashLoop } from './failures.js';
import { executable, takeover } from './installation.js';
import { cutDownload, kill } from './interruptions.js';
import {
  failingUnit,
  fullDisk,
  missingImage,
  missingRight,
  readOnlyDisk,
  refusedWatch,
  slowUnit,
  tornJournal,
} from './problems.js';
import { cutRotation, rotation } from './rotation.js';
import { staging } from './staging.js';
import { stockFiles } from './stock-files.js';
import { busyMount, endedCommand, reservedCpus, resetEtc, update } from './updates.js';

/**
 * The clusters run side by side and should take about equally long. Each can move to the new
 * kubelet once (`update`, `kill`, `cut-download`, `staging`) and rotate its credentials once.
 */
const clusters: readonly {
  readonly name: string;
  readonly nodes: number;
  readonly scenes: Readonly<Record<string, Scene>>;
}[] = [
  { name: 'pair', nodes: 2, scenes: { update, rotation, 'crash-loop': crashLoop } },
  {
    name: 'power',
    nodes: 1,
    scenes: {
      'stock-files': stockFiles,
      'broken-kubelet': brokenKubelet,
      'cut-download': cutDownload,
      'cut-rotation': cutRotation,
    },
  },
  {
    name: 'reboots',
    nodes: 1,
    scenes: {
      kill,
      'ended-command': endedCommand,
      'reset-etc': resetEtc,
      'busy-mount': busyMount,
      'reserved-cpus': reservedCpus,
      'hung-containerd': hung('containerd'),
    },
  },
  {
    name: 'health',
    nodes: 1,
    scenes: {
      idle,
      containerd,
      'failing-unit': failingUnit,
      'slow-unit': slowUnit,
      'missing-image': missingImage,
      'full-disk': fullDisk,
      'read-only-disk': readOnlyDisk,
      'torn-journal': tornJournal,
      'missing-right': missingRight,
      'refused-watch': refusedWatch,
      staging,
      'hung-kubelet': hung('kubelet'),
      executable,
      takeover,
    },
  },
];

export const scenes: ReadonlyMap<string, Scene> = new Map(
  clusters.flatMap((cluster) => Object.entries(cluster.scenes)),
);

/** The clusters that play the named scenes, or all scenes if none is named. */
export const plansFor = (names: readonly string[]): readonly ClusterPlan[] =>
  clusters
    .map((cluster) => ({
      ...cluster,
      scenes: Object.keys(cluster.scenes).filter(
        (name) => names.length === 0 || names.includes(name),
      ),
    }))
    .filter((plan) => plan.scenes.length > 0);
