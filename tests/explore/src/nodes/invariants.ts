import type { NodeReport } from '@gardener-inplace/rollout';
import { type NodeFacts, nodeNamed, nodesOf, poolFacts } from '../invariants/facts.js';
import { type Invariant, isOurs } from '../invariants/invariant.js';
import { hasOurTaint, type Reasons, reasons, unclean, unjustified } from '../invariants/judge.js';
import { holdAnnotation, notGivenBack } from '../model/cancellations.js';
import type { Model } from '../model/model.js';
import { planFor } from '../model/plan.js';
import type { State } from '../model/state.js';
import type { Stores } from '../store/perform.js';
import { backupLabel, leftLabel, planOf, setAsideOf, targetOf } from './caller.js';

const has = ({ target }: Stores, name: string, mark: string): boolean => {
  const { labels, annotations } = target.contents.get(`Node/${name}`)?.object.metadata ?? {};
  return (labels?.[mark] ?? annotations?.[mark]) !== undefined;
};

const isAside = (stores: Stores, name: string): boolean => setAsideOf(stores)[name] !== undefined;

/** Nodes of the pool that are not set aside. */
const membersOf = (stores: Stores): readonly NodeFacts[] =>
  nodesOf(stores).filter(({ name }) => !has(stores, name, leftLabel) && !isAside(stores, name));

const claimed = (stores: Stores): readonly string[] =>
  nodesOf(stores).flatMap(({ name, claim }) => (claim === undefined ? [] : name));

const newlyClaimed = (before: Stores, after: Stores): readonly string[] =>
  claimed(after).filter((name) => !claimed(before).includes(name));

/**
 * 1. Claimed nodes never outnumber the limit, and a new slot needs room in what the caller had
 *    seen. 10. A lost node counts as claimed.
 * A node that was ever set aside or outside the pool does not count: a user can bring it back at
 * any moment.
 */
export const limit: Invariant = (before, step, { configuration: { maxUnavailable, mode } }) => {
  const { next, seen: view } = step;
  if (!isOurs(step)) return [];
  const counts = (name: string): boolean => next.hosts.byNode[name]?.isIgnored !== true;
  if (newlyClaimed(before, next).some(counts)) {
    const claimedNodes = claimed(next).filter(counts);
    if (claimedNodes.length > maxUnavailable) {
      return [`1 limit: ${claimedNodes.join(', ')} are claimed where ${maxUnavailable} may be`];
    }
    if (claimedNodes.length + next.lost.length > maxUnavailable) {
      return [`10 lost: another node got the slot that ${next.lost.join()} must keep`];
    }
  }
  if (view === undefined) return [];
  // A user may select a node that registered again and then reported its result. The record only
  // follows such marks, which grants nothing.
  const hasEnded = (name: string): boolean =>
    mode === 'Manual' && nodeNamed(view, name)?.result !== undefined;
  const granted = poolFacts(next)
    .recorded.filter((name) => !poolFacts(before).recorded.includes(name))
    .filter((name) => !claimed(view).includes(name) && !hasEnded(name));
  // A cordoned node takes no turn from the nodes that users select.
  const unavailable = membersOf(view).filter(
    ({ name, claim, isCordoned }) =>
      claim !== undefined || (isCordoned && mode === 'Auto') || granted.includes(name),
  );
  return granted.length > 0 && unavailable.length > maxUnavailable
    ? [`1 limit: ${granted.join(', ')} got a slot that was seen to be used`]
    : [];
};

/**
 * 4. A target is noted on a node only if that system is on its disk. Only a claimed node may lose
 *    its note.
 */
export const tieToTarget: Invariant = (before, step) =>
  (isOurs(step) ? nodesOf(step.next) : [])
    .filter(({ reached, claim }) => reached !== undefined || claim === undefined)
    .filter(
      ({ name, reached }) =>
        reached !== nodeNamed(before, name)?.reached &&
        reached !== before.hosts.byNode[name]?.system,
    )
    .map(
      ({ name, reached }) =>
        `4 target: ${name} is noted to have ${reached} but runs ${before.hosts.byNode[name]?.system}`,
    );

/**
 * 6. A failed node keeps its claim while it is in the pool, and a spent failure budget stops new
 *    slots.
 */
export const halt: Invariant = (before, step, { configuration: { failureBudget = Infinity } }) => {
  const { next, seen: view } = step;
  if (!isOurs(step)) return [];
  const failedIn = (stores: Stores) =>
    membersOf(stores).filter(({ result, claim }) => result === 'failed' && claim !== undefined);
  const freed = failedIn(before).filter(({ name }) => nodeNamed(next, name)?.claim === undefined);
  if (freed.length > 0) return freed.map(({ name }) => `6 halt: ${name} failed and was given back`);
  if (view === undefined || failedIn(view).length <= failureBudget) return [];
  const isGranted = poolFacts(next).recorded.some(
    (name) => !poolFacts(before).recorded.includes(name) && !claimed(view).includes(name),
  );
  return isGranted ? ['6 halt: a node got a slot although too many had failed'] : [];
};

