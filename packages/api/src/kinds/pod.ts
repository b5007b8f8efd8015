import type {
  Condition,
  Integer,
  KubernetesObject,
  QuantityString,
  StringMap,
  Timestamp,
} from './meta.js';

/**
 * An object of which only some optional fields are typed. It may have any others, and may be an
 * instance of a client's class.
 */
type Partly<Fields> = (Fields & { readonly [field: string]: unknown }) | (Fields & object);

/** What a container, or a pod as a whole, needs and may use. */
export interface ResourceRequirements {
  /** Quantities that the scheduler keeps for it, by resource. */
  readonly requests?: Readonly<Record<string, QuantityString>>;
  /** Quantities that it may use at most, by resource. */
  readonly limits?: Readonly<Record<string, QuantityString>>;
  /** Claims of the pod on devices that it uses. */
  readonly claims?: readonly {
    /** Name of the claim in the pod. */
    readonly name: string;
    /** Which request of the claim. Default: all of them. */
    readonly request?: string;
  }[];
}

/**
 * A container, as far as it matters where its pod may run.
 *
 * @open
 */
export interface Container {
  /** Unique in the pod. */
  readonly name: string;
  /** Container image. */
  readonly image?: string;
  /** Overrides that of the pod; `Always` makes an init container a sidecar. */
  readonly restartPolicy?: string;
  /** KEP-5532: what a container's exit does to the pod. */
  readonly restartPolicyRules?: readonly {
    /** `Restart` or `RestartAllContainers`. */
    readonly action: string;
    /** For which exits the rule holds. */
    readonly exitCodes?: {
      /** `In` or `NotIn`. */
      readonly operator: string;
      /** Exit codes, 0 to 255. */
      readonly values?: readonly Integer[];
    };
  }[];
  /** What it needs and may use. */
  readonly resources?: ResourceRequirements;
  /** Volumes of the pod that it sees. */
  readonly volumeMounts?: readonly {
    /** Name of the volume in the pod. */
    readonly name: string;
    /** Where the container sees it. */
    readonly mountPath?: string;
    /** Options of the mount on the node. */
    readonly bindMountOptions?: readonly string[];
  }[];
  /**
   * Whether it uses the node's cgroup namespace. Absent: the runtime decides. @since Kubernetes
   * 1.38
   */
  readonly hostCgroupNamespace?: boolean;
  /** Its security settings. Only those that need a declared feature are typed. */
  readonly securityContext?: Partly<{
    /** Overrides the pod's seccomp profile. */
    readonly seccompProfile?: {
      /** `RuntimeDefault`, `Unconfined`, `Localhost` or, since Kubernetes 1.38, `OCI`. */
      readonly type?: string;
    };
    /** Its access to the cgroup file system. @since Kubernetes 1.38 */
    readonly cgroupOptions?: {
      /** `ReadOnly` or `ReadWrite`. */
      readonly mountMode?: string;
    };
  }>;
}

/**
 * A volume of a pod: a name and one source.
 *
 * @open
 */
export interface PodVolume {
  /** Unique in the pod. */
  readonly name: string;
  /** A folder that lives and dies with the pod. */
  readonly emptyDir?: {
    /** `Memory` keeps it off the disk. */
    readonly medium?: string;
    /** Bytes; a pod that exceeds it is evicted. */
    readonly sizeLimit?: QuantityString;
  };
  /** Storage that outlives the pod: a drain waits until it is detached. */
  readonly persistentVolumeClaim?: {
    /** Name of the claim, in the pod's namespace. */
    readonly claimName: string;
  };
  readonly [source: string]: unknown;
}

/** Lets a pod onto nodes with a taint. What is absent matches everything. */
export interface Toleration {
  /** Key of the taint. Absent, with operator `Exists`: every taint. */
  readonly key?: string;
  /** `Equal` (default), `Exists`, or `Gt` and `Lt` for a taint with a greater or lesser integer. */
  readonly operator?: string;
  /** What the value of the taint is compared with, unless the operator is `Exists`. */
  readonly value?: string;
  /** Effect of the taint. Absent: each. */
  readonly effect?: string;
  /** For effect `NoExecute`: seconds before the pod has to go anyway. Absent: it stays. */
  readonly tolerationSeconds?: Integer;
}

