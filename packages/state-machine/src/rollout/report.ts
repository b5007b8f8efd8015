import type { AgentProblem } from '../node/agent-problems.js';
import type { Finding } from '../node/lint.js';
import type { Phase } from '../node/phase.js';
import type { Reason } from './reasons.js';
import type { WaitsFor } from './waits-for.js';

/** The state of one node and what it is waiting for. */
export interface NodeReport {
  readonly node: string;
  /** The node that the machine names, if its Node object was not found; `node` is then empty. */
  readonly missingNode?: string;
  readonly machine: string;
  readonly zone: string;
  readonly phase: Phase;
  readonly isUpdated: boolean;
  /** Stable code of what it waits for. Later releases may add codes. */
  readonly waitsFor: WaitsFor | (string & {});
  /** One sentence with the cause and what to do, for users of the command line. A web page can choose its words by `waitsFor`. */
  readonly detail: string;
  /** Only from `explainNodePool`: the agent has not reported within the policy's `updateTimeout`, so the update may be retried. */
  readonly isTimedOut?: boolean;
  /** Pods, as `namespace/name`, that their own controllers are still moving although the node is not being drained. */
  readonly evacuations: readonly string[];
  readonly findings: readonly Finding[];
  /** What the node's agent reports as wrong. Absent if there is nothing. */
  readonly agentProblems?: readonly AgentProblem[];
  /** Warnings about pods that a drain would disrupt or wait for. `checkDrain` returns them as data. */
  readonly notes: readonly string[];
}

/** The line of a node that no longer exists. */
export const lostNodeReport = (node: string, [waitsFor, detail]: Reason): NodeReport => ({
  node,
  machine: '',
  zone: '',
  phase: 'Idle',
  isUpdated: false,
  waitsFor,
  detail,
  evacuations: [],
  findings: [],
  notes: [],
});
