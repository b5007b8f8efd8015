// Keeps a label on every node that says whether it is cordoned, and records each change.
import {
  createEventRecorder,
  createInformer,
  createWorkQueue,
  keyOf,
  patchIfChanged,
  runController,
} from '@gardener-inplace/kube-runtime';

export const nodes = { group: '', version: 'v1', plural: 'nodes', kind: 'Node', namespaced: false };

const label = 'example.org/cordoned';

export async function runLabeller(client, signal) {
  const informer = createInformer(client, nodes);
  const recorder = createEventRecorder({ client, reportingController: 'example.org/labeller' });
  const queue = createWorkQueue();
  const enqueue = (node) => queue.add(keyOf(node));
  informer.onChange({ added: enqueue, updated: enqueue });

  async function reconcile(key, { signal }) {
    const node = informer.get(key);
    if (node === undefined) return;
    const isCordoned = String(node.spec?.unschedulable === true);
    if (node.metadata.labels?.[label] === isCordoned) return;

    const labels = { ...node.metadata.labels, [label]: isCordoned };
    const labelled = { ...node, metadata: { ...node.metadata, labels } };
    await patchIfChanged(client, nodes, node, labelled, { signal });
    recorder.record({
      regarding: node,
      type: 'Normal',
      reason: 'Labelled',
      action: 'Labelling',
      note: `Set ${label} to ${isCordoned}`,
    });
  }
  const onReconciled = ({ key, error }) => error && console.error(key, error);

  await Promise.all([
    informer.start(signal),
    runController({
      name: 'labeller',
      queue,
      informers: [informer],
      reconcile,
      onReconciled,
      signal,
    }),
  ]);
  await recorder.stop(); // sends the Events that are still queued
}
