// Merge patches of the agent's annotations.
import type { Node } from '@gardener-inplace/api';
import type { Notes } from '@gardener-inplace/node-state/internal';

/** The same merge patch with more annotations and labels. */
export function withNotes(body: object, notes: Notes, labels: Notes = {}): object {
  const { metadata } = body as { readonly metadata: { readonly labels?: Notes; readonly annotations?: Notes } };
  const more = { labels: { ...metadata.labels, ...labels }, annotations: { ...metadata.annotations, ...notes } };
  return { ...body, metadata: { ...metadata, ...more } };
}

/** Conflicts if the node changed since it was read. */
export const precondition = ({ metadata }: Node): object => ({ metadata: { resourceVersion: metadata?.resourceVersion } });

/** Undefined if there is nothing to change. */
export const notesPatch = (node: Node, notes: Notes): object | undefined =>
  Object.keys(notes).length === 0 ? undefined : withNotes(precondition(node), notes);
