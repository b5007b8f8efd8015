import type { Node } from '@gardener-inplace/api';
import { marks } from '@gardener-inplace/api';
import type { Leader } from '../pool/leader.js';
import { isReadyMarkCurrent } from './decode.js';
import { annotationsOf, labelsOf, type NodeMarks, readMarks } from './marks.js';

/** A combination of marks that nobody writes on purpose. */
export interface Finding {
  readonly code:
    | 'CONTRADICTING_RESULTS'
    | 'RESULT_WITHOUT_ROLLOUT'
    | 'SELECTED_WITHOUT_CANDIDATE'
    | 'STALE_READY'
    | 'CLAIM_WITHOUT_CANDIDATE'
    | 'CORDON_LOST'
    | 'HALF_A_CLAIM'
    | 'UNREADABLE_ATTEMPT'
    | 'SELECTED_BY_FALSE'
    | 'UNKNOWN_RESULT'
    | 'CLAIM_LEFT_BEHIND'
    | 'TAKEN_UP_ELSEWHERE';
  readonly detail: string;
  readonly help: string;
}

interface Check {
  readonly finding: Finding;
  /** It is odd only where machine-controller-manager leads, or only where it doesn't; default both. */
  readonly where?: 'managed' | 'unmanaged';
  readonly found: (state: NodeMarks, node: Node) => boolean;
}

const checks: readonly Check[] = [
  {
    finding: {
      code: 'CONTRADICTING_RESULTS',
      detail: 'the node is marked both successful and failed',
      help: 'remove the mark that is not true; until then the node counts as failed',
    },
    found: ({ results }) => results.length > 1,
  },
  {
    finding: {
      code: 'RESULT_WITHOUT_ROLLOUT',
      detail: 'a result stands on a node that no rollout holds',
      help: 'remove the result; the next rollout removes it anyway',
    },
    found: ({ results, claim, candidate, selected }) => results.length > 0 && claim === undefined && !(candidate && selected),
  },
  {
    finding: {
      code: 'SELECTED_WITHOUT_CANDIDATE',
      detail: 'the node is selected but is no candidate',
      help: 'nothing happens until an update makes it a candidate; remove the label if that is not wanted',
    },
    found: ({ selected, candidate, claim }) => selected && !candidate && claim === undefined,
  },
  {
    finding: {
      code: 'STALE_READY',
      detail: 'the ready mark belongs to an earlier update',
      help: 'the controller closes it; an agent that reads the claim does not act on it',
    },
    where: 'unmanaged',
    found: (state) => state.ready && state.claim !== undefined && !isReadyMarkCurrent(state),
  },
  {
    finding: {
      code: 'CLAIM_WITHOUT_CANDIDATE',
      detail: 'the node holds a slot, but its candidate label was removed',
      help: 'the update goes on; the label is not needed any more',
    },
    where: 'unmanaged',
    found: ({ claim, candidate }) => claim !== undefined && !candidate,
  },
  {
    finding: { code: 'CORDON_LOST', detail: 'the node holds a slot but is schedulable', help: 'the controller cordons it again' },
    where: 'unmanaged',
    found: ({ claim, cordoned }) => claim !== undefined && !cordoned,
  },
  {
    finding: {
      code: 'HALF_A_CLAIM',
      detail: 'only one of target and selected-since stands',
      help: 'the controller writes the claim again from the pool record',
    },
    where: 'unmanaged',
    found: ({ claim }, node) => {
      const annotations = annotationsOf(node);
      return claim === undefined && (marks.target in annotations || marks.selectedSince in annotations);
    },
  },
  {
    finding: {
      code: 'UNREADABLE_ATTEMPT',
      detail: 'the attempt annotation is not an attempt',
      help: 'the agent writes it anew with its next run',
    },
    found: ({ attempt }, node) => attempt === undefined && annotationsOf(node)[marks.attempt] !== undefined,
  },
  {
    finding: {
      code: 'SELECTED_BY_FALSE',
      detail: 'the selected label has the value false, yet its presence alone selects the node',
      help: 'remove the label to take the choice back',
    },
    found: (_, node) => labelsOf(node)[marks.selected]?.toLowerCase() === 'false',
  },
  {
    finding: {
      code: 'CLAIM_LEFT_BEHIND',
      detail: 'a claim of gardener-inplace-controller stands, which leads no more',
      help: 'nothing is to be done: machine-controller-manager and the agent pass over it, and that controller removes it when it leads again',
    },
    where: 'managed',
    found: ({ claim }) => claim !== undefined,
  },
  {
    finding: {
      code: 'TAKEN_UP_ELSEWHERE',
      detail: 'machine-controller-manager or a machine controller took the node up, and no claim stands',
      help: 'the controller claims it within moments; until one leads nobody finishes the update',
    },
    where: 'unmanaged',
    found: ({ claim, candidate, reason = '' }) => claim === undefined && candidate && takenUp.includes(reason),
  },
  {
    finding: { code: 'UNKNOWN_RESULT', detail: 'update-result is neither successful nor failed', help: 'it is ignored' },
    found: ({ results }, node) => labelsOf(node)[marks.updateResult] !== undefined && results.length === 0,
  },
];

const takenUp: readonly string[] = ['SelectedForUpdate', 'DrainSuccessful', 'ReadyForUpdate'];

/**
 * What is odd about a node's marks; empty where nothing is. What is left behind by one orchestrator and usual with another depends on who
 * leads; where nobody told, a controller of this project is taken to.
 */
export function lint(node: Node, leader?: Leader): readonly Finding[] {
  const state = readMarks(node);
  const here = leader === undefined ? undefined : leader === 'machine-controller-manager' ? 'managed' : 'unmanaged';
  return checks.filter(({ where, finding, found }) => isAsked(where, here, finding) && found(state, node)).map(({ finding }) => finding);
}

const isAsked = (where: Check['where'], here: Check['where'], { code }: Finding): boolean =>
  where === undefined || where === here || (here === undefined && code !== 'CLAIM_LEFT_BEHIND' && code !== 'TAKEN_UP_ELSEWHERE');
