// Predicts whether the pods of a drained node find room on other nodes. The result is only a
// forecast, so `checkDrain` reports it, but no plan depends on it.
//
// `moves.ts` turns each drain into a scenario, which `simulation.ts` runs against the model of
// kube-scheduler in `scheduler.ts`. For several nodes at once, see `spare-nodes.ts`.
import type { Pod } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { podName } from '../../objects/helpers.js';
import { budgetName } from '../budget-coverage.js';
import { areAllNodesKnown } from '../cluster.js';
import type { DrainFacts, DrainRisk } from '../risks.js';
import { buildClusterModel, type ClusterModel, type ClusterModelInput } from './cluster-model.js';
import { maximumSteps, maximumStepsPerDrain } from './effort.js';
import { describeRejections } from './filter.js';
import { buildScenarios, type DrainScenario, waitsForReplacements } from './moves.js';
import { type Caveats, listNotes } from './notes.js';
import {
  type BlockedPod,
  simulateOnce,
  simulateVariations,
  type SimulationResult,
  type UnschedulablePod,
} from './simulation.js';
import { spreadRejection } from './topology-spread.js';

interface RoomCheckInput extends ClusterModelInput {
  /** The pods that each drain evicts, by the name of its node. The node must be among `nodes`. */
  readonly drains: ReadonlyMap<string, readonly Pod[]>;
  /** Receives a sentence for each thing that the check did not consider or is unsure of. */
  readonly onNote: ((note: string) => void) | undefined;
}

/** The state of one check. `risks` and `caveats` grow with each simulated drain. */
interface RoomCheck {
  readonly cluster: ClusterModel;
  readonly facts: DrainFacts;
  readonly risks: DrainRisk[];
  readonly caveats: Caveats;
}

type DrainForecast =
  /** Nearly all simulations hang. The pods are those of the first one that hangs. */
  | { readonly kind: 'hangs'; readonly blockedPods: readonly BlockedPod[] }
  /** Some simulations hang, but too few to report a risk. */
  | { readonly kind: 'uncertain' }
  /** No simulation hangs. */
  | { readonly kind: 'ends'; readonly firstResult: SimulationResult }
  /** The simulations needed more steps than one drain may use. */
  | { readonly kind: 'abandoned' };

/** No further drain is simulated after this many risks, because more would only take memory. */
const maximumRisks = 5000;
/** A drain is reported as a risk if at least this share of its simulations hang. */
const minimumHangingShare = 0.75;

/**
 * Returns a `NO_ROOM` risk for each disruption budget that would make a drain wait forever, because
 * a replacement pod fits on no other node. Each drain is simulated as if it were the only one.
 */
export function findRoomRisks(input: RoomCheckInput, facts: DrainFacts): readonly DrainRisk[] {
  const { onNote } = input;
  if (!areAllNodesKnown(input.nodes)) {
    onNote?.('room for the pods was not checked, because no other node is known');
    return [];
  }

  const cluster = buildClusterModel(input);
  const scenarios = buildScenarios(cluster, input.drains, facts);
  const check = startCheck(cluster, facts);

  // Only a drain that has to wait for a replacement can hang for lack of room.
  for (const scenario of scenarios.filter(waitsForReplacements)) checkForHang(check, scenario);
  if (!onNote) return check.risks;

  // The other drains need no room in order to end, so they are simulated only for a note.
  const otherScenarios = scenarios.filter((scenario) => !waitsForReplacements(scenario));
  searchForPendingPod(check, otherScenarios);

  for (const note of listNotes(check.caveats, cluster, scenarios)) onNote(note);
  return check.risks;
}

function startCheck(cluster: ClusterModel, facts: DrainFacts): RoomCheck {
  const caveats: Caveats = {
    uncertainNodes: [],
    skippedNodes: [],
    abandonedNodes: [],
    pendingPod: undefined,
  };
  return { cluster, facts, risks: [], caveats };
}

