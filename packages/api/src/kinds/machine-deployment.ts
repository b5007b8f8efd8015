import type { FailedMachine, MachineTemplate } from './machine.js';
import type { Condition, IntOrString, Integer, KubernetesObject, LabelSelector } from './meta.js';

/**
 * Who selects nodes: the controller or users. GEP-0031 spells the values in lower case; the
 * shipped controller refuses those.
 */
export type OrchestrationType = 'Auto' | 'Manual' | 'auto' | 'manual';

/**
 * How a changed template reaches the machines. There is no default: a deployment without a strategy
 * is never acted on.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineDeploymentStrategy {
  /** Required; anything else fails validation (V-MD-01). */
  readonly type?: 'Recreate' | 'RollingUpdate' | 'InPlaceUpdate';
  /**
   * For type `InPlaceUpdate`. Both limits are required, even though `Manual` orchestration ignores
   * them.
   */
  readonly inPlaceUpdate?: {
    /** Additional machines while updating; percentages are rounded up. */
    readonly maxSurge?: IntOrString;
    /** Machines that may be missing while updating; percentages are rounded down. */
    readonly maxUnavailable?: IntOrString;
    /** Required; `Auto` or `Manual`, exactly so (V-MD-03). */
    readonly orchestrationType?: OrchestrationType;
  };
  /** For type `RollingUpdate`. */
  readonly rollingUpdate?: {
    /** Additional machines while updating; percentages are rounded up. */
    readonly maxSurge?: IntOrString;
    /** Machines that may be missing while updating; percentages are rounded down. */
    readonly maxUnavailable?: IntOrString;
  };
}

/**
 * Desired state of a MachineDeployment.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineDeploymentSpec {
  /** Desired number of machines. Default 0. */
  readonly replicas?: Integer;
  /** Its `matchLabels` must be among the template's labels. */
  readonly selector?: LabelSelector;
  /** Machine template. Changing `spec.class.name` starts an update. */
  readonly template: MachineTemplate;
  /** How a changed template reaches the machines. */
  readonly strategy?: MachineDeploymentStrategy;
  /** Seconds. Copied to sets, yet ignored when available machines are counted. */
  readonly minReadySeconds?: Integer;
  /** How many empty old sets are kept. Default: all. */
  readonly revisionHistoryLimit?: Integer;
  /** While true, no new update starts. */
  readonly paused?: boolean;
  /** Asks for an earlier template; removed once that is done. Deprecated upstream. */
  readonly rollbackTo?: {
    /**
     * Number of the template in the annotation `deployment.kubernetes.io/revision`; 0 is the one
     * before.
     */
    readonly revision?: Integer;
  };
  /** Seconds. Default: no limit. */
  readonly progressDeadlineSeconds?: Integer;
  /** How many failed machines are kept for inspection. Default 0. */
  readonly autoPreserveFailedMachineMax?: Integer;
}

/**
 * Observed state of a MachineDeployment.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineDeploymentStatus {
  /** Generation that the controller saw last. */
  readonly observedGeneration?: Integer;
  /** Machines of all sets. */
  readonly replicas?: Integer;
  /** Machines of the current template. */
  readonly updatedReplicas?: Integer;
  /** Machines in phase `Running`. */
  readonly readyReplicas?: Integer;
  /** Machines in phase `Running` or `Available`. */
  readonly availableReplicas?: Integer;
  /** Desired machines that are not available. */
  readonly unavailableReplicas?: Integer;
  /** Failed machines that are kept for inspection. */
  readonly preservedFailedReplicas?: Integer;
  /** Number of template hash collisions. It is part of the next hash. */
  readonly collisionCount?: Integer;
  /** Machines that failed, and why. */
  readonly failedMachines?: readonly FailedMachine[];
  /** Types `Available`, `Progressing`, `ReplicaFailure`, `Frozen`. */
  readonly conditions?: readonly Condition[];
}

/** The machines of one pool in one zone. */
export interface MachineDeployment extends KubernetesObject<
  'machine.sapcloud.io/v1alpha1',
  'MachineDeployment'
> {
  /** Desired state. */
  readonly spec: MachineDeploymentSpec;
  /** Observed state. */
  readonly status?: MachineDeploymentStatus;
}
