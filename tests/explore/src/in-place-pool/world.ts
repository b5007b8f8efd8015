// The ground truth of a pool that reboots its hosts. Hosts begin with kernel 0, and round N brings
// kernel N. Times are minutes.
import type { InPlacePool, Node } from '@gardener-inplace/api';
import type { Subject } from '../subject.js';

export type Disturbance =
  | 'downgrade'
  | 'repair'
  | 'join'
  | 'outage'
  | 'early outage'
  | 'pause'
  | 'late crash'
  | 'cancel';

export interface InPlacePoolConfiguration {
  readonly name: string;
  readonly nodes: number;
  readonly maxUnavailable: number;
  readonly hasCanary: boolean;
  /** The kernel on which the application crashes until it is repaired. */
  readonly badKernel: 1 | 2 | 'none';
  /** The application is a DaemonSet, or has so many pods, which begin on the first nodes. */
  readonly replicas: number | 'DaemonSet';
  readonly disturbances: readonly Disturbance[];
  /** The maximum number of disturbances in one run. */
  readonly faults: number;
  readonly cap: number;
}

export interface Model {
  readonly subject: Subject;
  readonly configuration: InPlacePoolConfiguration;
}

export interface Host {
  readonly name: string;
  readonly node: Node;
  readonly kernel: number;
  readonly needsReboot: boolean;
  /** The last round in which the pool updated it, and when. */
  readonly updatedIn?: number;
  readonly updatedAt?: number;
  readonly isDown?: boolean;
}

/** A pod of the application. */
export interface Replica {
  readonly host: string;
  readonly createdAt: number;
  readonly isCrashing: boolean;
  /** Since when it has been running, or crashing. */
  readonly since: number;
  /** It crashes for a reason of its own, on any kernel. */
  readonly isBroken?: boolean;
}

/** The oracle's memory that one node has to go first. */
interface FirstNodeWait {
  readonly after: 'new round' | 'past fault';
  /** The node that has started since. */
  readonly first?: string;
}

export interface World {
  readonly time: number;
  readonly round: number;
  readonly pool: InPlacePool;
  readonly hosts: readonly Host[];
  readonly replicas: readonly Replica[];
  readonly isRepaired: boolean;
  readonly faultsLeft: number;
  /** Set while one node has to go first: in a new round, or after a host was unhealthy. */
  readonly firstNodeWait?: FirstNodeWait | undefined;
  /** The first invariant that was broken. */
  readonly problem?: string | undefined;
}

export const rounds = 2;
/**
 * Longer than the five minutes after which a failure counts, so that a host can become unhealthy
 * during a soak.
 */
export const soakMinutes = 7;

export const hostNamed = ({ hosts }: World, name: string): Host =>
  hosts.find((host) => host.name === name)!;

export const withHost = (world: World, name: string, change: Partial<Host>): World => ({
  ...world,
  hosts: world.hosts.map((host) => (host.name === name ? { ...host, ...change } : host)),
});

export const isCordoned = ({ node }: Host): boolean => node.spec?.unschedulable === true;

export const isComplete = ({ pool }: World): boolean =>
  pool.status?.conditions?.some(({ type, status }) => type === 'Complete' && status === 'True') ===
  true;
