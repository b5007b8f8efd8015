import { marks, type Node, type OperatingSystemConfig } from '@gardener-inplace/api';
import { stagingOf, type StagingReport } from '@gardener-inplace/state-machine';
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

/** The annotations that have to change. A request to stage goes with the config that it was for. */
function changedNotes(node: Node, why: string | undefined, staging: StagingReport | undefined): Texts {
  const found = node.metadata?.annotations ?? {};
  const isRequestCurrent = staging !== undefined && stagingOf(node).request?.checksum === staging.checksum;
  const wanted = {
    [marks.heldBack]: why,
    [marks.staging]: staging && JSON.stringify(staging),
    [marks.stagingRequest]: isRequestCurrent ? found[marks.stagingRequest] : undefined,
  };
  return Object.fromEntries(Object.entries(wanted).flatMap(([key, value]) => (found[key] === value ? [] : [[key, value ?? null]])));
}

/** Nothing is held back any more: it is being done. */
export const withoutHeldBack = (body: object, node: Node): object =>
  withMetadata(body, {}, { ...changedNotes(node, undefined, undefined), [marks.heldBack]: null });

/** Shows what waits, for what, and how far it is staged; undefined when the node says so already. */
export function heldBackPatch(node: Node, why: string | undefined, staging?: StagingReport): object | undefined {
  const notes = changedNotes(node, why, staging);
  return Object.keys(notes).length === 0 ? undefined : withMetadata(precondition(node), {}, notes);
}
