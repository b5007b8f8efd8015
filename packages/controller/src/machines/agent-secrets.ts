// Reads the Secret from which the node agents of a Gardener pool get their OperatingSystemConfig.
// The controller needs its checksum to confirm an update, and its versions for checks and hooks.
import {
  inPlaceSpecOf,
  marks,
  type Node,
  type OperatingSystemConfig,
  resources,
  type Secret,
} from '@gardener-inplace/api';
import { versionsText } from '@gardener-inplace/api/internal';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  type Logger,
  type ObjectReference,
} from '@gardener-inplace/kube-runtime';
import { parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { decodeNode } from '@gardener-inplace/node-state';

interface ChecksumRead {
  readonly checksum: string | undefined;
  /** How long to cache this result. */
  readonly cacheMilliseconds: number;
}

interface CachedChecksum {
  readonly checksum: string | undefined;
  readonly expiresAt: number;
}

/** A checksum that waiting nodes have already applied, and when that was first noticed. */
interface UnchangedChecksum {
  readonly checksum: string;
  readonly since: number;
}

/** A checksum is cached, because a pool is reconciled many times a second during a rollout. */
const checksumCacheMilliseconds = 2000;
/** A missing permission, Secret or checksum needs a manual fix, so retries are slow. */
const slowRetryMilliseconds = 60_000;
/**
 * gardenlet may write the configuration after the template. After this long, an unchanged
 * configuration counts as the new one. The planner waits just as long.
 */
const configurationLagMilliseconds = 10 * 60_000;

/** Reads and caches the checksums of the agents' configurations. It never keeps a Secret's data. */
export class AgentChecksums {
  private readonly cache = new Map<string, CachedChecksum>();
  private readonly secretsWarnedAbout = new Set<string>();

  constructor(
    private readonly target: Pick<KubeClient, 'get'>,
    private readonly log: Pick<Logger, 'warn'>,
    private readonly clock: Clock,
  ) {}

  /** Resolves with undefined if the Secret is unreadable or has no checksum. */
  async read(reference: ObjectReference, signal: AbortSignal): Promise<string | undefined> {
    const key = secretKeyOf(reference);
    const cached = this.cache.get(key);
    if (cached !== undefined && this.clock.monotonic() < cached.expiresAt) return cached.checksum;

    const { checksum, cacheMilliseconds } = await this.fetch(reference, signal);
    this.cache.set(key, { checksum, expiresAt: this.clock.monotonic() + cacheMilliseconds });
    return checksum;
  }

  private async fetch(reference: ObjectReference, signal: AbortSignal): Promise<ChecksumRead> {
    try {
      const secret = await this.target.get<Secret>(resources.secrets, reference, { signal });
      const checksum = checksumOf(secret);
      if (checksum === undefined) return { checksum, cacheMilliseconds: slowRetryMilliseconds };
      return { checksum, cacheMilliseconds: checksumCacheMilliseconds };
    } catch (error) {
      if (signal.aborted || !isKubeError(error)) throw error;

      // The code is 0 if there is no HTTP status, as after a network error.
      const isTransient = error.code === 0 || error.code === 429 || error.code >= 500;
      if (isTransient) return { checksum: undefined, cacheMilliseconds: checksumCacheMilliseconds };

      this.warnOnce(secretKeyOf(reference), error);
      return { checksum: undefined, cacheMilliseconds: slowRetryMilliseconds };
    }
  }

  private warnOnce(secret: string, err: unknown): void {
    if (this.secretsWarnedAbout.has(secret)) return;
    this.log.warn(
      { err, secret },
      "Secret of a pool's node agents can't be read: updates by Gardener's own agent stay unconfirmed; allow the controller to get it",
    );
    this.secretsWarnedAbout.add(secret);
  }
}

/** Reads what the agents are to install, such as `kubelet 1.36.2, OS 1592.4.0`. */
export class AgentVersions {
  /** By the name of the Secret. */
  private readonly unchangedChecksums = new Map<string, UnchangedChecksum>();

  constructor(
    private readonly target: Pick<KubeClient, 'get'>,
    private readonly clock: Clock,
  ) {}

  /**
   * Resolves with undefined while the Secret may still be that of the previous template, because a
   * node that waits for its update has already applied it. Rejects if the Secret cannot be read.
   */
  async read(reference: ObjectReference, nodes: readonly Node[]): Promise<string | undefined> {
    const secret = await this.target.get<Secret>(resources.secrets, reference);
    const checksum = checksumOf(secret);
    const isUnchanged =
      checksum !== undefined && nodes.some((node) => isCandidateWithChecksum(node, checksum));
    if (!isUnchanged) {
      this.unchangedChecksums.delete(reference.name);
      return parseVersions(secret);
    }

    const previous = this.unchangedChecksums.get(reference.name);
    const since = previous?.checksum === checksum ? previous.since : this.clock.monotonic();
    this.unchangedChecksums.set(reference.name, { checksum, since });

    const mayStillChange = this.clock.monotonic() - since < configurationLagMilliseconds;
    return mayStillChange ? undefined : parseVersions(secret);
  }
}

function secretKeyOf({ namespace, name }: ObjectReference): string {
  return `${namespace ?? ''}/${name}`;
}

function checksumOf({ metadata }: Secret): string | undefined {
  return metadata?.annotations?.[marks.secretChecksum];
}

function isCandidateWithChecksum(node: Node, checksum: string): boolean {
  const appliedChecksum = node.metadata?.annotations?.[marks.appliedChecksum];
  return appliedChecksum === checksum && decodeNode(node).phase === 'Candidate';
}

function parseVersions({ data }: Secret): string | undefined {
  const yaml = Buffer.from(data?.['osc.yaml'] ?? '', 'base64').toString();
  const [document] = parseYamlDocuments(yaml);
  const spec = inPlaceSpecOf(document?.value as OperatingSystemConfig).value;
  return versionsText(spec?.kubelet, spec?.operatingSystemVersion);
}
