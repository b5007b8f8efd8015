import { conducted } from '../conductor/conductor.js';
import type { Mutation } from './mutations.js';

export const conductorMutations: readonly Mutation[] = [
  {
    name: 'a conductor overwrites the Lease unconditionally',
    breaks: 'limit',
    file: 'conductor/writes.ts',
    find: '...precondition(lease), ',
    replace: '',
    shownBy: conducted({ faults: 2 }, 'hold'),
  },
  {
    name: 'a conductor selects a node that changed after it was read',
    breaks: 'consent',
    file: 'conductor/writes.ts',
    find: '...precondition(node.metadata), ',
    replace: '',
    shownBy: conducted({}, 'hold'),
  },
  {
    name: 'a conductor frees a slot whose patch can still arrive',
    breaks: 'limit',
    file: 'conductor/slots.ts',
    find: 'if (isPending(slot, seen))',
    replace: 'if (false)',
    shownBy: conducted({}, 'hold', 'crash'),
  },
  {
    name: 'a conductor counts only its own slots',
    breaks: 'limit',
    file: 'conductor/conductor.ts',
    find: 'isAway(seen) || started',
    replace: 'started',
    shownBy: conducted({}, 'cordon'),
  },
  {
    name: 'a conductor never takes over the slot of one that died',
    breaks: 'progress',
    file: 'conductor/conductor.ts',
    find: ' && !pending.has(name)',
    replace: '',
    shownBy: conducted({}, 'crash'),
  },
  {
    name: 'a conductor ignores the window',
    breaks: 'window',
    file: 'conductor/conductor.ts',
    find: '    policy: withPodHold(policy),\n    freeSlots',
    replace: '    policy: { ...policy, window: undefined },\n    freeSlots',
    shownBy: conducted({}, 'window'),
  },
];
