import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
  resources,
} from '@gardener-inplace/api';
import { readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import { planPool, type PoolSnapshot } from '@gardener-inplace/rollout';
import { type Rehearsal, rehearse } from '@gardener-inplace/rollout/internal';
import { systemOf } from './fleet.js';
import {
  helpFrom,
  isWaitingForUser,
  type Scenario,
  soakMinutes,
  wantedClasses,
} from './scenarios.js';
import type { StoredState } from './stored-states.js';

const ready = [{ type: 'Ready', status: 'True', reason: 'KubeletReady', message: '' }];

/** How a rollout ended. */
export interface Ending {
  readonly snapshot: PoolSnapshot;
  /** Nodes that were updated once more to what they ran already. */
  readonly updatedTwice: readonly string[];
}

const snapshotOf = ({ objects }: StoredState): PoolSnapshot => {
  const all = <T>(kind: string) =>
    Object.values(objects).filter((object) => object.kind === kind) as unknown as readonly T[];
  return {
    deployments: all<MachineDeployment>('MachineDeployment'),
    machineSets: all<MachineSet>('MachineSet'),
    machines: all<Machine>('Machine'),
    nodes: all<Node>('Node'),
    pods: all<Pod>('Pod'),
  };
};

/**
 * Goes on from a stored state with the decider alone: a rollout takes milliseconds. Machines,
 * agents and a user do their part.
 */
export function rehearseFrom(state: StoredState, scenario: Scenario): Ending {
  const world = rehearse(snapshotOf(state));
  const updatedTwice: string[] = [];
  let time = Date.parse(state.now);
  const longestWait = scenario.policy.soak === undefined ? 3 : 3 + soakMinutes;
  for (let idle = 0; idle < longestWait; time += 60_000) {
    const now = new Date(time).toISOString();
    const decided = decide(world, scenario, now);
    const lived = live(world, scenario, now, updatedTwice);
    idle = decided || lived ? 0 : idle + 1;
    if (time - Date.parse(state.now) > 86_400_000) {
      throw new Error('the rollout finds no end within a day');
    }
  }
  // An empty old set stays for up to ten minutes.
  decide(world, scenario, new Date(time + 10 * 60_000).toISOString());
  return { snapshot: world.snapshot(), updatedTwice };
}

/** Whether anything was written. */
function decide(world: Rehearsal, { policy }: Scenario, now: string): boolean {
  for (let round = 0; round < 100; round += 1) {
    const decisions = planPool(world.snapshot(), policy, now);
    const written = decisions.filter(({ writes }) =>
      writes.every((write) => world.perform(write, now)),
    );
    if (written.length === 0) return round > 0;
  }
  throw new Error('the decider finds no end');
}

type Doing = Pick<Rehearsal, 'perform' | 'change'>;

/** Whether there was anything to do for anyone but the decider. */
function live(world: Rehearsal, scenario: Scenario, now: string, updatedTwice: string[]): boolean {
  let hasLived = false;
  const noted = <T extends readonly unknown[], R>(act: (...args: T) => R) => {
    return (...args: T): R => {
      hasLived = true;
      return act(...args);
    };
  };
  const doing: Doing = { perform: noted(world.perform), change: noted(world.change) };
  runMachines(world.snapshot(), doing, scenario, now);
  for (const node of world.snapshot().nodes) {
    const name = node.metadata?.name ?? '';
    if (isWaitingForUser(node, scenario)) {
      doing.change('nodes', name, helpFrom(node));
    } else if (answerOrder(node, systemWantedOn(node, world.snapshot()), doing, now)) {
      updatedTwice.push(name);
    }
  }
  return hasLived;
}

/** What the deployment of the node's machine asks for. */
function systemWantedOn({ metadata }: Node, { deployments, machines }: PoolSnapshot) {
  const machine = machines.find(
    (each) => each.metadata?.labels?.[marks.machineNode] === metadata?.name,
  );
  const deployment = deployments.find(
    (each) => each.metadata?.name === machine?.metadata?.labels?.['name'],
  );
  return systemOf(deployment?.spec.template.spec.class.name);
}

/** Servers boot, nodes come and go with their machines, and pods start and end. */
function runMachines(
  { deployments, machines, nodes, pods = [] }: PoolSnapshot,
  { perform, change }: Doing,
  scenario: Scenario,
  now: string,
): void {
  const nodeInfo = systemOf(wantedClasses(deployments)[0]);
  const served = new Set(
    machines.flatMap(({ metadata }) => metadata?.labels?.[marks.machineNode] ?? []),
  );
  for (const { metadata, status } of machines) {
    const { name = '', labels = {} } = metadata ?? {};
    const nodeName =
      labels[marks.machineNode] ?? scenario.servers.find((server) => !served.has(server)) ?? '';
    served.add(nodeName);
    if (!nodes.some((node) => node.metadata?.name === nodeName)) {
      const nodeLabels = { [marks.pool]: 'pool', [marks.nodeMachineName]: name };
      const body = {
        metadata: { name: nodeName, labels: nodeLabels },
        spec: {},
        status: { conditions: ready, nodeInfo },
      };
      perform(
        {
          verb: 'create',
          store: 'target',
          resource: resources.nodes,
          object: { name: nodeName },
          body,
        },
        now,
      );
      change('machines', name, { metadata: { labels: { [marks.machineNode]: nodeName } } });
    } else if (['', 'Pending', 'Unknown'].includes(status?.currentStatus?.phase ?? '')) {
      change('machines', name, { status: { currentStatus: { phase: 'Running' } } });
    }
  }
  for (const { metadata, status } of nodes) {
    const { name = '', uid = '' } = metadata ?? {};
    const conditions = status?.conditions ?? [];
    if (!served.has(name)) {
      perform(
        { verb: 'delete', store: 'target', resource: resources.nodes, object: { name }, uid },
        now,
      );
    } else if (
      !conditions.some((condition) => condition.type === 'Ready' && condition.status === 'True')
    ) {
      change('nodes', name, {
        status: {
          conditions: [...conditions.filter(({ type }) => type !== 'Ready'), ...ready],
          nodeInfo,
        },
      });
    }
  }
  for (const { metadata } of pods.filter(
    ({ spec, status }) => spec?.nodeName !== undefined && status?.phase === 'Pending',
  )) {
    change('pods', metadata?.name ?? '', {
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: now }],
      },
    });
  }
  for (const { metadata } of pods.filter((pod) => pod.metadata?.deletionTimestamp !== undefined)) {
    const { name = '', uid = '' } = metadata ?? {};
    perform(
      { verb: 'delete', store: 'target', resource: resources.pods, object: { name }, uid },
      now,
    );
  }
}

/** An agent that succeeds at once; tells whether it had done so before. */
function answerOrder(
  node: Node,
  nodeInfo: ReturnType<typeof systemOf>,
  { change }: Doing,
  now: string,
): boolean {
  const { ready: isOrdered, result, vocabulary, target, attempt } = readiness(node);
  if (!isOrdered || result !== undefined) return false;
  const ended = {
    ...(target === undefined ? {} : { target }),
    bootID: 'boot-1',
    started: now,
    ended: now,
  };
  const name = node.metadata?.name ?? '';
  change('nodes', name, resultPatch(node, vocabulary, { result: 'successful', attempt: ended }));
  change('nodes', name, { status: { nodeInfo } });
  return (
    node.status?.nodeInfo?.osImage === nodeInfo.osImage &&
    attempt?.ended !== undefined &&
    attempt.target === target
  );
}
