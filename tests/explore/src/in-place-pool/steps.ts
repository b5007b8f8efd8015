// What can happen next. The controller reconciles after each move.
import { readyMark } from '../model/agents.js';
import { cancellingHold, holdAnnotation } from '../model/cancellations.js';
import type { Transition } from '../search/breadth-first.js';
import { boot, goDown, join, patchNode, repair, report, timestampOf } from './cluster.js';
import { isUnchanged, reconcile } from './controller.js';
import { isProven, noteRound } from './invariants.js';
import {
  type Disturbance,
  type Host,
  hostNamed,
  isComplete,
  isCordoned,
  type Model,
  rounds,
  withHost,
  type World,
} from './world.js';

type Move = readonly [words: string, next: World];

/**
 * The minutes after which a waiting controller plans again. The last is beyond every timer that
 * ends a wait.
 */
const waits = [1, 5, 7, 11, 40];
/** No run takes this long, so reports never expire and updated nodes are watched to the end. */
const lastMinute = 23 * 60;
/** An outage this soon after an update can look like a part of the reboot. */
const earlyMinutes = 5;
const updateMinutes = 3;

const after = (model: Model, world: World, minutes: number): World =>
  reconcile(model, { ...world, time: world.time + minutes });

const hasOrder = ({ node, needsReboot }: Host): boolean => needsReboot && readyMark(node);

const updatedHosts = ({ hosts, round }: World): readonly Host[] =>
  hosts.filter((host) => host.updatedIn === round && !isCordoned(host) && host.isDown !== true);

function ask(model: Model, world: World): Move {
  const round = world.round + 1;
  const begun = noteRound(model, { ...world, round, time: world.time + 1 });
  return [
    `the hosts ask for kernel ${round}`,
    world.hosts.reduce((next, { name }) => report(model, next, name, true), begun),
  ];
}

function update(model: Model, world: World, { name, node }: Host): Move {
  const { subject } = model;
  const { target = '', vocabulary } = subject.readiness(node);
  const attempt = {
    target,
    bootID: node.status?.nodeInfo?.bootID ?? '',
    started: timestampOf(world.time),
  };
  const begun = after(
    model,
    patchNode(world, name, subject.attemptPatch(node, attempt)),
    updateMinutes,
  );
  const updated = withHost(begun, name, { updatedIn: world.round, updatedAt: begun.time });
  const booted = report(model, boot(model, updated, name, world.round), name, false);
  const outcome = {
    result: 'successful',
    attempt: { ...attempt, ended: timestampOf(booted.time) },
  } as const;
  const result = subject.resultPatch(hostNamed(booted, name).node, vocabulary, outcome);
  return [`the agent of ${name} boots kernel ${world.round}`, patchNode(booted, name, result)];
}

/**
 * Time passes until the controller or the oracle notices something. Undefined if the pool is at
 * rest.
 */
function wait(model: Model, world: World): Move | undefined {
  for (const minutes of waits) {
    const next = after(model, world, minutes);
    const isNews =
      next.problem !== undefined || next.firstNodeWait?.after !== world.firstNodeWait?.after;
    if (isNews || !isUnchanged(world, next)) return ['time passes', next];
  }
  return undefined;
}

function withPause(world: World, paused: boolean): World {
  const { metadata, spec } = world.pool;
  const generation = (metadata?.generation ?? 0) + 1;
  return {
    ...world,
    pool: { ...world.pool, metadata: { ...metadata, generation }, spec: { ...spec, paused } },
  };
}

function pause(model: Model, world: World): Move {
  const later = [0, 1, 4, 10, 110, 55].reduce(
    (next, minutes) => after(model, next, minutes),
    withPause(world, true),
  );
  return ['a user pauses the pool for three hours', withPause(later, false)];
}

/** The controller drains a node at once, so only a trial leaves time for this. */
function cancelDrain(model: Model, world: World, name: string): Move {
  const withHold = (at: World, text: string | null) =>
    patchNode(at, name, { metadata: { annotations: { [holdAnnotation]: text } } });
  const later = [0, 1].reduce(
    (next, minutes) => after(model, next, minutes),
    withHold(world, cancellingHold),
  );
  const isKept = isCordoned(hostNamed(later, name)) || hasOrder(hostNamed(later, name));
  const problem = later.problem ?? (isKept ? `canceled: ${name} is not given back` : undefined);
  return [
    `a user cancels the drain of ${name}, and releases it a minute later`,
    withHold({ ...later, problem }, null),
  ];
}

