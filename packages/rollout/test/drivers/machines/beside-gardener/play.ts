import { marks } from '@gardener-inplace/api';
import { originalAgents, ourAgents } from './agents.js';
import { machineController } from './machine-controller.js';
import { machineControllerManager } from './machine-controller-manager.js';
import { ourController } from './our-controller.js';
import { nameOf, prefix, type Stage, type Steps } from './stage.js';

export type Leader = 'ours' | 'theirs';

export interface Play {
  readonly agents: 'ours' | "Gardener's";
  readonly orchestrationType: 'Auto' | 'Manual';
  /** Beside ours; theirs always has one. */
  readonly hasMachineController: boolean;
}

/** Who leads does its part, then everybody else. False where nobody had anything to do. */
export function round(
  stage: Stage,
  leader: Leader,
  play: Play,
  log: string[],
  left: { writes: number },
): boolean {
  const before = log.length;
  // Emptying an empty node hurts nobody.
  const isEmpty = (node: string): boolean =>
    log.lastIndexOf(`drained ${node}`) > log.lastIndexOf(`filled ${node}`);
  const drained = (node: string): unknown => isEmpty(node) || log.push(`drained ${node}`);
  const updated = (node: string): void => {
    log.push(`updated ${node}`);
  };
  const all = (steps: Steps): number => log.push(...steps);
  const isRunning = leader === 'theirs' || play.hasMachineController;
  for (const step of leader === 'ours'
    ? ourController(stage, isRunning, drained)
    : machineControllerManager(stage)) {
    log.push(`${leader}: ${step}`);
    left.writes -= 1;
    if (left.writes === 0) return true;
  }
  if (isRunning) all(machineController(stage, drained));
  all(play.agents === 'ours' ? ourAgents(stage, updated) : originalAgents(stage, updated));
  if (play.orchestrationType === 'Manual') all(choices(stage));
  for (const node of stage.nodes()) {
    if (node.spec?.unschedulable !== true && isEmpty(nameOf(node))) {
      log.push(`filled ${nameOf(node)}`);
    }
  }
  stage.pass(20);
  return log.length > before;
}

/** A user selects one candidate after the other. */
export function* choices(stage: Stage): Steps {
  const has = (key: string) => (node: ReturnType<Stage['nodes']>[number]) =>
    node.metadata?.labels?.[`${prefix}/${key}`] !== undefined;
  const [next] = stage.nodes().filter(has('candidate-for-update'));
  if (next === undefined || stage.nodes().some(has('selected-for-update'))) return;
  if (stage.nodes().some(({ spec }) => spec?.unschedulable === true)) return;
  stage.patch('nodes', nameOf(next), {
    metadata: { labels: { [`${prefix}/selected-for-update`]: 'true' } },
  });
  yield `a user selects ${nameOf(next)}`;
}

export function rest(stage: Stage, leader: Leader, play: Play, log: string[]): void {
  let idle = 0;
  for (let count = 0; idle < 8; count += 1) {
    if (count === 200) throw new Error(`never comes to rest:\n${log.slice(-40).join('\n')}`);
    idle = round(stage, leader, play, log, { writes: Infinity }) ? 0 : idle + 1;
  }
}

/**
 * What is wrong with a pool that has settled. `times` lists how often a node may have been drained
 * and updated. Default: once.
 */
export function complaints(
  stage: Stage,
  log: readonly string[],
  className: string,
  times: readonly number[] = [1],
): readonly string[] {
  const nodes = stage.nodes();
  const notTold = (what: string): readonly string[] => {
    const count = log.filter((line) => line === what).length;
    return times.includes(count) ? [] : [`${what} ${count} times`];
  };
  return [
    ...(stage.machines().length === 2 ? [] : [`${stage.machines().length} machines`]),
    ...stage
      .machines()
      .flatMap(({ spec, metadata }) =>
        spec.class.name === className ? [] : [`${metadata?.name} has class ${spec.class.name}`],
      ),
    ...nodes.flatMap((node) => {
      const name = nameOf(node);
      const labels = Object.keys(node.metadata?.labels ?? {});
      return [
        ...(node.spec?.unschedulable === true ? [`${name} is cordoned`] : []),
        ...(labels.some((key) => key.startsWith(prefix))
          ? [`${name} keeps ${labels.join(', ')}`]
          : []),
        ...(node.metadata?.annotations?.[marks.appliedChecksum] === stage.checksum
          ? []
          : [`${name} is not updated`]),
        ...notTold(`updated ${name}`),
        ...notTold(`drained ${name}`),
      ];
    }),
  ];
}
