import type { Input, Node } from '@gardener-inplace/api';
import { nearMisses, requireKnownKeys, requireOptions } from '@gardener-inplace/api/internal';
import {
  admit,
  type ClusterNodes,
  type Component,
  forVersion,
  releaseOf,
} from '@gardener-inplace/declared-features';
import { requireFunction } from './options.js';
import { allowed, type Handler, withWarnings } from './review.js';

/** What `declaredFeaturesHandler` knows about the cluster. */
export interface DeclaredFeaturesHandlerOptions {
  /** Access to the cached nodes. */
  readonly nodes: ClusterNodes;
  /** Whether the node cache has synced. */
  readonly isReady: () => boolean;
  /** Version and gates of the API server. */
  readonly server: Component;
}

/** {@link DeclaredFeaturesHandlerOptions} with nodes as a client provides them. */
interface HandlerInput extends Omit<DeclaredFeaturesHandlerOptions, 'nodes'> {
  /** Access to the cached nodes. */
  readonly nodes: ClusterNodes<Input<Node>>;
}

/**
 * Names the feature gates that are probably typos of gates that the handlers read. Gates that they
 * don't read are ignored.
 */
export function misspeltGates(featureGates: unknown): readonly string[] {
  const gatesOfFeatures = forVersion('latest').features.flatMap(
    ({ requirements }) => requirements.featureGates ?? [],
  );
  return nearMisses(
    featureGates,
    ['InPlaceNodeUpdates', 'NodeDeclaredFeatures', ...gatesOfFeatures],
    'feature gate',
  );
}

/**
 * Rejects updates of running pods, and from 1.37 on ResourceSlices, that need a feature their node
 * does not declare.
 *
 * If an update writes an init container's `100m` as `0.1`, the API server's admission plugin sees a
 * change. A webhook receives `100m` for both values, so it sees no change.
 *
 * As in Kubernetes, a pod update is checked only if it changes `metadata.generation`. Set that
 * field in the pods of your tests.
 *
 * @throws TypeError if an option is missing, the version is invalid, or an option or a gate is
 *   misspelt.
 * @source KEP-5328
 * @example
 * const handler = declaredFeaturesHandler({
 *   nodes: cache.nodes,
 *   isReady: () => cache.hasSynced,
 *   server: { version: '1.36.2' },
 * });
 */
export function declaredFeaturesHandler(options: HandlerInput): Handler {
  requireKnownKeys(options, ['nodes', 'isReady', 'server'], 'option');
  requireOptions('declaredFeaturesHandler', options, ['nodes', 'server']);
  const { nodes, isReady, server } = options;
  requireFunction('isReady', isReady);
  requireServer(server);
  return ({ operation, resource, subResource, object, oldObject }) => {
    const isOtherResource =
      typeof resource.resource === 'string' &&
      !['pods', 'resourceslices'].includes(resource.resource);
    if (isOtherResource) {
      return withWarnings(allowed, [
        'this webhook checks only pods and ResourceSlices: correct its rules or its path',
      ]);
    }
    const verdict = admit(
      { operation, resource: resource.resource, subresource: subResource ?? '', object, oldObject },
      { nodes, isReady: isReady() ?? false },
      server,
    );
    if (verdict.allowed) return allowed;
    const { code, reason, message } = verdict;
    return { allowed: false, status: { code, reason, message } };
  };
}

/** Makes trial calls, so that a bad `server` throws at startup instead of in each request. */
function requireServer(server: Component): void {
  const [typo] = misspeltGates(server.featureGates);
  if (typo !== undefined) throw new TypeError(typo);
  admit({ operation: 'CREATE', resource: 'pods' }, { nodes: new Map() }, server);
  releaseOf(server.version);
}
