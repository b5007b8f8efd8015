// Shows that a success counts only for the target that the agent has installed.
import { transitionNode } from '@gardener-inplace/node-state';

let node = { metadata: { name: 'metal-1' } };
function send(event, target) {
  const next = transitionNode(node, event, { now: new Date(), target });
  if (!next.ok) return next.error.detail;
  node = next.node;
  return next.phase;
}

send('template-changed');
send('slot-granted', 'v1');
send('drained');
send('attempt-started'); // the agent begins to install v1
send('deadline-passed');
send('retargeted', 'v2');
send('drained');
console.log(send('update-succeeded'));
console.log(send('move-seen')); // refused
console.log(send('result-rejected')); // the node is drained and updated again
