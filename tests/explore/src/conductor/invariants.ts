// What a conductor promises:
// - limit, consent, window: every selection respects the limit, holds and the window. Windows and
//   cordons on other nodes count when a node is chosen, not when the patch arrives.
// - cordon: it lifts only its own cordon, and never during an update.
// - lost: a node that is deleted during its update, or after it was recorded as unhealthy, keeps
//   its slot.
// - excused: a node that is deleted after it was recorded as healthy keeps none.
// - canary: no other node is chosen before the canary has been healthy for a whole soak, or while
//   it is unhealthy.
// - unwritable: a plan writes nothing to such a node. Without canaries, the others take the free
//   slots.
// - done: never with a node that is left to update, lost, unhealthy, not soaked or still in need of
//   a write.
// - progress: once writes succeed, it can reach `done` from every state and leave no annotation
//   behind, even if no deleted node registers again.
import type { Decided } from './decide.js';
import {
  changed,
  type ConductorConfiguration,
  hasPeriods,
  type Health,
  type ModelNode,
  nodeName,
  type Request,
  type World,
} from './world.js';

/** The checker's own reading of the Lease: it shares no code with the subject. */
interface StoredRecord {
  readonly isEnded: boolean;
  readonly canaries?: readonly string[];
  readonly soakingSince?: string;
  readonly soakedAt?: string;
  readonly failedWorkloads?: readonly {
    readonly name: string;
    readonly stands?: boolean;
    readonly wellSince?: string;
  }[];
  readonly tracked?: readonly {
    readonly name: string;
    readonly state: string;
    readonly since?: string;
    readonly hasFailed?: boolean;
  }[];
}

export function recordIn(lease: World['lease']): StoredRecord {
  const text = lease?.['inplace.gardener.cloud/conductor-record'] ?? '{}';
  const { endedAt, progress = '{}' } = JSON.parse(text) as { endedAt?: string; progress?: string };
  return { ...(JSON.parse(progress) as object), isEnded: endedAt !== undefined };
}

const isInUpdate = ({
  stage,
  isSelected = false,
  isCordonedByConductor = false,
}: ModelNode): boolean =>
  isSelected ||
  isCordonedByConductor ||
  stage === 'draining' ||
  stage === 'failed' ||
  stage === 'returning';

/** Nothing is left to do on the node, and nothing that a conductor wrote is left on it. */
export const isClean = (node: ModelNode): boolean =>
  !isInUpdate(node) && node.stage !== 'candidate' && node.annotations === undefined;

/** Of a node that this rollout has updated. Only a canary's pods crash. */
export const healthOf = ({ stage, role, isDown, isCrashing }: ModelNode): Health | null => {
  if (stage !== 'done' || role === undefined) return null;
  return isDown || isCrashing ? 'unhealthy' : 'healthy';
};

function describeCanaryProblem(canary: ModelNode): string | undefined {
  if (healthOf(canary) === 'unhealthy') return 'is unhealthy';
  if (!canary.hasSoaked) return 'has not soaked';
  return undefined;
}

/**
 * What a deletion means. A node that becomes unhealthy and disappears between two reads cannot be
 * told from a healthy one.
 */
export function lossOf(
  node: ModelNode,
  { disturbances }: ConductorConfiguration,
): ModelNode['loss'] {
  if (isInUpdate(node) || node.seen === 'unhealthy' || node.loss === 'lost') return 'lost';
  if (node.role === 'canary' && disturbances.includes('gap')) {
    return node.hasSoaked ? undefined : 'lost after a gap';
  }
  return node.seen === 'healthy' ? 'excused' : undefined;
}

/**
 * A node is the canary if the rollout has touched no other that still exists. Otherwise the checker
 * cannot know which one is.
 */
export const roleOf = (
  { nodes }: World,
  name: string,
  { soak }: ConductorConfiguration,
): ModelNode['role'] =>
  soak &&
  nodes.every((node, at) => nodeName(at) === name || (node.role === undefined && !isInUpdate(node)))
    ? 'canary'
    : 'follower';

/** What the checker remembers once a record has been stored. */
export function noteRecord(world: World, { saw }: Request): World {
  if (saw === undefined) return world;
  const { isEnded } = recordIn(world.lease);
  const note = (node: ModelNode, index: number): Partial<ModelNode> =>
    isEnded
      ? { role: undefined, seen: undefined, loss: undefined, hasSoaked: false }
      : { seen: (saw[index] === healthOf(node) && saw[index]) || undefined };
  return { ...world, nodes: world.nodes.map((node, index) => changed(node, note(node, index))) };
}

/** A selection with annotations hands over a node that was chosen earlier. */
const chosenBy = ({ requests }: Decided): readonly string[] =>
  requests
    .filter(({ selects, cordons, annotations }) => cordons ?? (selects && !annotations))
    .map(({ object }) => object);

/**
 * A window that closes, or a cordon on another node, cannot stop a request that is on its way. They
 * count when it is decided.
 */
