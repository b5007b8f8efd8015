import type { ClassSpec, FailedMachine, MachineLastOperation, MachineTemplate } from './machine.js';
import type { Condition, Integer, KubernetesObject, LabelSelector } from './meta.js';

/**
 * Desired state of a MachineSet.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineSetSpec {
  /** Desired number of machines. Default 0. */
  readonly replicas?: Integer;
  /** Selects the machines of the set, by the template hash too. */
  readonly selector?: LabelSelector;
  /** Template for its machines. */
  readonly template?: MachineTemplate;
  /** Legacy location of the class reference. */
  readonly machineClass?: ClassSpec;
  /** Seconds. Ignored when available machines are counted. */
  readonly minReadySeconds?: Integer;
  /** How many failed machines are kept for inspection. Default 0. */
  readonly autoPreserveFailedMachineMax?: Integer;
}

/**
 * Observed state of a MachineSet.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineSetStatus {
  /** Current number of machines. */
  readonly replicas?: Integer;
  /** Machines that have all labels of the template. */
  readonly fullyLabeledReplicas?: Integer;
  /** Machines in phase `Running`. */
  readonly readyReplicas?: Integer;
  /** Machines in phase `Running` or `Available`. */
  readonly availableReplicas?: Integer;
  /** Failed machines that are kept for inspection. */
  readonly preservedFailedReplicas?: Integer;
  /** Number of failed machines that were preserved automatically. */
  readonly autoPreserveFailedMachineCount?: Integer;
  /** Generation that the controller saw last. */
  readonly observedGeneration?: Integer;
  /** Conditions sit here, not under `conditions`: types `ReplicaFailure` and `Frozen`. */
  readonly machineSetCondition?: readonly Condition[];
  /** The last operation. */
  readonly lastOperation?: MachineLastOperation;
  /** Machines that failed, and why. */
  readonly failedMachines?: readonly FailedMachine[];
}

/**
 * The machines of one template. The label `machine-template-hash` tells sets of a deployment apart;
 * the label `node.machine.sapcloud.io/scale-up-disabled` stops a set from creating machines.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineSet extends KubernetesObject<'machine.sapcloud.io/v1alpha1', 'MachineSet'> {
  /** Desired state. */
  readonly spec: MachineSetSpec;
  /** Observed state. */
  readonly status?: MachineSetStatus;
}
