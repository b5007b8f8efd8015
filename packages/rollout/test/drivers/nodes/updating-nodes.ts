// Builds nodes in the phases of an update, for pools without Machines.
import { marks, type Node } from '@gardener-inplace/api';
import { node as shootNode, type NodeTraits, selected, since } from '../../support/builders.js';

/** Five minutes after the claims of these nodes. */
export const now = '2026-12-01T12:05:00Z';

export interface UpdateTraits extends NodeTraits {
  /** The target of the claim. Default: `v2`. */
  readonly target?: string;
}

export const attemptAt = (target: string, ended?: string): Record<string, string> => ({
  [marks.attempt]: JSON.stringify({ target, bootID: 'boot', started: since, ended }),
});

/** Builds the node `a`. It has no label of a Shoot's pool, so an InPlacePool may select it. */
export function plainNode(traits: NodeTraits = {}): Node {
  const { metadata, ...rest } = shootNode('a', traits);
  return { ...rest, metadata: { ...metadata, labels: { pool: 'metal', ...traits.labels } } };
}

export function draining({ target = 'v2', annotations, labels }: UpdateTraits = {}): Node {
  return plainNode({
    cordoned: true,
    labels: { ...selected, ...labels },
    annotations: {
      [marks.target]: target,
      [marks.selectedSince]: since,
      [marks.cordonOwner]: 'gardener-inplace',
      ...annotations,
    },
  });
}

export function markedReady({ target = 'v2', annotations, labels }: UpdateTraits = {}): Node {
  return draining({
    target,
    labels: { [marks.readyForUpdate]: 'true', ...labels },
    annotations: {
      [marks.readyFor]: `${target}@${since}`,
      [marks.readySince]: since,
      ...annotations,
    },
  });
}

export function updating({ target = 'v2', annotations }: UpdateTraits = {}): Node {
  return markedReady({ target, annotations: { ...attemptAt(target), ...annotations } });
}

export function succeeded(traits: UpdateTraits = {}): Node {
  return markedReady({ ...traits, labels: { [marks.updateSuccessful]: 'true', ...traits.labels } });
}

export function failed(traits: UpdateTraits = {}): Node {
  return draining({ ...traits, labels: { [marks.updateFailed]: 'true' } });
}
