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
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { decodeNode } from '@gardener-inplace/node-state';

/** Reads the agents' Secrets. It keeps only their checksums, never their data. */
export interface AgentSecrets {
  /** Reads the checksum of the configuration. Undefined if the Secret is unreadable or has none. */
  readChecksum(secret: ObjectReference, signal: AbortSignal): Promise<string | undefined>;
  /**
   * Reads what the agents are to install, such as `kubelet 1.36.2, OS 1592.4.0`. Undefined while
   * the Secret may still be that of the previous template, because a node that waits for its update
   * has already applied it. It rejects if the Secret cannot be read.
   */
  readVersions(secret: ObjectReference, nodes: readonly Node[]): Promise<string | undefined>;
}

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

export function createAgentSecrets(
  target: Pick<KubeClient, 'get'>,
  log: Pick<Logger, 'warn'>,
  clock: Clock = systemClock,
): AgentSecrets {
  const cachedChecksums = new Map<string, CachedChecksum>();
  const unchangedChecksums = new Map<string, UnchangedChecksum>();
  const secretsWarnedAbout = new Set<string>();

  async function readChecksum(
    reference: ObjectReference,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const key = secretKeyOf(reference);
    const cached = cachedChecksums.get(key);
    if (cached !== undefined && clock.monotonic() < cached.expiresAt) return cached.checksum;

    const { checksum, cacheMilliseconds } = await fetchChecksum(reference, signal);
    cachedChecksums.set(key, { checksum, expiresAt: clock.monotonic() + cacheMilliseconds });
    return checksum;
  }

  async function fetchChecksum(
    reference: ObjectReference,
    signal: AbortSignal,
  ): Promise<ChecksumRead> {
    try {
      const secret = await target.get<Secret>(resources.secrets, reference, { signal });
      const checksum = checksumOf(secret);
      if (checksum === undefined) return { checksum, cacheMilliseconds: slowRetryMilliseconds };
      return { checksum, cacheMilliseconds: checksumCacheMilliseconds };
    } catch (error) {
      if (signal.aborted || !isKubeError(error)) throw error;

      // The code is 0 if there is no HTTP status, as after a network error.
      const isTransient = error.code === 0 || error.code === 429 || error.code >= 500;
      if (isTransient) return { checksum: undefined, cacheMilliseconds: checksumCacheMilliseconds };

      warnOnce(secretKeyOf(reference), error);
      return { checksum: undefined, cacheMilliseconds: slowRetryMilliseconds };
    }
  }

  function warnOnce(secret: string, err: unknown): void {
    if (secretsWarnedAbout.has(secret)) return;
    log.warn(
      { err, secret },
      "Secret of a pool's node agents can't be read: updates by Gardener's own agent stay unconfirmed; allow the controller to get it",
    );
    secretsWarnedAbout.add(secret);
  }

  async function readVersions(
    reference: ObjectReference,
    nodes: readonly Node[],
  ): Promise<string | undefined> {
    const secret = await target.get<Secret>(resources.secrets, reference);
    const checksum = checksumOf(secret);
    const isUnchanged =
      checksum !== undefined && nodes.some((node) => isCandidateWithChecksum(node, checksum));
    if (!isUnchanged) {
      unchangedChecksums.delete(reference.name);
      return parseVersions(secret);
    }

    const previous = unchangedChecksums.get(reference.name);
    const since = previous?.checksum === checksum ? previous.since : clock.monotonic();
    unchangedChecksums.set(reference.name, { checksum, since });

    const mayStillChange = clock.monotonic() - since < configurationLagMilliseconds;
    return mayStillChange ? undefined : parseVersions(secret);
  }

  return { readChecksum, readVersions };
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