/** Forecasts one drain, and adds the result to the risks or the caveats of the check. */
function checkForHang(check: RoomCheck, scenario: DrainScenario): void {
  const { cluster, facts, risks, caveats } = check;
  const nodeName = scenario.node.name;
  if (isOutOfSteps(cluster) || risks.length >= maximumRisks) {
    caveats.skippedNodes.push(nodeName);
    return;
  }

  const forecast = forecastDrain(check, scenario);
  switch (forecast.kind) {
    case 'hangs':
      risks.push(...describeRisks(nodeName, forecast.blockedPods, facts));
      break;
    case 'uncertain':
      caveats.uncertainNodes.push(nodeName);
      break;
    case 'ends':
      caveats.pendingPod ??= findPendingPod(forecast.firstResult, facts);
      break;
    case 'abandoned':
      caveats.abandonedNodes.push(nodeName);
      break;
  }
}

function forecastDrain({ cluster, facts }: RoomCheck, scenario: DrainScenario): DrainForecast {
  const stepLimit = cluster.effort.steps + maximumStepsPerDrain;
  const results = simulateVariations(cluster, scenario, stepLimit);
  if (cluster.effort.steps > stepLimit) return { kind: 'abandoned' };

  // A pod is left out if no other node could take its replacement even with enough room.
  // `checkDrain` already reports such a deadlock as `IMPOSSIBLE_BUDGET`.
  const hangs = results
    .map(({ blockedPods }) => blockedPods.filter(({ pod }) => !facts.deadlockOf(pod)))
    .filter((blockedPods) => blockedPods.length > 0);

  const [firstHang] = hangs;
  if (firstHang === undefined) return { kind: 'ends', firstResult: results[0]! };
  if (hangs.length < minimumHangingShare * results.length) return { kind: 'uncertain' };
  return { kind: 'hangs', blockedPods: firstHang };
}

/** Simulates drains until one leaves a pod Pending. The note needs only a single example. */
function searchForPendingPod(check: RoomCheck, scenarios: readonly DrainScenario[]): void {
  const { cluster, facts, caveats } = check;
  for (const scenario of scenarios) {
    if (caveats.pendingPod !== undefined) return;

    if (!isOutOfSteps(cluster)) {
      caveats.pendingPod = findPendingPod(simulateOnce(cluster, scenario, maximumSteps), facts);
    }
    // The steps can also run out during the simulation, which then has not checked all pods.
    if (isOutOfSteps(cluster)) caveats.skippedNodes.push(scenario.node.name);
  }
}

/**
 * Finds a pod that the drain would leave Pending. Skips pods that have no node even now, and pods
 * with a local volume, which `checkDrain` reports as `LOCAL_DATA`.
 */
function findPendingPod(result: SimulationResult, facts: DrainFacts): UnschedulablePod | undefined {
  return result.unschedulablePods.find(
    ({ pod }) => Boolean(pod.spec?.nodeName) && facts.localClaims(pod).length === 0,
  );
}

const isOutOfSteps = ({ effort }: ClusterModel): boolean => effort.steps > maximumSteps;

/** Returns one risk for each budget, which names the first pod that the budget blocks. */
function describeRisks(
  nodeName: string,
  blockedPods: readonly BlockedPod[],
  { drainTimeoutMilliseconds = Infinity }: DrainFacts,
): readonly DrainRisk[] {
  const deletesPodsAtTimeout = drainTimeoutMilliseconds < Infinity;
  const ending = deletesPodsAtTimeout ? ', until it times out and deletes the pod' : '';

  const podsByBudget = groupBy(blockedPods, ({ budget }) => budget);
  return [...podsByBudget.values()].map(([firstPod]) => {
    const { pod, budget, rejections } = firstPod;
    return {
      node: nodeName,
      pod: podName(pod),
      kind: 'NO_ROOM',
      effect: 'delays',
      detail:
        `cannot leave: its disruption budget ${budgetName(budget)} waits for a replacement that fits on no other node (${describeRejections(rejections)}), ` +
        `so the drain will not end without more room${ending}`,
      help: rejections.has(spreadRejection)
        ? 'add a node or relax the spread; a cordoned node counts for it unless it has nodeTaintsPolicy: Honor'
        : 'unless an autoscaler or preemption makes room, add a node or let the PodDisruptionBudget allow more disruptions',
    };
  });
}
