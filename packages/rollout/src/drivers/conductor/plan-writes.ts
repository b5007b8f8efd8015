// Collects the writes of a conductor's plan, and puts them in order. The order matters, because the
// caller stops at the first write that fails.
import { readableMetadata } from '@gardener-inplace/node-state/internal';
import type { Starts } from '../../core/outcome.js';
import { hasSoaked } from '../../core/proof/state.js';
import { planClosingWrites } from './closing.js';
import { cordonWrite } from './cordon.js';
import { type ConductorRollout, drainsFirst } from './driver.js';
import { isWaiting } from './observe.js';
import type { ConductorRecord } from './record.js';
import type { ConductorSnapshot, ConductorWrite, DrainingWrite } from './types.js';
import type { ConductorView } from './view.js';
import {
  endProtectionWrites,
  protectionWrites,
  recordWrite,
  selectionWrite,
  stagingWrites,
  straySelectionWrite,
} from './writes.js';

interface WritesInput {
  readonly snapshot: Pick<ConductorSnapshot, 'pool' | 'lease'>;
  /** The result of `planNextRecord`. */
  readonly record: ConductorRecord | undefined;
  /** The writes for the running drains. */
  readonly drainWrites: readonly DrainingWrite[];
}

interface PlannedWrites {
  readonly writes: readonly DrainingWrite[];
  /** The nodes whose patches are left out, because writes to them keep failing. */
  readonly unwrittenNodes: readonly string[];
}

/** Returns the writes of a plan, in the order in which they are sent. */
export function planWrites(
  view: ConductorView,
  rollout: ConductorRollout,
  input: WritesInput,
): PlannedWrites {
  const wanted = listWantedWrites(view, rollout, input);

  // Patches of nodes whose writes keep failing are left out. That is safe even for the removal of a
  // stray `selected` label: such a node still counts against the limit, so no other node has been
  // given its slot.
  const isLeftOut = (write: DrainingWrite): boolean =>
    view.unwritable.has(patchedNodeName(write) ?? '');
  return {
    writes: wanted.filter((write) => !isLeftOut(write)),
    unwrittenNodes: wanted.filter(isLeftOut).map(({ object }) => object.name),
  };
}

function listWantedWrites(
  view: ConductorView,
  rollout: ConductorRollout,
  input: WritesInput,
): readonly DrainingWrite[] {
  const starts = rollout.starts();
  const { open, close } = planClosingWrites(view, starts, rollout.now);

  // `close` taints a node against new pods, and `open` removes that taint. Nodes are opened before
  // the record is written, because a slot is free only once its node is open.
  const mainWrites = keepFirstPatchPerNode([
    ...open,
    ...view.nodes.filter(({ hasStraySelection }) => hasStraySelection).map(straySelectionWrite),
    ...planRecordWrites(view, input),
    ...planStartWrites(view, rollout),
    ...planAutoscalerWrites(view, listProtectedCanaries(starts, input.record)),
    ...input.drainWrites,
  ]);
  const staging = planStagingWrites(view, rollout, [...mainWrites, ...close]);

  // Closing comes last, because it may be denied.
  return [...mainWrites, ...staging, ...close];
}

/** Leaves out each further patch of a node, which would conflict with the first. */
function keepFirstPatchPerNode(writes: readonly DrainingWrite[]): readonly DrainingWrite[] {
  const patchedNodes = new Set<string>();
  return writes.filter((write) => {
    const name = patchedNodeName(write);
    if (name === undefined) return true;
    if (patchedNodes.has(name)) return false;

    patchedNodes.add(name);
    return true;
  });
}

const patchedNodeName = ({ verb, purpose, object }: DrainingWrite): string | undefined =>
  verb === 'patch' && purpose !== 'record' ? object.name : undefined;

/** Stores the record if it has changed. */
function planRecordWrites(
  { stored }: ConductorView,
  { snapshot, record }: WritesInput,
): readonly ConductorWrite[] {
  if (record === undefined || !stored.ok) return [];
  if (record === stored.value) return [];

  const leaseMetadata = snapshot.lease ? readableMetadata(snapshot.lease) : undefined;
  return [recordWrite(snapshot.pool, leaseMetadata, record)];
}

/** Cordons the nodes that start. A conductor that does not drain selects them at once. */
function planStartWrites(
  view: ConductorView,
  rollout: ConductorRollout,
): readonly ConductorWrite[] {
  const { start } = rollout.starts();
  const starting = view.nodes.filter(({ name }) => start.includes(name));

  if (!drainsFirst(rollout)) return starting.map(selectionWrite);
  return starting.map((observed) => cordonWrite(observed, view.owner, rollout.now));
}

/** Lists the canaries that the autoscaler must not remove until their soak and trial are over. */
function listProtectedCanaries(
  { progress, isTrialDue }: Starts,
  record: ConductorRecord | undefined,
): readonly string[] {
  if (progress === undefined) return [];

  // The stored duration counts, or conductors with different soaks would undo each other's writes.
  const isSoaking = !hasSoaked(progress, { soak: record?.canary?.soakMilliseconds ?? 0 });
  return isSoaking || isTrialDue === true ? progress.canaries : [];
}

/** Protects these canaries from the autoscaler, and ends the protection of all other nodes. */
function planAutoscalerWrites(
  view: ConductorView,
  canaries: readonly string[],
): readonly ConductorWrite[] {
  if (!view.stored.ok) return [];

  return view.nodes.flatMap((observed) => {
    // A write would change the `resourceVersion` of a waiting node, and make its selection fail.
    if (isWaiting(observed)) return [];
    if (canaries.includes(observed.name)) return protectionWrites(observed);
    return endProtectionWrites(observed);
  });
}

/** Returns the writes for staging, except to nodes that get another write from this plan. */
function planStagingWrites(
  view: ConductorView,
  rollout: ConductorRollout,
  otherWrites: readonly DrainingWrite[],
): readonly ConductorWrite[] {
  if (!view.stored.ok) return [];

  const { toStage = [] } = rollout.starts();
  const requests = { toStage, owner: view.owner, now: rollout.now };
  const hasOtherWrite = (name: string): boolean =>
    otherWrites.some(({ object }) => object.name === name);
  return view.nodes
    .flatMap((observed) => stagingWrites(observed, requests))
    .filter(({ object }) => !hasOtherWrite(object.name));
}
