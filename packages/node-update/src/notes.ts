// Merge patches of the agent's annotations.
import { marks, type Node } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/agent';

export type Notes = Readonly<Record<string, string | null>>;

/**
 * The annotations that must change for the Node to show these, and this staging. A request to stage
 * goes with what it was for.
 */
export function changedNotes(
  node: Node,
  notes: Readonly<Record<string, string | undefined>>,
  staging?: { checksum: string },
): Notes {
  const existing = node.metadata?.annotations ?? {};
  const isRequestCurrent =
    staging !== undefined && stagingOf(node).request?.checksum === staging.checksum;
  const request = isRequestCurrent ? existing[marks.stagingRequest] : undefined;
  const wanted = {
    ...notes,
    [marks.staging]: staging && JSON.stringify(staging),
    [marks.stagingRequest]: request,
  };
  return Object.fromEntries(
    Object.entries(wanted).flatMap(([key, value]) =>
      existing[key] === value ? [] : [[key, value ?? null]],
    ),
  );
}

/** The same merge patch with more annotations and labels. */
export function withNotes(body: object, notes: Notes, labels: Notes = {}): object {
  const { metadata } = body as {
    readonly metadata: { readonly labels?: Notes; readonly annotations?: Notes };
  };
  const more = {
    labels: { ...metadata.labels, ...labels },
    annotations: { ...metadata.annotations, ...notes },
  };
  return { ...body, metadata: { ...metadata, ...more } };
}

/** Conflicts if the node changed since it was read. */
export const precondition = ({ metadata }: Node): object => ({
  metadata: { resourceVersion: metadata?.resourceVersion },
});

/** Undefined if there is nothing to change. */
export const notesPatch = (node: Node, notes: Notes): object | undefined =>
  Object.keys(notes).length === 0 ? undefined : withNotes(precondition(node), notes);
