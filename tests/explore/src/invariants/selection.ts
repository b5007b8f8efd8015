import { deploymentOfNode, isManual } from '../model/owners.js';
import type { Stores } from '../store/perform.js';
import {
  isAvailable,
  isLiving,
  machinesOf,
  nodeNamed,
  nodesOf,
  poolFacts,
  slotsOf,
} from './facts.js';
import { type Invariant, isOurs } from './invariant.js';

const granted = (before: Stores, after: Stores): readonly string[] => {
  const had = slotsOf(before);
  return [...slotsOf(after)].filter((name) => !had.has(name));
};

/**
 * 1. Selected nodes never outnumber the budget, under any leader; a selection needs room in what
 *    its orchestrator had seen.
 * 10. A node that was deleted during its update counts as selected.
 */
export const budget: Invariant = (before, step) => {
  const { next, seen: view } = step;
  // A record that is rebuilt from what was seen on nodes grants nothing.
  if (!isOurs(step) || step.write === undefined || step.kind === 'record') return [];
  const pool = poolFacts(next);
  const grants = granted(before, next);
  // In a Shoot's manual pool the user decides how many nodes are unavailable.
  if (!grants.some((name) => !isManual(deploymentOfNode(next, name)))) return [];
  const controlViews = [
    before.control,
    ...before.pastControl,
    ...(view === undefined ? [] : [view.control]),
  ];
  const surge =
    step.actor === 'former orchestrator'
      ? pool.maxSurge
      : Math.max(
          0,
          ...controlViews.map(
            (control) => machinesOf({ control }).filter(isLiving).length - pool.replicas,
          ),
        );
  const selected = slotsOf(next).size;
  const problems =
    selected > pool.maxUnavailable + surge
      ? [`1 budget: ${selected} nodes are selected where ${pool.maxUnavailable + surge} may be`]
      : [];
  const kept = new Set([...slotsOf(next), ...next.lost]).size;
  if (
    kept > selected &&
    kept > pool.maxUnavailable + surge &&
    grants.some((name) => !next.lost.includes(name))
  ) {
    problems.push(
      `10 lost: ${grants.join(', ')} got the slot that ${next.lost.join(', ')} must keep`,
    );
  }
  if (view === undefined) return problems;
  const slots = new Set([...slotsOf(view), ...grants]);
  const left = machinesOf(view).filter((machine) => isAvailable(view, machine, slots)).length;
  if (left < pool.replicas - pool.maxUnavailable) {
    problems.push(
      `1 budget: the orchestrator saw ${left} nodes left, of ${pool.replicas} only ${pool.maxUnavailable} may be away`,
    );
  }
  return problems;
};

/**
 * 7. A manual pool never selects by itself; once a pause is stored where selections are written to,
 *    none is.
 */
export const consent: Invariant = (before, step) => {
  const { next } = step;
  if (!isOurs(step) || before.control === next.control) return [];
  const had = new Set(poolFacts(before).recorded);
  const { isHolderPaused, isAuto, recorded } = poolFacts(next);
  // A record that is rebuilt from what was seen on nodes grants nothing.
  const isHeld = (name: string): boolean =>
    step.kind === 'record' || nodeNamed(before, name)?.claim !== undefined;
  const grants = recorded.filter((name) => !had.has(name) && !isHeld(name));
  if (grants.length > 0 && isHolderPaused) {
    return [`7 pause: ${grants.join(', ')} was selected in a paused pool`];
  }
  // What a former orchestrator has in hand was examined as a choice of the leader when it was
  // decided.
  if (isAuto || step.actor === 'former orchestrator') return [];
  const chosen = new Set(
    [
      next.target,
      ...next.pastTarget,
      ...(step.seen === undefined ? [] : [step.seen.target]),
    ].flatMap((target) =>
      nodesOf({ target }).flatMap(({ name, isSelected }) => (isSelected ? [name] : [])),
    ),
  );
  return grants
    .filter((name) => !chosen.has(name) && nodeNamed(next, name) !== undefined)
    .map((name) => `7 manual: nobody selected ${name}`);
};

/**
 * 6. A failed node keeps its slot until a user or another template gives it another run; a spent
 *    failure budget stops selections.
 */
export const halt: Invariant = (before, step, { configuration: { failureBudget } }) => {
  const { next, seen: view } = step;
  if (!isOurs(step) || step.write === undefined) return [];
  const freed = nodesOf(before).filter(({ name, result, claim }) => {
    const now = nodeNamed(next, name);
    return (
      result === 'failed' && claim !== undefined && now !== undefined && now.claim === undefined
    );
  });
  const problems = freed.map(({ name }) => `6 halt: ${name} failed and was given back`);
  if (failureBudget === undefined || view === undefined || !poolFacts(next).isAuto) return problems;
  // A stale view may show the claim of a node that is gone. To record that claim again selects
  // nothing.
  const isRecordedAgain = (name: string): boolean =>
    step.kind === 'record' && nodeNamed(view, name)?.claim !== undefined;
  if (granted(before, next).every(isRecordedAgain)) return problems;
  const failed = nodesOf(view).filter(
    ({ result, claim }) => result === 'failed' && claim !== undefined,
  ).length;
  return failed > failureBudget
    ? [...problems, `6 halt: a node was selected although ${failed} had failed`]
    : problems;
};