export function judgeDecision(
  world: World,
  decided: Decided,
  { maxUnavailable }: ConductorConfiguration,
): string | undefined {
  const selected = chosenBy(decided).length;
  if (selected === 0) return undefined;
  if (world.window === 'closed') return 'window: a node is chosen while the window is closed';
  const unavailable = world.nodes.filter(isUnavailable).length;
  return unavailable + selected > maxUnavailable
    ? `limit: ${selected} chosen with ${unavailable} already away`
    : undefined;
}

const isUnavailable = (node: ModelNode): boolean =>
  isInUpdate(node) || node.isCordoned === true || node.isDown === true;

/** Judges a decision against what was true at its live read. */
export function judgeEvidence(
  world: World,
  decided: Decided,
  isAfterGap: boolean,
  { maxUnavailable }: ConductorConfiguration,
): string | undefined {
  const nodes = world.nodes.map((node, index) => ({ ...node, name: nodeName(index) }));
  const chosen = chosenBy(decided);
  const isMissed = (name: string): boolean =>
    isAfterGap &&
    nodes.some(({ stage }) => stage === 'candidate') &&
    recordIn(world.lease).canaries?.includes(name) === true;
  const lost = nodes.filter(
    ({ name, loss }) =>
      (loss === 'lost' || (loss === 'lost after a gap' && isMissed(name))) &&
      !chosen.includes(name),
  );
  const taken =
    nodes.filter((node) => isUnavailable(node) || lost.includes(node)).length + chosen.length;
  const isNewStart = nodes.some(({ name, loss }) => chosen.includes(name) && loss !== 'lost');
  if (lost.length > 0 && isNewStart && taken > maxUnavailable) {
    return `lost: ${chosen.join(', ')} takes the slot of ${lost[0]!.name}`;
  }
  const deletedWhileHealthy = nodes.find(
    ({ name, loss }) => loss === 'excused' && decided.away.includes(name),
  );
  if (deletedWhileHealthy !== undefined) {
    return `excused: ${deletedWhileHealthy.name} was healthy when it was deleted, but keeps a slot`;
  }

  const canary = nodes.find(({ role, name }) => role === 'canary' && !chosen.includes(name));
  const canaryProblem = canary && describeCanaryProblem(canary);
  if (canaryProblem !== undefined && chosen.length > 0) {
    return `canary: ${chosen.join(', ')} is chosen although the canary ${canaryProblem}`;
  }
  if (!decided.isDone) return undefined;
  const open = nodes.find((node) => isInUpdate(node) || node.stage === 'candidate');
  if (open !== undefined) return `done: ${open.name} is not updated`;
  if (lost.length > 0) return `done: ${lost[0]!.name} is lost, and has not been set aside`;
  const down = nodes.find((node) => node.role === 'follower' && healthOf(node) === 'unhealthy');
  if (down !== undefined) return `done: ${down.name} is updated, but not ready`;
  return canaryProblem && `done: the canary ${canaryProblem}`;
}

/**
 * Nothing is written to a node that is named as unwritable. The others go on without it, but the
 * rollout does not end without it.
 */
export function judgeUnwritable(
  world: World,
  decided: Decided,
  unwritable: readonly string[],
  configuration: ConductorConfiguration,
): string | undefined {
  if (unwritable.length === 0) return undefined;
  const written = decided.requests.find(({ object }) => unwritable.includes(object));
  if (written !== undefined) return `unwritable: ${written.object} is written to`;
  const nodes = world.nodes.map((node, index) => ({ ...node, name: nodeName(index) }));
  const open = nodes.filter((node) => unwritable.includes(node.name) && !isClean(node));
  if (decided.isDone && open.length > 0) {
    return `done: ${open[0]!.name} is unwritable, and still needs a write`;
  }

  const { canary, maxUnavailable } = configuration;
  const mayHaveToWait = canary > 0 || hasPeriods(configuration) || world.window === 'closed';
  if (mayHaveToWait || chosenBy(decided).length > 0) return undefined;
  // Any of the named nodes may have a slot.
  const busy = nodes.filter((node) => isUnavailable(node) || open.includes(node));
  const free = nodes.find(
    (node) => node.stage === 'candidate' && !node.isHeld && !busy.includes(node),
  );
  return free && busy.length < maxUnavailable
    ? `unwritable: ${free.name} waits although a slot is free`
    : undefined;
}

export function judgeSelection(
  { nodes }: World,
  index: number,
  { maxUnavailable, canary }: ConductorConfiguration,
): string | undefined {
  const updating = nodes.filter(isInUpdate).length;
  if (nodes[index]?.isHeld) return 'consent: a held node is selected';
  if (nodes[index]?.stage !== 'candidate') {
    return 'consent: a node is selected that is not waiting for an update';
  }
  if (updating > maxUnavailable) return `limit: ${updating} nodes are being updated`;
  const proven = nodes.filter(
    ({ stage, successes }) => successes > (stage === 'returning' ? 1 : 0),
  ).length;
  return proven < canary && updating + proven > canary
    ? 'canary: another node starts before the canaries are back'
    : undefined;
}
