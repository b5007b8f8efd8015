import type {
  Condition,
  Machine,
  MachineDeployment,
  MachineSet,
  Node,
} from '@gardener-inplace/api';
import type { PoolSnapshot } from '../../../../src/index.js';
import { type Rehearsal, rehearse } from '../../../../src/drivers/machines/rehearse.js';

/**
 * A pool that several programs work on in turn. Each of their writes is a step, after which any of
 * them may be killed.
 */
export interface Stage {
  readonly world: Rehearsal;
  readonly now: () => string;
  readonly pass: (seconds: number) => void;
  readonly nodes: () => readonly Node[];
  readonly machines: () => readonly Machine[];
  readonly sets: () => readonly MachineSet[];
  readonly deployment: () => MachineDeployment;
  readonly patch: (
    kind: 'nodes' | 'machines' | 'machinesets' | 'machinedeployments',
    name: string,
    patch: object,
  ) => void;
  /** Writes the `InPlaceUpdate` condition of a node, as machine controllers do. */
  readonly tell: (node: string, reason: string) => void;
  /** Whether nobody wrote a node since it was read. */
  readonly isCurrent: (node: Node) => boolean;
  readonly conditionOf: (node: string) => Condition | undefined;
  /** Checksum of the configuration that the pool's agents follow. */
  checksum: string;
}

/** One write after the other. */
export type Steps = Generator<string, void>;

export function stageOf(start: PoolSnapshot, checksum: string): Stage {
  const world = rehearse(start);
  let time = Date.parse('2026-11-30T12:00:00Z');
  const stage: Stage = {
    world,
    checksum,
    now: () => new Date(time).toISOString(),
    pass: (seconds) => {
      time += seconds * 1000;
    },
    nodes: () => world.snapshot().nodes,
    machines: () => world.snapshot().machines,
    sets: () => world.snapshot().machineSets,
    deployment: () => world.snapshot().deployments[0]!,
    patch: (kind, name, patch) => world.change(kind, name, patch),
    tell: (name, reason) => {
      const existing =
        stage.nodes().find(({ metadata }) => metadata?.name === name)?.status?.conditions ?? [];
      // Servers keep whole seconds.
      const lastTransitionTime = stage.now().replace(/\.\d+Z$/, 'Z');
      const told = {
        type: 'InPlaceUpdate',
        status: 'True' as const,
        reason,
        message: '',
        lastTransitionTime,
      };
      world.change('nodes', name, {
        status: { conditions: [...existing.filter(({ type }) => type !== 'InPlaceUpdate'), told] },
      });
    },
    isCurrent: ({ metadata }) =>
      stage
        .nodes()
        .some(
          (node) =>
            nameOf(node) === metadata?.name &&
            node.metadata?.resourceVersion === metadata?.resourceVersion,
        ),
    conditionOf: (name) =>
      stage
        .nodes()
        .find(({ metadata }) => metadata?.name === name)
        ?.status?.conditions?.find(({ type }) => type === 'InPlaceUpdate'),
  };
  return stage;
}

export const nameOf = ({ metadata }: Node | Machine | MachineSet | MachineDeployment): string =>
  metadata?.name ?? '';
export const prefix = 'node.machine.sapcloud.io';
export const label = ({ metadata }: Node | Machine | MachineSet, key: string): string | undefined =>
  metadata?.labels?.[key];
export const ownerOf = ({ metadata }: Machine | MachineSet): string | undefined =>
  metadata?.ownerReferences?.[0]?.uid;
