import { isKubeError } from '../client/error.js';
import type { CallOptions, KubeClient } from '../client/port.js';
import type { Clock } from '../clock/clock.js';
import { startTimeLimit } from '../clock/time-limit.js';
import { type Lease, leases, type LeaseSpec, releasedSpec, specHeldBy } from './lease.js';

interface LeaseLockOptions {
  readonly client: Pick<KubeClient, 'get' | 'create' | 'replace'>;
  readonly namespace: string;
  readonly name: string;
  readonly identity: string;
  readonly leaseMilliseconds: number;
  /** Time limit of each request. */
  readonly requestMilliseconds: number;
  readonly clock: Clock;
}

/** The spec of the Lease as this process last saw it. */
interface ObservedSpec {
  readonly json: string;
  readonly holder: string | undefined;
  /** When this process first saw this spec, in monotonic milliseconds. */
  readonly since: number;
}

/** Reads and writes the Lease for one candidate. */
export class LeaseLock {
  /** The Lease that the next write builds on. If undefined, it must be read first. */
  private cached: Lease | undefined;
  private observed: ObservedSpec = { json: '', holder: undefined, since: -Infinity };

  constructor(private readonly options: LeaseLockOptions) {}

  /**
   * Resolves with the monotonic time from which the lease counts, or with undefined if another
   * candidate holds it. Rejects with a `KubeError`.
   */
  async tryAcquireOrRenew(signal: AbortSignal): Promise<number | undefined> {
    // Renewing needs no read: the write carries the version of our own last write.
    const isRenewal = this.cached?.spec?.holderIdentity === this.options.identity;
    const current = isRenewal ? this.cached : await this.read(signal);
    if (current?.spec !== undefined && this.isHeldByAnother(current.spec)) return undefined;
    try {
      return await this.writeAsHolder(current, signal);
    } catch (error) {
      // The write may have arrived all the same, or another candidate may have written first.
      this.cached = undefined;
      throw error;
    }
  }

  /** Does nothing unless the lease is still ours. */
  async release(): Promise<void> {
    const { client, identity, clock } = this.options;
    const current = this.cached ?? (await this.read());
    if (current?.spec?.holderIdentity !== identity) return;
    const lease: Lease = { ...current, spec: releasedSpec(current.spec, clock.now()) };
    this.observe(await this.request((call) => client.replace<Lease>(leases, lease, call)));
  }

  lastSeenHolder(): string | undefined {
    return this.observed.holder;
  }

  /**
   * The clocks of two machines may differ, so `renewTime` is not compared with ours. A lease
   * expires once we have seen it unchanged for its whole duration.
   */
  private isHeldByAnother({ holderIdentity = '', leaseDurationSeconds = 0 }: LeaseSpec): boolean {
    const { identity, clock } = this.options;
    if (holderIdentity === '' || holderIdentity === identity) return false;
    return clock.monotonic() - this.observed.since < leaseDurationSeconds * 1000;
  }

  private async read(signal?: AbortSignal): Promise<Lease | undefined> {
    const { client, namespace, name } = this.options;
    try {
      const get = (call: CallOptions) => client.get<Lease>(leases, { namespace, name }, call);
      const lease = await this.request(get, signal);
      this.observe(lease);
      return lease;
    } catch (error) {
      if (isKubeError(error) && error.code === 404) return undefined;
      throw error;
    }
  }

  /** Resolves with the time of sending: others may see the write long before its answer comes. */
  private async writeAsHolder(current: Lease | undefined, signal: AbortSignal): Promise<number> {
    const { client, namespace, name, identity, leaseMilliseconds, clock } = this.options;
    const sentAt = clock.monotonic();
    const lease: Lease = {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { namespace, name },
      ...current,
      spec: specHeldBy(identity, current?.spec, Math.ceil(leaseMilliseconds / 1000), clock.now()),
    };
    const write = (call: CallOptions) =>
      current === undefined
        ? client.create<Lease>(leases, lease, call)
        : client.replace<Lease>(leases, lease, call);
    this.observe(await this.request(write, signal));
    return sentAt;
  }

  private observe(lease: Lease): void {
    const json = JSON.stringify(lease.spec ?? {});
    this.cached = lease;
    if (json === this.observed.json) return;
    const holder = lease.spec?.holderIdentity || undefined;
    this.observed = { json, holder, since: this.options.clock.monotonic() };
  }

  private async request(
    send: (call: CallOptions) => Promise<Lease>,
    signal?: AbortSignal,
  ): Promise<Lease> {
    const { clock, requestMilliseconds } = this.options;
    const limit = startTimeLimit(clock, requestMilliseconds, signal);
    try {
      // A client that knows the limit begins no retry that would outlast it.
      return await send({ signal: limit.signal, timeoutMilliseconds: requestMilliseconds });
    } finally {
      limit.release();
    }
  }
}
