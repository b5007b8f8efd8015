import type {
  Condition,
  DurationString,
  Integer,
  KubernetesObject,
  ObjectMeta,
  SecretReference,
  Timestamp,
} from './meta.js';
import type { Taint } from './shoot-worker.js';

/** Reference to a MachineClass. */
export interface ClassSpec {
  /** `machine.sapcloud.io`. */
  readonly apiGroup?: string;
  /** `MachineClass`. */
  readonly kind?: string;
  /** Name of the class. Changing it in a deployment's template starts an update. */
  readonly name?: string;
}

/**
 * Machine configuration. Changes are copied down to sets and machines and never start an update.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineConfiguration {
  /** How long draining may take before the machine is deleted anyway. Default 2h. */
  readonly drainTimeout?: DurationString;
  /** How long a machine may be unhealthy before it counts as failed. Default 10m. */
  readonly healthTimeout?: DurationString;
  /** How long a machine may take to join before it counts as failed. Default 20m. */
  readonly creationTimeout?: DurationString;
  /** How long an in-place update may take before it counts as failed. Default 20m. */
  readonly inPlaceUpdateTimeout?: DurationString;
  /** How long a preserved machine is kept. Default 96h. */
  readonly machinePreserveTimeout?: DurationString;
  /** Whether an unhealthy machine never counts as failed. Default false. */
  readonly disableHealthTimeout?: boolean;
  /** How often evicting a pod is tried, every 20 seconds, before it is deleted. Default 360. */
  readonly maxEvictRetries?: Integer;
  /** Types of node conditions that make a machine unhealthy, joined by commas. */
  readonly nodeConditions?: string;
}

/**
 * What a machine's node gets. Changes are copied to existing sets and machines and never start an
 * update.
 */
export interface NodeTemplate {
  /** Labels and annotations of the node. */
  readonly metadata?: ObjectMeta;
  /** Fields of the node that are kept as they are here. */
  readonly spec?: {
    /** Taints of the node. */
    readonly taints?: readonly Taint[];
    readonly [setting: string]: unknown;
  };
}

/**
 * Desired state of a Machine.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineSpec extends MachineConfiguration {
  /** The MachineClass that it is created from. */
  readonly class: ClassSpec;
  /** Set once the machine exists at the infrastructure. */
  readonly providerID?: string;
  /** Labels, annotations and taints for its node. */
  readonly nodeTemplate?: NodeTemplate;
}

/** Template for the machines of a set or deployment. */
export interface MachineTemplate {
  /** Labels and annotations of the machines. A set adds the label `machine-template-hash`. */
  readonly metadata?: ObjectMeta;
  /** Spec of each machine. */
  readonly spec: MachineSpec;
}

/** Phase of a machine. `Available` and `Running` count as available, `Running` also as ready. */
export type MachinePhase =
  | ''
  | 'Pending'
  | 'Available'
  | 'Running'
  | 'Terminating'
  | 'Unknown'
  | 'Failed'
  | 'CrashLoopBackOff'
  | 'InPlaceUpdating'
  | 'InPlaceUpdateSuccessful'
  | 'InPlaceUpdateFailed';

/** What the machine controller did last. */
export interface MachineLastOperation {
  /** `Create`, `Update`, `InPlaceUpdate`, `DrainNode`, `HealthCheck` or `Delete`. */
  readonly type?: string;
  /** State of the operation. */
  readonly state?: 'Processing' | 'Failed' | 'Successful';
  /** Human-readable description. */
  readonly description?: string;
  /** Error code from the provider driver. */
  readonly errorCode?: string;
  /** When it last changed. */
  readonly lastUpdateTime?: Timestamp;
}

/**
 * Observed state of a Machine.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface MachineStatus {
  /** Copy of the node's conditions. */
  readonly conditions?: readonly Condition[];
  /** Current phase and its timing. */
  readonly currentStatus?: {
    /** Current phase. */
    readonly phase?: MachinePhase;
    /** Whether a timeout of this phase is running. */
    readonly timeoutActive?: boolean;
    /** When the phase last changed: what timeouts count from. */
    readonly lastUpdateTime?: Timestamp;
    /** Until when a failed machine is kept. */
    readonly preserveExpiryTime?: Timestamp;
  };
  /** What the machine controller did last. */
  readonly lastOperation?: MachineLastOperation;
  /** State saved by the provider driver. */
  readonly lastKnownState?: string;
  /** Network addresses. Only set if there is no target cluster. */
  readonly addresses?: readonly {
    /** `Hostname`, `InternalIP` or `ExternalIP`. */
    readonly type: string;
    /** Host name or IP address. */
    readonly address: string;
  }[];
}

/**
 * The machine behind a node. Its `node` label names the node.
 *
 * @source machine-controller-manager, pkg/apis/machine/v1alpha1
 */
export interface Machine extends KubernetesObject<'machine.sapcloud.io/v1alpha1', 'Machine'> {
  /** Desired state. */
  readonly spec: MachineSpec;
  /** Observed state. */
  readonly status?: MachineStatus;
}

/** A machine that failed, as its set and deployment report it. */
export interface FailedMachine {
  /** Name of the machine. */
  readonly name?: string;
  /** The provider's id of the machine. */
  readonly providerID?: string;
  /** Name of its set. */
  readonly ownerRef?: string;
  /** What failed. */
  readonly lastOperation?: MachineLastOperation;
}

/**
 * Provider settings for creating machines. Pointing a deployment to a new class starts an update.
 */
export interface MachineClass extends KubernetesObject<
  'machine.sapcloud.io/v1alpha1',
  'MachineClass'
> {
  /** Name of the provider driver. */
  readonly provider?: string;
  /** The provider driver's own section. */
  readonly providerSpec?: unknown;
  /** User data of new machines. */
  readonly secretRef?: SecretReference;
  /** Credentials for the infrastructure. */
  readonly credentialsSecretRef?: SecretReference;
  /** What the autoscaler assumes of a node that does not exist yet. */
  readonly nodeTemplate?: {
    /** Resources of a machine. */
    readonly capacity?: Readonly<Record<string, string | number>>;
    /** Resources that are not backed by hardware. */
    readonly virtualCapacity?: Readonly<Record<string, string | number>>;
    /** The infrastructure's type of machine. */
    readonly instanceType?: string;
    /** Region of the machine. */
    readonly region?: string;
    /** Availability zone of the machine. */
    readonly zone?: string;
    /** CPU architecture. */
    readonly architecture?: string;
  };
}