/**
 * 7. No update begins on a node that is held, gated or outside the pool, or that the caller had
 *    seen set aside.
 */
export const consent: Invariant = (before, step) =>
  (isOurs(step) ? newlyClaimed(before, step.next) : []).flatMap((name) => {
    const mark = [holdAnnotation, backupLabel, leftLabel].find((each) => has(before, name, each));
    if (mark !== undefined) return `7 consent: ${name} is claimed although it has ${mark}`;
    return step.seen !== undefined && isAside(step.seen, name)
      ? `7 consent: ${name} is claimed although it is set aside`
      : [];
  });

/**
 * 9. On current objects, `isComplete` means that no node is lost, and that each runs the target and
 *    is back in service.
 */
export const completion: Invariant = (_, { next }, model) => {
  const open = membersOf(next).filter(({ name, claim, cordonOwner }) => {
    const { system, run } = next.hosts.byNode[name] ?? {};
    return (
      claim !== undefined ||
      cordonOwner !== undefined ||
      (system !== targetOf(next) && run === undefined)
    );
  });
  const names = [...open.map(({ name }) => name), ...next.lost];
  return names.length > 0 && planFor(model, next, next.refusals, next.clock).isComplete === true
    ? [`9 complete: the plan is complete although ${names.join(', ')} is not`]
    : [];
};

const isMissing = (state: State, name: string): boolean =>
  nodeNamed(state, name) === undefined && !isAside(state, name);

const ownReasons: Reasons = {
  ...reasons,
  HELD: (state, { node }) => has(state, node, holdAnnotation),
  BACKUP: (state, { node }) => has(state, node, backupLabel),
  SET_ASIDE: (state, { node }) => isAside(state, node),
  // Without an attempt and without `isUpdated`, nothing can confirm a success.
  UNCONFIRMED: (state, report, model) =>
    (model.configuration.agent === 'silent' && model.configuration.withoutMachines === 'by note') ||
    reasons['UNCONFIRMED']!(state, report, model),
};

/**
 * 9. At rest each node is updated and clean, or waits for a reason that holds. 10. A lost node is
 *    reported.
 */
export function judge(model: Model, state: State, isHelped: boolean): readonly string[] {
  const { nodes, isComplete, requeueAfter } = planOf(model, state, state.refusals, state.clock);
  const isDone = ({ waitsFor }: NodeReport): boolean =>
    waitsFor === 'DONE' || waitsFor === 'SET_ASIDE';
  const isReported = (name: string): boolean =>
    nodes.some(({ node, waitsFor }) => node === name && waitsFor === 'NODE_LOST');
  const isOpen = !isComplete && nodes.length > 0;
  // A failed node stays cordoned when it leaves the pool. Unless it is set aside, the plan has to
  // go on reporting it.
  const stays = (name: string): boolean =>
    nodesOf(state).some((each) => each.name === name && each.result === 'failed') &&
    has(state, name, leftLabel) &&
    (isAside(state, name) || nodes.some(({ node }) => node === name));
  const left = nodesOf(state).filter(({ name }) => has(state, name, leftLabel) && !stays(name));
  return [
    ...notGivenBack(state),
    ...state.lost
      .filter((name) => !isReported(name))
      .map((name) => `10 lost: ${name} is not reported as lost`),
    ...nodes
      .filter(({ node }) => !isHelped && isMissing(state, node))
      .map(({ node }) => `9 progress: ${node} is lost, and cannot be set aside`),
    ...nodes.flatMap((report) =>
      report.waitsFor === 'DONE'
        ? unclean(state, report.node)
        : unjustified(model, state, report, ownReasons),
    ),
    ...left
      .filter(
        ({ claim, cordonOwner, isReadyMarked }) =>
          claim !== undefined || cordonOwner !== undefined || isReadyMarked,
      )
      .map(({ name }) => `9 progress: ${name} has left the pool and is not given back`),
    ...nodesOf(state)
      .filter(
        ({ name }) =>
          hasOurTaint(state, name) &&
          !stays(name) &&
          (has(state, name, leftLabel) || isAside(state, name)),
      )
      .map(
        ({ name }) => `9 progress: the rollout goes on without ${name}, but its soft taint stays`,
      ),
    ...(isOpen && nodes.every(isDone)
      ? ['9 progress: every node is done, but the plan is not complete']
      : []),
    ...(isOpen && requeueAfter === undefined
      ? ['9 progress: the plan is not complete, and asks for no other']
      : []),
  ];
}
