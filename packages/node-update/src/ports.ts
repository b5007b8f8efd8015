import type { Node, Pod, Secret } from '@gardener-inplace/api';
import type { Logger } from '@gardener-inplace/kube-runtime';

/** Paths are absolute on the node; an adapter may map them below another directory. */
export interface FileSystem {
  /** `undefined` when there is no such file. */
  read(path: string): Promise<Uint8Array | undefined>;
  /**
   * All or nothing, also across a power failure: temporary file, fsync, rename, fsync of the
   * directory.
   */
  write(path: string, content: Uint8Array | string, mode: number): Promise<void>;
  /** Removes a file. Succeeds if it does not exist, and leaves a directory alone. */
  remove(path: string): Promise<void>;
  /** Removes a directory and what is in it; absent is fine. */
  removeTree(path: string): Promise<void>;
  /** Removes a directory only when nothing is in it. */
  removeEmptyDirectory(path: string): Promise<void>;
  /** Creates a directory and its parents with mode 0755. Succeeds if it exists. */
  makeDirectory?(path: string): Promise<void>;
  /**
   * The names in a directory; none if it does not exist. Without this method, only the config's own
   * files are found by name.
   */
  list?(directory: string): Promise<readonly string[]>;
  /** Without this method the file is read to find out. */
  exists?(path: string): Promise<boolean>;
  /**
   * Where the path leads once links among its directories are resolved. Two paths of one file give
   * the same result.
   */
  locate?(path: string): Promise<string>;
  /** The file's permission bits; `undefined` when there is no such file. */
  modeOf?(path: string): Promise<number | undefined>;
  /**
   * Copies a file with the guarantees of `write`. Without this method a staged file passes through
   * memory.
   */
  copy?(from: string, to: string, mode: number): Promise<void>;
  /**
   * Bytes of the file system that holds the path; `undefined` if there is no such path. Without
   * this method the disk is never short.
   */
  space?(path: string): Promise<{ readonly free: number; readonly total: number } | undefined>;
}

/**
 * The init system. Every call resolves when the job is finished and rejects when it failed. The
 * agent sets no time limit.
 */
export interface ServiceManager {
  daemonReload(): Promise<void>;
  enable(unit: string): Promise<void>;
  disable(unit: string): Promise<void>;
  stop(unit: string): Promise<void>;
  restart(unit: string): Promise<void>;
  /**
   * What runs for the unit now; `undefined` when the init system doesn't say. Without it, a kubelet
   * has to pass its health check for longer.
   */
  process?(unit: string): Promise<UnitProcess | undefined>;
  /** The state of each unit, in the same order; `undefined` if the init system does not say. */
  states?(units: readonly string[]): Promise<readonly UnitState[] | undefined>;
}

/** A unit's properties, as systemd names them. */
export interface UnitState {
  readonly unit: string;
  readonly loadState: string;
  readonly activeState: string;
  readonly subState: string;
  readonly result: string;
  /**
   * It is normally inactive: a oneshot service, one that another unit triggers, or one whose
   * conditions were not met.
   */
  readonly runsOnDemand: boolean;
  /** When the state last changed, in milliseconds on the monotonic clock. */
  readonly changed: number | undefined;
  /** A job for the unit is queued or running. */
  readonly hasJob?: boolean;
  /** Differs for each start of the unit. */
  readonly invocation?: string | undefined;
  /** How often the init system has restarted the unit after it ended. */
  readonly restarts?: number | undefined;
  /** If the unit is inactive: it did not get there by finishing its work. */
  readonly wasStopped?: boolean;
}

/** The main process of a systemd unit, as far as the agent needs it to notice restarts. */
export interface UnitProcess {
  /** 0 when none runs. */
  readonly mainPID: number;
  /** Pause before the init system starts the unit again after its process ended. */
  readonly restartMilliseconds: number;
}