const repairs = (model: Model, world: World): readonly Move[] =>
  world.replicas.some(({ isCrashing, isBroken }) => isCrashing && isBroken !== true)
    ? [['a user repairs the application', repair(model, world)]]
    : [];

/** @param isDue whether a node may go down so many minutes after its update */
const outages = (
  model: Model,
  world: World,
  isDue: (minutes: number) => boolean,
): readonly Move[] =>
  updatedHosts(world)
    .filter(({ updatedAt = 0 }) => isDue(world.time - updatedAt))
    .map(({ name }) => [`${name} goes down`, goDown(model, world, name)]);

const disturbances: Readonly<Record<Disturbance, (model: Model, world: World) => readonly Move[]>> =
  {
    repair: repairs,
    downgrade: (model, world) =>
      updatedHosts(world)
        .filter(({ name }) =>
          world.replicas.some(({ host, isCrashing }) => host === name && isCrashing),
        )
        .map(({ name, kernel }) => [
          `a user boots kernel ${kernel - 1} on ${name}`,
          boot(model, world, name, kernel - 1),
        ]),
    join: (model, world) =>
      [world.round - 1, world.round].map((kernel) => [
        `n${world.hosts.length + 1} joins with kernel ${kernel}`,
        join(model, world, kernel),
      ]),
    outage: (model, world) => outages(model, world, (minutes) => minutes > earlyMinutes),
    'early outage': (model, world) => outages(model, world, (minutes) => minutes <= earlyMinutes),
    // A pause does not stop a node that has a slot, and its agent would time out.
    pause: (model, world) => (world.hosts.some(isCordoned) ? [] : [pause(model, world)]),
    cancel: (model, world) =>
      world.hosts
        .filter((host) => host.needsReboot && isCordoned(host) && !hasOrder(host))
        .map(({ name }) => cancelDrain(model, world, name)),
    'late crash': (_, world) =>
      world.replicas.flatMap((replica, index): readonly Move[] => {
        if (!isProven(world, replica)) return [];
        const replicas = world.replicas.with(index, {
          ...replica,
          isCrashing: true,
          isBroken: true,
          since: world.time,
        });
        return [
          [`a pod on ${replica.host} crashes for a reason of its own`, { ...world, replicas }],
        ];
      }),
  };

/**
 * These alone must finish both rounds. Manual action is needed only where the kernel crashes the
 * application and the pool has stopped.
 */
function usualMoves(model: Model, world: World): readonly Move[] {
  const updates = world.hosts.filter(hasOrder).map((host) => update(model, world, host));
  const returns = world.hosts
    .filter(({ isDown }) => isDown === true)
    .map(({ name, kernel }): Move => [
      `${name} comes back`,
      boot(model, after(model, world, 1), name, kernel),
    ]);
  if (updates.length > 0) return [...updates, ...returns];
  if (isComplete(world) && returns.length === 0) return [ask(model, world)];
  const waited = wait(model, world);
  return [...returns, ...(waited === undefined ? repairs(model, world) : [waited])];
}

function summaryOf({ hosts, replicas, pool }: World): string {
  const nodes = hosts
    .filter(isCordoned)
    .map((host) => `${host.name} ${hasOrder(host) ? 'may reboot' : 'is cordoned'}`);
  const pods = replicas.map(({ host, isCrashing }) => (isCrashing ? `${host} (crashing)` : host));
  const reason = pool.status?.conditions?.find(({ type }) => type === 'Complete')?.reason;
  return [reason, ...nodes, `pods on ${pods.join(', ')}`].join('; ');
}

export function stepsOf(model: Model, world: World): readonly Transition<World>[] {
  if (world.round === rounds && isComplete(world)) {
    return [{ words: 'both rounds are over', next: world, isFinal: true }];
  }
  function stepOf([words, moved]: Move, isOptional: boolean): Transition<World> {
    const next = reconcile(model, moved);
    return {
      words: `minute ${next.time}: ${words} → ${summaryOf(next)}`,
      next,
      problem: next.problem,
      isOptional,
    };
  }
  const usual = world.time < lastMinute ? usualMoves(model, world) : [];
  // Said here, so that a capped search finds it too.
  if (usual.length === 0) {
    return [
      { words: 'nothing helps', next: world, problem: `progress: round ${world.round} never ends` },
    ];
  }
  const allowed = world.faultsLeft > 0 && world.round > 0 ? model.configuration.disturbances : [];
  const faults = allowed.flatMap((name) =>
    disturbances[name](model, { ...world, faultsLeft: world.faultsLeft - 1 }),
  );
  return [...usual.map((move) => stepOf(move, false)), ...faults.map((move) => stepOf(move, true))];
}
