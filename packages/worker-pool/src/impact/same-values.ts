// A pool's hash is made of what the Shoot says, but gardener-node-agent compares what gardenlet
// renders. If only the hash changes, the agent applies the config at once and ignores the order
// that follows the drain. The interop scene `same-values` shows that.
import { compareQuantities, effectiveKubelet } from '@gardener-inplace/api';
import { normalizeVersion } from '@gardener-inplace/api/internal';
import { osMatchResult } from '../diff/os-version.js';
import { kubeletItems } from '../hash/kubelet-items.js';
import { isAbsent, sameContent, shown, valueAt } from '../values.js';
import { hashedSettings } from './at-once-changes.js';
import type { PlacedPool } from './hash-triggers.js';
import { type ImpactNote, note } from './note.js';
import type { Trigger } from './trigger.js';

const written = (section: object | undefined): object =>
  Object.fromEntries(
    Object.entries(section ?? {}).filter(([, value]) => !isAbsent(value) && value !== ''),
  );

/** The hashed kubelet settings as a node gets them. Gardener: `setConfigDefaults`. */
function valuesOnNode({ shoot, pool }: PlacedPool, thresholdOfMachine: string) {
  const { kubeReserved, evictionHard, cpuManagerPolicy } = effectiveKubelet(shoot, pool) ?? {};
  return kubeletItems({
    kubeReserved: { cpu: '80m', memory: '1Gi', pid: '20k', ...written(kubeReserved) },
    evictionHard: {
      // gardenlet loses the machine's threshold unless the section exists.
      memoryAvailable: evictionHard ? thresholdOfMachine : '100Mi',
      imageFSAvailable: '5%',
      imageFSInodesFree: '5%',
      nodeFSAvailable: '5%',
      nodeFSInodesFree: '5%',
      ...written(evictionHard),
    },
    cpuManagerPolicy: cpuManagerPolicy ?? 'none',
  });
}

/**
 * Both candidates if the machine's memory is unknown. Gardener:
 * `setDefaultEvictionMemoryAvailable`.
 */
function memoryThresholds({ pool }: PlacedPool, cloudProfile: unknown): readonly string[] {
  const types = valueAt(cloudProfile, 'spec', 'machineTypes');
  const machineType: unknown =
    Array.isArray(types) && types.find((type) => valueAt(type, 'name') === pool.machine?.type);
  const order = compareQuantities(shown(valueAt(machineType, 'memory')), '8Gi');
  if (!order.ok) return ['1Gi', '5%'];
  return [order.value > 0 ? '1Gi' : '5%'];
}

/** The agent ignores the suffix of an OS version, such as `-inplace`. */
function mayKeepValue({ item, before = '', after = '' }: Trigger): boolean {
  if (item !== 'machineImageVersion') return hashedSettings.includes(item);
  const match = osMatchResult(normalizeVersion(before), after, { exact: true });
  return match.ok && match.value;
}

/**
 * Whether the nodes keep their values despite these triggers. `maybe` if that depends on the memory
 * of a machine type that is not known. @internal
 */
export function keepsValuesOnNodes(
  before: PlacedPool,
  after: PlacedPool,
  triggers: readonly Trigger[],
  cloudProfile: unknown,
): 'yes' | 'maybe' | 'no' {
  if (triggers.length === 0 || !triggers.every(mayKeepValue)) return 'no';
  const areSame = memoryThresholds(after, cloudProfile).map((each) =>
    sameContent(valuesOnNode(before, each), valuesOnNode(after, each)),
  );
  if (!areSame.includes(true)) return 'no';
  return areSame.includes(false) ? 'maybe' : 'yes';
}

const detail =
  "the pool's hash changes, but the values on the nodes do not. gardener-node-agent never reports such an update, so it times out " +
  'after the drain and the pool stays locked. Write out the old value, even if it was inherited, or combine the change with a real update';

/**
 * A note for each trigger of an in-place update, if none of them changes a value on the
 * nodes. @internal
 */
export function sameValueNotes(
  before: PlacedPool,
  after: PlacedPool,
  triggers: readonly Trigger[],
  cloudProfile: unknown,
): readonly ImpactNote[] {
  const keepsValues = keepsValuesOnNodes(before, after, triggers, cloudProfile);
  if (keepsValues === 'no') return [];
  const condition =
    keepsValues === 'maybe' ? 'if memoryAvailable is the default of this machine type, ' : '';
  return triggers.map(({ path }) => note('neverFinishes', path, condition + detail));
}
