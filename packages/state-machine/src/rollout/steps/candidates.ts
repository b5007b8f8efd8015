import { isLeaving } from '../../drivers/machines/budget.js';
import { isDrainedElsewhere, markNode, staysProtected, type StepContext } from '../../drivers/machines/context.js';
import { isTakenUpElsewhere } from '../../node/decode.js';
import { transitionFor } from '../../node/transitions.js';
import { nameOf } from '../../objects/helpers.js';
import { decide, decideEach, type Decision } from '../../objects/write.js';

/**
 * Nodes whose machine belongs to an old template become candidates, one patch each; nodes whose machine has the wanted template and
 * that were not told to update are let go.
 *
 * @source machine-controller-manager, deployment_inplace.go
 */
export function planCandidates(context: StepContext): readonly Decision[] {
  return decideEach(context.view.members, (member) => {
    const { node, state, phase, isUpdated, deployment } = member;
    if (node === undefined || state === undefined || deployment.newSet === undefined) return undefined;
    if (!isUpdated && phase === 'Idle' && deployment.object.spec.paused !== true && !isLeaving(deployment)) {
      const row = transitionFor('Idle', 'template-changed', 'orchestrator')!;
      return decide('candidate', `Node/${nameOf(node)}`, row.why, markNode(context, member, row.then));
    }
    const isUntold = phase === 'Candidate' || phase === 'Selected' || phase === 'Draining';
    if (isUpdated && isUntold && state.marks.claim?.target !== deployment.hash) {
      // A drain that a machine controller has begun can't be taken back; one that it left must not begin again on a node without an update.
      if (isDrainedElsewhere(context, member)) return undefined;
      if (isTakenUpElsewhere(state.marks))
        return decide(
          'repair',
          `Node/${nameOf(node)}`,
          'the machine controller would otherwise keep draining the node',
          markNode(context, member, ['cordon', 'start over']),
        );
      const row = transitionFor(phase, 'template-reverted', 'orchestrator')!;
      return decide('release', `Node/${nameOf(node)}`, row.why, markNode(context, member, row.then));
    }
    // machine-controller-manager protects nodes of every set; what it left behind goes with the rollout.
    if (isUpdated && phase === 'Idle' && !staysProtected(context, member)) {
      return decide(
        'release',
        `Node/${nameOf(node)}`,
        'the node is no longer being updated',
        markNode(context, member, ['release autoscaler']),
      );
    }
    return undefined;
  });
}
