// The oracle. It reads the ground truth, the cordons, the ready marks and the condition Complete,
// and never the pool's record.
//
// A node starts when it gets the ready mark. A node that this round has updated is unhealthy while
// it is down, or once its kernel has crashed a pod for five minutes.
// - limit: no cordon takes the number of unavailable nodes above `maxUnavailable`.
// - stop: no node starts while one is unhealthy, whatever happens on a node that has joined.
// - past fault: after a recovery, one node starts, and the others wait until it is back. With a
//   canary they also wait for its soak, and while the application crashes on it.
// - new round: with a canary, the same holds at the beginning of each round.
// - complete: no round ends with a host left to reboot, or with an updated node that is down or
//   whose kernel crashes a pod.
// - progress: both rounds can end from every state. With good kernels that takes no user.
import { readyMark } from '../model/agents.js';
import {
  type Host,
  hostNamed,
  isComplete,
  isCordoned,
  type Model,
  type Replica,
  soakMinutes,
  type World,
} from './world.js';

const minutesUntilUnhealthy = 5;
const minutesUntilProven = 120;

/** The pods that the host's kernel crashes. */
const crashesOn = ({ replicas }: World, { name }: Host): readonly Replica[] =>
  replicas.filter(
    ({ host, isCrashing, isBroken }) => host === name && isCrashing && isBroken !== true,
  );

function isUnhealthy(world: World, host: Host): boolean {
  // Once a host asks for the next kernel it is an old node, and a failure there says nothing about
  // that kernel.
  if (host.updatedIn !== world.round) return false;
  return (
    host.isDown === true ||
    crashesOn(world, host).some(({ since }) => world.time - since >= minutesUntilUnhealthy)
  );
}

/**
 * Whether the pod has run on this round's kernel for so long that its failure says nothing about
 * that kernel.
 */
export function isProven(world: World, { host, since, isCrashing }: Replica): boolean {
  const { updatedIn, kernel } = hostNamed(world, host);
  const hasVersion = updatedIn === world.round && kernel === world.round;
  return hasVersion && !isCrashing && world.time - since >= minutesUntilProven;
}

const broken = (world: World, problem: string): World => ({
  ...world,
  problem: world.problem ?? problem,
});

/** What the node that went first has yet to do. */
function awaitedFrom({ configuration }: Model, world: World, first: Host): string | undefined {
  if (first.needsReboot || isCordoned(first)) return 'is back';
  if (!configuration.hasCanary) return undefined;
  if (world.time - (first.updatedAt ?? world.time) < soakMinutes) return 'has soaked';
  return crashesOn(world, first).length > 0 ? 'has passed its trial' : undefined;
}

function judgeStart(model: Model, world: World, host: Host): World {
  const { firstNodeWait } = world;
  const unhealthy = world.hosts.find((each) => isUnhealthy(world, each));
  if (unhealthy !== undefined) {
    return broken(world, `stop: ${host.name} starts while ${unhealthy.name} is unhealthy`);
  }
  if (firstNodeWait === undefined) return world;
  if (firstNodeWait.first === undefined || firstNodeWait.first === host.name) {
    return { ...world, firstNodeWait: { ...firstNodeWait, first: host.name } };
  }
  const awaited = awaitedFrom(model, world, hostNamed(world, firstNodeWait.first));
  if (awaited === undefined) return { ...world, firstNodeWait: undefined };
  return broken(
    world,
    `${firstNodeWait.after}: ${host.name} starts before ${firstNodeWait.first} ${awaited}`,
  );
}

/**
 * A node starts when it gets the ready mark. Until then, its drain may be a trial that gives it
 * back.
 */
export function judgeWrite(model: Model, before: World, world: World, name: string): World {
  const host = hostNamed(world, name);
  const former = hostNamed(before, name);
  const { maxUnavailable } = model.configuration;
  const unavailable = world.hosts
    .filter((each) => isCordoned(each) || each.isDown === true)
    .map((each) => each.name);
  const isTaken = isCordoned(host) && !isCordoned(former);
  if (isTaken && unavailable.length > maxUnavailable) {
    return broken(
      world,
      `limit: ${unavailable.join(', ')} are away where ${maxUnavailable} may be`,
    );
  }
  return readyMark(host.node) && !readyMark(former.node) ? judgeStart(model, world, host) : world;
}

/** A controller that has nothing left to write may say Complete only if every host has finished. */
export function judgeStatus(world: World): World {
  if (!isComplete(world)) return world;
  const unfinished = world.hosts.find((host) => host.needsReboot || isCordoned(host));
  if (unfinished !== undefined) {
    return broken(world, `complete: ${unfinished.name} has not finished`);
  }
  return world;
}

export function judgeCompletion(before: World, world: World): World {
  const unhealthy = world.hosts.find(
    (host) =>
      host.updatedIn === world.round && (host.isDown === true || crashesOn(world, host).length > 0),
  );
  const hasEnded = isComplete(world) && !isComplete(before);
  return hasEnded && unhealthy !== undefined
    ? broken(world, `complete: the round ends while ${unhealthy.name} is unhealthy`)
    : world;
}

export const noteFault = (world: World): World =>
  world.hosts.some((host) => isUnhealthy(world, host))
    ? { ...world, firstNodeWait: { after: 'past fault' } }
    : world;

/**
 * Without a canary, a round begins with one node only if none has started since a host was last
 * unhealthy.
 */
export function noteRound({ configuration }: Model, world: World): World {
  if (configuration.hasCanary) return { ...world, firstNodeWait: { after: 'new round' } };
  return world.firstNodeWait?.first === undefined ? world : { ...world, firstNodeWait: undefined };
}
