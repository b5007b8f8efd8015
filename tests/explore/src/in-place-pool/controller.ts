// One controller with current caches. Stale views and lost leads are explored under `planNodes`,
// which has the same driver.
import type { Decision } from '@gardener-inplace/rollout';
import { isCheck, preconditionOf } from '../store/perform.js';
import { withoutStall } from '../store/stall.js';
import { evict, patchNode, podsOf, timestampOf } from './cluster.js';
import { judgeCompletion, judgeStatus, judgeWrite, noteFault } from './invariants.js';
import { hostNamed, type Model, type World } from './world.js';

const maximumPlans = 30;
const review = { errors: [], refusals: {} };

/**
 * @param view what the plan was made from. A write with a precondition fails if its node has
 *   changed since.
 */
function carryOut(model: Model, view: World, start: World, { writes }: Decision): World {
  let world = start;
  for (const write of writes.filter((each) => !isCheck(each))) {
    const { name } = write.object;
    if (write.verb === 'evict') {
      world = evict(model, world, name);
      continue;
    }
    if (write.verb !== 'patch' || write.resource.kind !== 'Node') {
      throw new Error(`the model cannot ${write.verb} ${name}`);
    }
    if (
      preconditionOf(write) !== undefined &&
      hostNamed(world, name).node !== hostNamed(view, name).node
    ) {
      break;
    }
    world = judgeWrite(
      model,
      world,
      patchNode(world, name, write.body, write.type === 'strategic'),
      name,
    );
  }
  return world;
}

function planOnce(model: Model, world: World): World {
  const { pool, hosts, time } = world;
  const snapshot = {
    pool,
    pools: [pool],
    nodes: hosts.map(({ node }) => node),
    pods: podsOf(model, world),
    budgets: [],
    review,
  };
  const { status, decisions } = model.subject.planInPlacePool(snapshot, timestampOf(time));
  const record = status.record === undefined ? {} : { record: withoutStall(status.record) };
  const stored = judgeCompletion(world, {
    ...world,
    pool: { ...pool, status: { ...status, ...record } },
  });
  return decisions.reduce((next, decision) => carryOut(model, world, next, decision), stored);
}

export const isUnchanged = (before: World, after: World): boolean =>
  before.hosts === after.hosts &&
  before.replicas === after.replicas &&
  before.pool.status?.record === after.pool.status?.record;

/** Plans and writes until nothing changes. */
export function reconcile(model: Model, start: World): World {
  let world = noteFault(start);
  for (let count = 0; count < maximumPlans; count += 1) {
    const next = planOnce(model, world);
    if (next.problem !== undefined || isUnchanged(world, next)) return judgeStatus(next);
    world = next;
  }
  return { ...world, problem: 'progress: the controller never stops writing' };
}
