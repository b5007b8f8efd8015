import { orderView } from '@gardener-inplace/node-state/agent';
import { withoutHeldBack } from './node-patch.js';
import { done, type Step } from './step.js';

/** The order is read again together with the write. */
export const recordAttempt: Step = {
  name: 'record-attempt',
  isNeeded: ({ order }) => order !== undefined,
  carryOut: async ({ ports, run }) => {
    const { order } = run();
    const node = await ports.api.getNode();
    if (order === undefined || node === undefined) return { is: 'pending' };
    const body = orderView(node, order).recordPatch();
    if (body === undefined) return { is: 'withdrawn' };
    return (await ports.api.patchNode(withoutHeldBack(body, node))) === undefined
      ? { is: 'pending' }
      : done;
  },
};
