import { isLiving, machinesOf, missedNodes, nodeNamed, poolFacts } from '../invariants/facts.js';
import { perform } from '../store/perform.js';
import { wantedClass } from './agents.js';
import { classNameOf, type Model } from './model.js';
import { deploymentOfNode, isManual } from './owners.js';
import { snapshotOf } from './plan.js';
import type { State } from './state.js';
import type { Deed } from './step.js';

/** The lost nodes once a person has deleted this node, or its machine. */
export function lostWith(model: Model, state: State, name: string, deleted: 'node' | 'machine'): readonly string[] {
  const node = nodeNamed(state, name);
  if (node?.claim === undefined || state.lost.includes(name) || isManual(deploymentOfNode(state, name))) return state.lost;
  // A machine that is deleted before its update has begun is removed on purpose. A view that lags may still show its node that way.
  const views = [state.target, ...state.pastTarget, ...(state.staleTarget === undefined ? [] : [state.staleTarget])];
  const hasBegun = views.map((target) => nodeNamed({ target }, name)).every((each) => each?.isReadyMarked || each?.result !== undefined);
  const isUnexplained = machineOf(state, name) !== undefined && (deleted === 'node' || hasBegun);
  // A new target ends what is held against the old one, also if it is not on record yet.
  const isCurrent = Object.entries(poolFacts(state).targets).every(
    ([deployment, hash]) => model.classOf(hash) === classNameOf(state.control.contents.get(`MachineDeployment/${deployment}`)?.object),
  );
  return isUnexplained && isCurrent ? [...state.lost, name].sort() : state.lost;
}

const machineOf = (state: State, node: string) =>
  machinesOf(state).find((machine) => isLiving(machine) && machine.metadata.labels?.['node'] === node);

/** A node is no longer lost once it has ended its update after all, or has registered again and got a new slot. */
export function withoutReturned(state: State): State {
  if (state.lost.length === 0) return state;
  const hasReturned = (name: string): boolean => {
    const node = nodeNamed(state, name);
    const machine = machinesOf(state).find(({ metadata }) => metadata.labels?.['node'] === name);
    if (node === undefined || machine === undefined) return false;
    if (node.claim === undefined && classNameOf(machine) === wantedClass(state, name)) return true;
    const isWatched = poolFacts(state).watched.some((each) => each.name === name && !missedNodes(state).includes(each));
    return isLiving(machine) && isWatched;
  };
  return { ...state, lost: state.lost.filter((name) => !hasReturned(name)) };
}

/** Not a tick: no decision compares it. */
const decidedAt = '2026-06-01T00:00:00Z';

/** What a person does about a pool that has come to rest and misses a node. */
export const setAsideDeeds = ({ subject }: Model, state: State): readonly Deed[] =>
  missedNodes(state).flatMap(({ name }): Deed | [] => {
    if (nodeNamed(state, name) !== undefined) return [];
    const pool = { namespace: 'shoot', name: 'pool', snapshot: snapshotOf(state, state.refusals) };
    const write = subject.setAsideWrite(pool, name, { as: 'gone' }, { now: decidedAt });
    const stores = write.ok && write.value !== undefined ? perform(state, write.value) : undefined;
    if (stores === undefined) return [];
    const change = { control: stores.control, lost: state.lost.filter((each) => each !== name) };
    return { actor: 'person', words: () => `sets ${name} aside as gone for good`, change, isRemedy: true };
  });
