// Takes a node through an update, with the labels of GEP-0031.
import { transitionNode } from '@gardener-inplace/node-state';

let node = { metadata: { name: 'metal-1' } };
for (const event of ['template-changed', 'slot-granted', 'drained', 'update-succeeded']) {
  const next = transitionNode(node, event, {
    now: new Date(),
    target: '1443.8.0',
    vocabulary: 'gep',
  });
  if (!next.ok) throw new Error(next.error.detail);
  node = next.node;
}
const names = Object.keys(node.metadata.labels).map((label) => label.split('/')[1]);
console.log(names.join(' '));