/** A program to run with its arguments and time limit. */
export interface CommandRequest {
  readonly command: string;
  readonly args: readonly string[];
  readonly deadlineMilliseconds: number;
  /**
   * Travels in the child's environment, so that the command is found again after the agent was
   * killed.
   */
  readonly attempt: string;
  /** Variables that are added to the agent's environment, or replace some of it. Default: none. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** How a program ended, and what it printed. */
export interface CommandResult {
  /** `undefined` when it was killed, could not be started, or ended unseen. */
  readonly exitCode: number | undefined;
  /** Standard output and error, in order; only the end when there was much. */
  readonly output: string;
  /** Why there is no exit code. */
  readonly problem?: string;
  /** It was asked to end before it exited, so its exit code may be that of a trap. */
  readonly wasSignalled?: boolean;
}

/** What is known of a command that no agent saw to its end. */
export interface CommandTrace {
  /** How it ended; absent when it was killed before it could. */
  readonly result?: CommandResult;
}

/** Runs programs, never through a shell. */
export interface CommandRunner {
  /**
   * Never rejects for what the program does. Rejects with the signal's reason when aborted; the
   * program then keeps running.
   */
  run(request: CommandRequest, signal: AbortSignal): Promise<CommandResult>;
  /**
   * Whether a command of that attempt, or a child of it, is alive. A daemon that it has left does
   * not count.
   */
  isRunning(attempt: string): Promise<boolean>;
  /** Ends what is alive of that attempt. */
  stop(attempt: string): Promise<void>;
  /**
   * What became of a command of that attempt that is no longer alive, also after a reboot;
   * `undefined` when it never began. Without this method a command that ended unseen counts as
   * killed, and runs again.
   */
  traceOf?(attempt: string): Promise<CommandTrace | undefined>;
}

/** The API server, seen from one node. Reads are live: no cache stands between. */
export interface NodeApi {
  getNode(): Promise<Node | undefined>;
  /**
   * JSON merge patch. `undefined` when its resourceVersion was stale: read again and decide again.
   */
  patchNode(body: object): Promise<Node | undefined>;
  getSecret(name: string): Promise<Secret | undefined>;
  /**
   * `spec.renewTime` of the kubelet's Lease; `undefined` if there is none, or the agent may not
   * read it.
   */
  getLeaseRenewal?(): Promise<string | undefined>;
  /** Every pod bound to this node. */
  listPods(): Promise<readonly Pod[]>;
  /** Deletes the pod with that UID. Succeeds if it is already gone. */
  deletePod(pod: PodReference): Promise<void>;
  /** Calls back whenever the Node may have changed. Keeps trying until the signal ends it. */
  watchNode(changed: () => void, signal: AbortSignal): void;
  watchSecret(name: string, changed: () => void, signal: AbortSignal): void;
  /** What a working watch last delivered. With these two methods an idle agent makes no reads. */
  watchedNode?(): Node | undefined;
  watchedSecret?(name: string): Secret | undefined;
}

/** Identifies one pod. The UID tells it from a replacement with the same name. */
export interface PodReference {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

/** The agent's source of time. Use `systemClock` on a real node. */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /**
   * Milliseconds that no correction of the clock changes, comparable within one boot. Deadlines use
   * it; without it, they use `now`.
   */
  monotonic?(): number;
  /** Rejects with the signal's reason when it is aborted. */
  sleep(milliseconds: number, signal: AbortSignal): Promise<void>;
}

/** Reads which machine this is, what it runs and whether it has rebooted. */
export interface HostInfo {
  /** Text of /etc/os-release; `undefined` when there is none. */
  osRelease(): Promise<string | undefined>;
  hostname(): Promise<string>;
  /** An id that changes with every boot. */
  bootID(): Promise<string>;
  /** The agent's `PATH`. */
  searchPath?(): string | undefined;
}

/** Tells whether the kubelet is healthy, for example after its restart. */
export interface KubeletProbe {
  /** One request; never rejects except for an aborted signal. */
  check(signal: AbortSignal): Promise<{ readonly healthy: boolean; readonly detail: string }>;
}

/** A client certificate from the cluster's signer, with a new key. */
export interface CertificateRequester {
  request(subject: CertificateSubject, signal: AbortSignal): Promise<ClientCertificate>;
}

/** Both PEM. */
export interface ClientCertificate {
  readonly certificate: string;
  readonly key: string;
}

/**
 * The user (`commonName`) and group (`organization`) that a client certificate is requested for.
 */
export interface CertificateSubject {
  readonly commonName: string;
  readonly organization: string;
}

/** Access to the API server with another kubeconfig: a new one for the agent, or the kubelet's. */
export interface KubeconfigAccess {
  /**
   * Why it can't be used now; `undefined` when the server takes it. Rejects only with the signal's
   * reason.
   */
  refusalOf(kubeconfig: string, signal: AbortSignal): Promise<string | undefined>;
  /** A client certificate, asked for with that kubeconfig. */
  request(
    kubeconfig: string,
    subject: CertificateSubject,
    signal: AbortSignal,
  ): Promise<ClientCertificate>;
}

/** Copies tokens from Secrets to files, for example after a rotation of the service account key. */
export interface TokenSync {
  /** Fetches every configured token again; resolves once the files are written. */
  sync(signal: AbortSignal): Promise<void>;
}

/** Files that arrive inside a container image, such as the kubelet's binary. */
export interface ImageExtractor {
  /** Puts the file in place with the same guarantees as `FileSystem.write`. */
  extract(file: ImageFile, signal: AbortSignal): Promise<void>;
  /** Downloads an image. Without this method a new sandbox image is not staged. */
  pull?(image: string, signal: AbortSignal): Promise<void>;
  /**
   * Whether the node has the image. With this method and `remove`, images that were staged in vain
   * are removed.
   */
  has?(image: string, signal: AbortSignal): Promise<boolean>;
  /** Succeeds if the node does not have the image. */
  remove?(image: string): Promise<void>;
}

/** A file inside a container image, with the path and mode that it gets on the node. */
export interface ImageFile {
  readonly image: string;
  readonly filePathInImage: string;
  readonly destination: string;
  readonly mode: number;
}

/** The containerd binary of the node. */
export interface ContainerdProgram {
  /** Output of `containerd config default`. */
  defaultConfig(signal: AbortSignal): Promise<string>;
  /** Output of `containerd --version`. */
  version(signal: AbortSignal): Promise<string>;
}

/** Tests a registry mirror before containerd is pointed at it. */
export interface RegistryProbe {
  /**
   * Why the URL does not answer; `undefined` for any HTTP status. TLS is verified, against
   * `authorities` (PEM) if there are any.
   */
  probe(
    url: string,
    authorities: readonly Uint8Array[],
    signal: AbortSignal,
  ): Promise<string | undefined>;
}

/**
 * Collects what is wrong on the node. A source, such as `reconcile` or `tokens`, names one activity
 * of the agent. Never throws.
 */
export interface ProblemReporter {
  /** Replaces what this source reported before. An AggregateError counts as several problems. */
  report(source: string, error: unknown): void;
  /** The source works again. */
  clear(source: string): void;
}

/**
 * The agent's interfaces to the host and the cluster. Optional ones are needed only for the
 * corresponding feature.
 */
export interface Ports {
  readonly files: FileSystem;
  readonly services: ServiceManager;
  readonly commands: CommandRunner;
  readonly api: NodeApi;
  readonly clock: Clock;
  readonly host: HostInfo;
  readonly kubelet: KubeletProbe;
  readonly certificates?: CertificateRequester;
  /** Without it new kubeconfigs are not tried. */
  readonly access?: KubeconfigAccess;
  /** The cluster's present CAs (PEM), for nodes without the file `clusterCA`. */
  readonly authorities?: () => Promise<Uint8Array | undefined>;
  readonly tokens?: TokenSync;
  readonly images?: ImageExtractor;
  readonly containerd?: ContainerdProgram;
  readonly registries?: RegistryProbe;
  /** Without it problems are only logged. */
  readonly problems?: ProblemReporter;
  readonly logger: Pick<Logger, 'info' | 'error'>;
}
