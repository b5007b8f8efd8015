import { marks, type Node, type OperatingSystemConfig } from '@gardener-inplace/api';
import { kubernetesVersionOf, roleLabelsOf } from '../plan/gardener-agent.js';

type Texts = Readonly<Record<string, string | null>>;

interface Metadata {
  readonly labels?: Texts;
  readonly annotations?: Texts;
}

/** The same merge patch with more labels and annotations. */
function withMetadata(body: object, labels: Texts, annotations: Texts): object {
  const { metadata } = body as { readonly metadata: Metadata };
  return {
    ...body,
    metadata: { ...metadata, labels: { ...metadata.labels, ...labels }, annotations: { ...metadata.annotations, ...annotations } },
  };
}

/** Conflicts if the node changed since it was read. */
const precondition = ({ metadata }: Node): object => ({ metadata: { resourceVersion: metadata?.resourceVersion } });

/** What the orchestrator and gardenlet wait for: the checksum, and the version of the kubelet. */
export function withApplied(body: object, checksum: string, config: OperatingSystemConfig): object {
  const kubernetesVersion = kubernetesVersionOf(config);
  const labels = kubernetesVersion ? { [marks.kubernetesVersion]: kubernetesVersion } : {};
  return withMetadata(
    body,
    { ...labels, ...roleLabelsOf(config) },
    { [marks.appliedChecksum]: checksum, [marks.updatingOsVersion]: null, [marks.heldBack]: null },
  );
}

/** gardener-node-agent takes a failed node as permission to update. This annotation keeps it from running the command again. */
export const withFailedOsVersion = (body: object, version: string): object =>
  withMetadata(body, {}, { [marks.updatingOsVersion]: version });

/** For a config that needed no order. */
export const appliedPatch = (node: Node, checksum: string, config: OperatingSystemConfig): object =>
  withApplied(precondition(node), checksum, config);

/** Nothing is held back any more: it is being done. */
export const withoutHeldBack = (body: object): object => withMetadata(body, {}, { [marks.heldBack]: null });

/** Tells people what waits and for what; undefined when the node says so already. */
export function heldBackPatch(node: Node, why: string | undefined): object | undefined {
  if (node.metadata?.annotations?.[marks.heldBack] === why) return undefined;
  return withMetadata(precondition(node), {}, { [marks.heldBack]: why ?? null });
}
