// Loads the pools for a command, from the files of `-f` or else from the cluster, and prints notes
// about what could not be loaded.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { listed } from '@gardener-inplace/api/internal';
import type { Leader } from '@gardener-inplace/node-state';
import { withSharedReading } from '@gardener-inplace/rollout/internal';
import type { Call } from '../command-line/command.js';
import { readPoolObjects } from '../files/read-pool-objects.js';
import { writeLine } from '../output/sanitize.js';
import { counted } from '../output/summarize.js';
import { hasVolumeClaims, type LoadedPools, type NeededPods } from './cluster-objects.js';
import { membersOf } from './find-node.js';
import { obeysInPlacePools } from './in-place-facts.js';
import { buildPools } from './kinds/kinds.js';
import {
  describeMissingNodes,
  isClusterWithoutGardener,
  requireNodes,
  requireWholePools,
} from './missing-objects.js';
import { findStrandedNodes } from './stranded-nodes.js';

/** The Kubernetes client is loaded on demand, because commands that read files do not need it. */
const importClusterReader = () => import('../cluster/from-cluster.js');

/**
 * Loads the pools that are updated in place. If no machines are visible, the pools of a Shoot are
 * read from their nodes alone.
 *
 * @throws Problem, KubeError
 */
export async function loadPools(
  call: Call,
  neededPods: NeededPods,
  { withVolumes = false } = {},
): Promise<LoadedPools> {
  const loaded = await loadObjects(call, neededPods);
  reportGaps(call, loaded);
  if (withVolumes) noteMissingVolumes(call, loaded);
  if (call.flags.filename) noteSkippedNodes(call, loaded);
  return loaded;
}

/**
 * Loads only the pools that can be planned, which leaves out those whose machines are not visible.
 *
 * @throws Problem, KubeError
 */
export async function loadPlannablePools(call: Call): Promise<LoadedPools> {
  const { filename } = call.flags;
  const loaded = filename
    ? await loadFromFiles(call, filename)
    : await (await importClusterReader()).readPoolsFromCluster(call);

  const plannable = { ...loaded, pools: loaded.pools.filter((pool) => 'plan' in pool) };
  reportGaps(call, plannable);

  const skippedNames = loaded.pools.filter((pool) => !('plan' in pool)).map(({ name }) => name);
  const skipsOnlySome = skippedNames.length > 0 && plannable.pools.length > 0;
  if (skipsOnlySome && call.positionals.length === 0) {
    writeLine(
      call.stderr,
      `note: skipping ${listed(skippedNames)}, whose machines are not visible`,
    );
  }
  return plannable;
}

/** Works like {@link loadPools} without its notes, for a command that also works without pools. */
export async function loadObjects(call: Call, neededPods: NeededPods): Promise<LoadedPools> {
  const { filename } = call.flags;
  if (filename) return loadFromFiles(call, filename);

  const { readVisiblePoolsFromCluster } = await importClusterReader();
  return readVisiblePoolsFromCluster(call, neededPods);
}

async function loadFromFiles(call: Call, paths: readonly string[]): Promise<LoadedPools> {
  return buildPools(withSharedReading(await readPoolObjects(call, paths)));
}

/**
 * Loads the nodes without their pools, so it also works for a cluster that has no machines. The
 * pods of a cluster are listed only with `withPods`.
 *
 * @throws Problem `NO_OBJECT` if there is no node.
 */
export async function loadNodes(
  call: Call,
  { withPods = false } = {},
): Promise<{ readonly nodes: readonly Node[]; readonly pods: readonly Pod[] }> {
  const { filename } = call.flags;
  const objects = filename
    ? await readPoolObjects(call, filename)
    : await (await importClusterReader()).readNodesFromCluster(call, { withPods });
  requireNodes(call, objects);
  return { nodes: objects.nodes, pods: objects.pods ?? [] };
}

/**
 * Finds out which controller works on the pools of the namespace. Returns undefined if that is
 * unknown, as it is for files.
 */
export async function loadLeader(call: Call): Promise<Leader | undefined> {
  if (call.flags.filename !== undefined) return undefined;

  const { readLeadersFromCluster } = await importClusterReader();
  const { leader } = await readLeadersFromCluster(call);
  return leader;
}

/** Warns of unreadable objects. Files that lack a whole kind fail, and single nodes get a note. */
function reportGaps(call: Call, { objects, unreadable }: LoadedPools): void {
  for (const line of unreadable) writeLine(call.stderr, `warning: ${line}`);
  if (call.flags.filename === undefined) return;

  requireWholePools(call, objects);
  const missingNodes = describeMissingNodes(objects);
  if (missingNodes !== undefined) writeLine(call.stderr, `note: ${missingNodes}`);
}

/** If the files have only the nodes of a Shoot, prints how many of them belong to no pool. */
function noteSkippedNodes({ stderr }: Call, loaded: LoadedPools): void {
  const { objects } = loaded;
  if (objects.deployments.length > 0 || isClusterWithoutGardener(objects)) return;

  const skippedCount = objects.nodes.length - membersOf(loaded).length;
  if (skippedCount > 0) {
    writeLine(
      stderr,
      `note: skipping ${counted(skippedCount, 'node')} without a name or the label ${marks.pool}`,
    );
  }
}

export function noteMissingVolumes(
  { stderr }: Call,
  { objects: { pods = [], volumes = [] } }: LoadedPools,
): void {
  if (volumes.length === 0 && hasVolumeClaims(pods)) {
    writeLine(stderr, 'note: no PersistentVolumes are visible, so local volumes were not checked');
  }
}

/** Prints what the command could not see, and warns of failed nodes whose pool is gone. */
export function printVisibilityNotes(call: Call, loaded: LoadedPools): void {
  const hiddenPoolsNote = describeHiddenPools(call, loaded);
  if (hiddenPoolsNote !== undefined) writeLine(call.stderr, `note: ${hiddenPoolsNote}`);

  const poolNotes = new Set(loaded.pools.flatMap((pool) => pool.unknowns(call)));
  for (const note of poolNotes) writeLine(call.stderr, `note: ${note}`);

  // A pool that is missing from files need not have been deleted.
  if (call.flags.filename) return;
  for (const { where, detail, help } of findStrandedNodes(call, loaded.objects)) {
    writeLine(call.stderr, `warning: ${where}: ${detail}; ${help}`);
  }
}

/** Returns a note if nodes obey InPlacePools that are not among the objects. */
export function describeHiddenPools(
  { flags }: Call,
  { pools, objects }: LoadedPools,
): string | undefined {
  const areMissingFromFiles = flags.filename !== undefined && !objects.inPlacePools?.length;
  const areHidden = objects.areInPlacePoolsHidden === true || areMissingFromFiles;
  if (!areHidden || pools.length === 0) return undefined;
  if (!objects.nodes.some(obeysInPlacePools)) return undefined;
  return 'no InPlacePools are visible, so their nodes are not shown';
}
