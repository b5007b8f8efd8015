import { isLiving, machinesOf, missedNodes, nodeNamed, poolFacts } from '../invariants/facts.js';
import { perform } from '../store/perform.js';
import type { Version } from '../store/version.js';
import { wantedClass } from './agents.js';
import { classNameOf, type Model } from './model.js';
import { deploymentOfNode, isManual } from './owners.js';
import { snapshotOf } from './plan.js';
import type { State } from './state.js';
import type { Deed } from './step.js';

/** The lost nodes once a user has deleted this node, or its machine. */
export const lostWith = (model: Model, state: State, name: string): readonly string[] =>
  nodeNamed(state, name)?.claim !== undefined && model.world.isLostIfDeleted(model, state, name)
    ? [...new Set([...state.lost, name])].sort()
    : state.lost;

export function isLostIfDeleted(model: Model, state: State, name: string): boolean {
  const machine = machineOf(state, name);
  if (machine === undefined || !isLiving(machine)) return false;
  // A new target ends what is held against the old one, also if it is not on record yet.
  const isCurrent = Object.entries(poolFacts(state).targets).every(
    ([deployment, hash]) =>
      model.classOf(hash) ===
      classNameOf(state.control.contents.get(`MachineDeployment/${deployment}`)?.object),
  );
  return isCurrent && !isManual(deploymentOfNode(state, name));
}

const machineOf = (state: State, node: string) =>
  machinesOf(state).find(({ metadata }) => metadata.labels?.['node'] === node);

/** Drops the nodes that turn out not to be lost. */
export const withoutAccounted = (model: Model, state: State): State =>
  state.lost.length === 0
    ? state
    : {
        ...state,
        lost: state.lost.filter((name) => !model.world.isAccountedFor(model, state, name)),
      };

export function isAccountedFor(_: Model, state: State, name: string): boolean {
  const node = nodeNamed(state, name);
  const machine = machineOf(state, name);
  if (machine === undefined) return false;
  // Its update has ended after all.
  if (
    node !== undefined &&
    node.claim === undefined &&
    classNameOf(machine) === wantedClass(state, name)
  ) {
    return true;
  }
  const isTrackedIn = (target: Version): boolean =>
    poolFacts(state).tracked.some(
      (each) => each.name === name && !missedNodes({ ...state, target }).includes(each),
    );
  // It has registered again and got a new slot.
  if (isLiving(machine)) return isTrackedIn(state.target);
  // The result on a node that has registered again may be that of its predecessor's update.
  const isReregistered = (state.hosts.byNode[name]?.registrations ?? 0) > 0;
  // A machine that is deleted while no update shows on its node is removed on purpose. A view that
  // lags may show it that way.
  return [state.target, ...state.pastTarget, state.staleTarget ?? state.target].some((target) => {
    const node = nodeNamed({ target }, name);
    return (
      node !== undefined &&
      !node.isReadyMarked &&
      (node.result === undefined || isReregistered) &&
      isTrackedIn(target)
    );
  });
}

/** Not a tick: no decision compares it. */
const decidedAt = '2026-06-01T00:00:00Z';

/** What a user does about a pool that has come to rest and misses a node. */
export const setAsideDeeds = ({ subject }: Model, state: State): readonly Deed[] =>
  missedNodes(state).flatMap(({ name }): Deed | [] => {
    if (nodeNamed(state, name) !== undefined) return [];
    const pool = { namespace: 'shoot', name: 'pool', snapshot: snapshotOf(state, state.refusals) };
    const write = subject.setAsideWrite(pool, name, { as: 'gone' }, { now: decidedAt });
    const stores = write.ok && write.value !== undefined ? perform(state, write.value) : undefined;
    if (stores === undefined) return [];
    const change = { control: stores.control, lost: state.lost.filter((each) => each !== name) };
    return {
      actor: 'user',
      words: () => `sets ${name} aside as gone for good`,
      change,
      isRemedy: true,
    };
  });
