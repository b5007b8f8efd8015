// A self-hosted Shoot on unmanaged machines has no machine-controller-manager. gardenlet drains a
// node when gardener-node-agent asks for that, and the agent asks only on a control plane node. On
// other nodes it waits for a drain that nothing starts. Gardener:
// pkg/nodeagent/controller/operatingsystemconfig and pkg/gardenlet/controller/shoot/inplaceupdate.
import { marks } from '@gardener-inplace/api';
import { isAbsent } from '../values.js';
import { hashedSettings } from './at-once-changes.js';
import type { PlacedPool } from './hash-triggers.js';
import { type ImpactNote, note } from './note.js';
import { keepsValuesOnNodes } from './same-values.js';
import type { Trigger } from './trigger.js';

/** What the triggers of a pool do to unmanaged machines. */
interface UnmanagedUpdate {
  /** Whether gardenlet drains the nodes, so that the agent can update them. */
  readonly isRolledOut: boolean;
  /** The triggers in which the agent sees no reason for an update. */
  readonly ignored: readonly Trigger[];
  readonly notes: readonly ImpactNote[];
}

const details = {
  neverDrained:
    'Gardener drains only the control plane of a self-hosted Shoot on unmanaged machines. These nodes wait for a drain, and get no ' +
    `other change meanwhile. To have gardenlet drain a node, annotate it with ${marks.gardenletNeedsDrain}=true`,
  ownImage:
    'the node is drained unless it already runs this version. It is not known whether the extension for its operating system can update it',
  noImageVersion: 'without a version, Gardener leaves the operating system as it is',
  sameValues:
    'the values on the nodes do not change, so no node is drained. It is not known whether the pool stays locked',
  maybeSameValues:
    'it is not known whether the values on the nodes change, because the default of memoryAvailable depends on the machine type',
};

/** @internal */
export function assessUnmanagedUpdate(
  before: PlacedPool,
  after: PlacedPool,
  triggers: readonly Trigger[],
  cloudProfile: unknown,
): UnmanagedUpdate {
  const ofKubelet = triggers.filter(({ item }) => hashedSettings.includes(item));
  const keepsValues = keepsValuesOnNodes(before, after, ofKubelet, cloudProfile);
  const sameValues = keepsValues === 'yes' ? ofKubelet : [];
  const maybeSameValues = keepsValues === 'maybe' ? ofKubelet : [];
  const droppedVersions = triggers.filter((each) => isImageVersion(each) && !each.after);

  const ignored = [...sameValues, ...droppedVersions];
  const updates = triggers.filter((each) => !ignored.includes(each));
  const isControlPlane = !isAbsent(after.pool.controlPlane);
  return {
    isRolledOut: isControlPlane && updates.length > 0,
    ignored,
    notes: [
      ...updates.flatMap(isControlPlane ? controlPlaneNotes : workerNotes),
      ...sameValues.map(({ path }) => note('unknown', path, details.sameValues)),
      ...maybeSameValues.map(({ path }) => note('unknown', path, details.maybeSameValues)),
      ...droppedVersions.map(({ path }) => note('other', path, details.noImageVersion)),
    ],
  };
}

/**
 * The agent compares this version with the one that its node runs. Gardener did not install that
 * one, so the old version in the Shoot says nothing about it.
 */
const isImageVersion = ({ item }: Trigger): boolean => item === 'machineImageVersion';

const controlPlaneNotes = (trigger: Trigger): readonly ImpactNote[] =>
  isImageVersion(trigger) ? [note('unknown', trigger.path, details.ownImage)] : [];

function workerNotes(trigger: Trigger): readonly ImpactNote[] {
  const condition = isImageVersion(trigger) ? 'if the nodes do not run this version yet: ' : '';
  return [note('neverFinishes', trigger.path, condition + details.neverDrained)];
}

/** @internal */
export const unmanagedRemovalNote = (path: string): ImpactNote =>
  note('other', path, 'Gardener neither drains nor deletes unmanaged machines');
