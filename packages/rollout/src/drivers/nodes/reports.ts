import type { Node } from '@gardener-inplace/api';
import { compareKubelet } from './in-place-pool/host-reports.js';

export { agentNeeds } from './in-place-pool/agent-levels.js'; // TEMPORARY
export { hostStateOf, judgeHostReport } from './in-place-pool/host-reports.js'; // TEMPORARY

// TEMPORARY: `patchesAhead(...) !== 1` becomes `compareKubelet(...) !== 'later patch'`.
export const patchesAhead = (node: Node, version?: string): 0 | 1 | undefined =>
  ({ same: 0, 'later patch': 1, other: undefined } as const)[compareKubelet(node, version)];