/**
 * What a pod runs, and what it asks of its node.
 *
 * @open
 */
export interface PodSpec {
  /** Where it runs; absent until scheduled. */
  readonly nodeName?: string;
  /** Run side by side; at least one. */
  readonly containers?: readonly Container[];
  /** Run in order before the containers. Sidecars keep running. */
  readonly initContainers?: readonly Container[];
  /** Debug containers added to a running pod. */
  readonly ephemeralContainers?: readonly Container[];
  /** What containers may mount. */
  readonly volumes?: readonly PodVolume[];
  /** Whether the pod uses the node's network. Default false. */
  readonly hostNetwork?: boolean;
  /** False: the pod has a user namespace of its own. Default true. */
  readonly hostUsers?: boolean;
  /** Resources of the pod as a whole. @since Kubernetes 1.34 by default */
  readonly resources?: ResourceRequirements;
  /** `Always` (default), `OnFailure` or `Never`. */
  readonly restartPolicy?: string;
  /** Higher is more important. Filled from the class. */
  readonly priority?: Integer;
  /** Name of the PriorityClass. `system-node-critical` is the highest. */
  readonly priorityClassName?: string;
  /** Seconds between being asked to end and being killed. Default 30. */
  readonly terminationGracePeriodSeconds?: Integer;
  /** Labels that its node must have. */
  readonly nodeSelector?: StringMap;
  /** Taints that the pod tolerates. */
  readonly tolerations?: readonly Toleration[];
  /**
   * `Default`, or `Isolated` for a pod that is not attached to the pod network. @since Kubernetes
   * 1.38
   */
  readonly podNetwork?: string;
  /** Security settings of all containers. Only those that need a declared feature are typed. */
  readonly securityContext?: Partly<{
    /** Restricts the system calls of the containers. */
    readonly seccompProfile?: {
      /** `RuntimeDefault`, `Unconfined`, `Localhost` or, since Kubernetes 1.38, `OCI`. */
      readonly type?: string;
    };
  }>;
}

/**
 * Why a container is not running.
 *
 * @open
 */
export interface ContainerStateWaiting {
  /** One word in CamelCase, such as `CrashLoopBackOff`. */
  readonly reason?: string;
}

/**
 * Whether a container is waiting, running or terminated.
 *
 * @open
 */
export interface ContainerState {
  /** Set while it waits to be started or restarted. */
  readonly waiting?: ContainerStateWaiting;
}

/**
 * The status of one container.
 *
 * @open
 */
export interface ContainerStatus {
  /** Name of the container. */
  readonly name?: string;
  /** Its current state. */
  readonly state?: ContainerState;
}

/**
 * Observed state of a Pod.
 *
 * @open
 */
export interface PodStatus {
  /** `Succeeded` and `Failed` are over: a drain need not wait for them. */
  readonly phase?: 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Unknown';
  /** `Guaranteed`, `Burstable` or `BestEffort`, by what it requests. */
  readonly qosClass?: string;
  /** Among them `Ready` and `DisruptionTarget`. */
  readonly conditions?: readonly Condition[];
  /** One word in CamelCase, such as `Evicted`. */
  readonly reason?: string;
  /** Human-readable description. */
  readonly message?: string;
  /** When the kubelet took it on. */
  readonly startTime?: Timestamp;
  /** One entry for each container. */
  readonly containerStatuses?: readonly ContainerStatus[];
  /** One entry for each init container. */
  readonly initContainerStatuses?: readonly ContainerStatus[];
  /**
   * CPU and memory of the node that the pod got through device claims. The scheduler sets
   * it. @since Kubernetes 1.38
   */
  readonly extraNodeAllocatableResources?: readonly {
    /** The container that gets them; empty for the whole pod. */
    readonly containerName?: string;
    /** Quantities that are added to its requests, by resource. */
    readonly requests?: Readonly<Record<string, QuantityString>>;
    /** Quantities that are added to its limits, by resource. */
    readonly limits?: Readonly<Record<string, QuantityString>>;
  }[];
}

/** The Pod fields that matter for draining and for declared features. */
export interface Pod extends KubernetesObject<'v1', 'Pod'> {
  /** What it runs. */
  readonly spec?: PodSpec;
  /** Observed state, as reported by the kubelet. */
  readonly status?: PodStatus;
}
