import {
  inPlaceSpecOf,
  marks,
  type Node,
  type OperatingSystemConfig,
  resources,
  type Secret,
} from '@gardener-inplace/api';
import { versionsText } from '@gardener-inplace/api/helpers';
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

/**
 * Reads the checksum and the versions of a pool's configuration from its agents' Secret. The
 * Secret's data is not kept.
 */
export interface AgentSecrets {
  /** Undefined if the Secret cannot be read or has no checksum. */
  readChecksum(secret: ObjectReference, signal: AbortSignal): Promise<string | undefined>;
  /**
   * What the agents are to install, such as `kubelet 1.36.2, OS 1592.4.0`. Undefined while the
   * Secret may still be that of the former template, because a node that waits for its update has
   * applied it. It rejects if the Secret cannot be read.
   */
  readVersions(secret: ObjectReference, nodes: readonly Node[]): Promise<string | undefined>;
}

/** Cached, because a pool is reconciled many times a second during a rollout. */
const checksumCacheMilliseconds = 2000;
/** A missing permission or Secret needs a manual fix, so retries are slow. */
const refusedMilliseconds = 60_000;

interface Reading {
  readonly checksum: string | undefined;
  readonly keepMilliseconds: number;
}

/**
 * gardenlet may write the configuration after the template. The planner waits as long before it
 * takes an unchanged one for the new one.
 */
const unchangedMilliseconds = 10 * 60_000;

function versionsIn({ data }: Secret): string | undefined {
  const [config] = parseYamlDocuments(Buffer.from(data?.['osc.yaml'] ?? '', 'base64').toString());
  const { kubelet, operatingSystemVersion } =
    inPlaceSpecOf(config?.value as OperatingSystemConfig).value ?? {};
  return versionsText(kubelet, operatingSystemVersion);
}

const waitsWith = (node: Node, checksum: string | undefined): boolean =>
  checksum !== undefined &&
  node.metadata?.annotations?.[marks.appliedChecksum] === checksum &&
  decodeNode(node).phase === 'Candidate';

export function createAgentSecrets(
  target: Pick<KubeClient, 'get'>,
  log: Pick<Logger, 'warn'>,
  clock: Clock = systemClock,
): AgentSecrets {
  const known = new Map<
    string,
    { readonly checksum: string | undefined; readonly until: number }
  >();
  const told = new Set<string>();
  /** By Secret: the checksum that waiting nodes have applied, and when that was first seen. */
  const unchanged = new Map<
    string,
    { readonly checksum: string | undefined; readonly since: number }
  >();
  const read = async (secret: ObjectReference, signal: AbortSignal): Promise<Reading> => {
    try {
      const { metadata } = await target.get<Secret>(resources.secrets, secret, { signal });
      const checksum = metadata?.annotations?.[marks.secretChecksum];
      return {
        checksum,
        keepMilliseconds: checksum === undefined ? refusedMilliseconds : checksumCacheMilliseconds,
      };
    } catch (error) {
      if (signal.aborted || !isKubeError(error)) throw error;
      const isPassing = error.code === 0 || error.code === 429 || error.code >= 500;
      if (isPassing) return { checksum: undefined, keepMilliseconds: checksumCacheMilliseconds };
      const name = `${secret.namespace ?? ''}/${secret.name}`;
      if (!told.has(name)) {
        log.warn(
          { err: error, secret: name },
          "Secret of a pool's node agents can't be read: updates by Gardener's own agent stay unconfirmed; allow the controller to get it",
        );
      }
      told.add(name);
      return { checksum: undefined, keepMilliseconds: refusedMilliseconds };
    }
  };
  return {
    async readVersions(reference, nodes) {
      const secret = await target.get<Secret>(resources.secrets, reference);
      const checksum = secret.metadata?.annotations?.[marks.secretChecksum];
      if (!nodes.some((node) => waitsWith(node, checksum))) {
        unchanged.delete(reference.name);
        return versionsIn(secret);
      }
      const last = unchanged.get(reference.name);
      const since =
        last !== undefined && last.checksum === checksum ? last.since : clock.monotonic();
      unchanged.set(reference.name, { checksum, since });
      return clock.monotonic() - since < unchangedMilliseconds ? undefined : versionsIn(secret);
    },
    readChecksum: async (secret, signal) => {
      const key = `${secret.namespace ?? ''}/${secret.name}`;
      const last = known.get(key);
      if (last !== undefined && clock.monotonic() < last.until) return last.checksum;
      const { checksum, keepMilliseconds } = await read(secret, signal);
      known.set(key, { checksum, until: clock.monotonic() + keepMilliseconds });
      return checksum;
    },
  };
}
