import type { MachineDeployment } from '@gardener-inplace/api';
import type { Decision } from '@gardener-inplace/rollout';
import type { Stored } from '../store/content.js';
import type { Stores } from '../store/perform.js';
import type { Subject } from '../subject.js';
import type { Configuration } from './configuration.js';
import type { Refusals } from './refusals.js';
import type { State } from './state.js';
import type { Deed, Step } from './step.js';

/** What the actors of one configuration share. */
export interface Model {
  readonly subject: Subject;
  readonly configuration: Configuration;
  readonly world: World;
  readonly classOf: (hash: string | undefined) => string | undefined;
}

/** What the subject makes of a pair of views. */
export interface Decided {
  readonly decisions: readonly Pick<Decision, 'kind' | 'writes'>[];
  readonly reliesOn: readonly string[];
  readonly isComplete?: boolean;
}

/**
 * What differs between pools with and without Machines. Orchestrators, agents, kubelets, time and
 * edits of nodes are the same.
 */
export interface World {
  readonly start: (model: Model) => State;
  readonly decide: (model: Model, view: Stores, refusals: Refusals, clock: number) => Decided;
  readonly deeds: (model: Model, state: State, faultsLeft: number) => readonly Deed[];
  /** What a user does about a pool that has come to rest. */
  readonly remedies: (model: Model, state: State) => readonly Deed[];
  /** Whether a claimed node must keep its slot if it is deleted now, and whether that has ended. */
  readonly isLostIfDeleted: (model: Model, state: State, node: string) => boolean;
  readonly isAccountedFor: (model: Model, state: State, node: string) => boolean;
  readonly invariants: readonly ((before: State, step: Step, model: Model) => readonly string[])[];
  /**
   * What is wrong with a state that has no further steps; empty if it is fine. `isHelped`: a remedy
   * comes next.
   */
  readonly judge: (model: Model, state: State, isHelped: boolean) => readonly string[];
}

export const classes = ['v1', 'v2', 'v3'] as const;

/** Kubelet version that a machine of this class reports. */
export const versionOfClass = (name: string | undefined): string => `1.3${name?.slice(1) ?? 0}.0`;

export const withClass = (deployment: MachineDeployment, name: string): MachineDeployment => ({
  ...deployment,
  spec: {
    ...deployment.spec,
    template: {
      ...deployment.spec.template,
      spec: { ...deployment.spec.template.spec, class: { kind: 'MachineClass', name } },
    },
  },
});

/** Class that a deployment, a set or a machine names. */
export function classNameOf(object: Stored | undefined): string | undefined {
  const spec = object?.spec as
    | { template?: { spec?: { class?: { name?: string } } }; class?: { name?: string } }
    | undefined;
  return spec?.template?.spec?.class?.name ?? spec?.class?.name;
}
