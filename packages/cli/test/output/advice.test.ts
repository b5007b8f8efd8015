import type { Blocker, BlockerAction, NodeReport, PoolWarning } from '@gardener-inplace/rollout';
import { describe, expect, it } from '@jest/globals';
import { advisedReport, detailOf, sharedSentenceOf } from '../../src/output/advice.js';

const blocker = (more: Partial<Blocker>): Blocker => ({ code: 'BLOCKED', cause: 'why', help: 'do this', detail: 'why; do this', ...more });

describe('advice', () => {
  it.each<[BlockerAction, string]>([
    [{ type: 'retry', node: 'a', intro: 'fix the cause, then' }, 'fix the cause, then run kubectl inplace retry a'],
    [{ type: 'retry' }, 'run kubectl inplace retry NODE'],
    [{ type: 'resume' }, 'run kubectl inplace resume POOL'],
    [{ type: 'release', node: 'a' }, 'run kubectl inplace release a'],
    [{ type: 'select' }, 'use kubectl inplace roll or select'],
    [{ type: 'deselect', node: 'a' }, 'run kubectl label node a node.machine.sapcloud.io/selected-for-update-'],
    [{ type: 'give-up', node: 'a' }, 'run kubectl inplace set-aside a --because gone'],
    [{ type: 'accept', node: 'a' }, 'run kubectl inplace set-aside a --because accepted'],
    [{ type: 'undo-set-aside', node: 'a' }, 'run kubectl inplace set-aside a --undo'],
    [{ type: 'inspect', node: 'a' }, 'see kubectl describe node a'],
    [{ type: 'check-drain' }, 'run kubectl inplace drain-check'],
  ])('names the command for %j in place of the help', (action, help) => {
    expect(detailOf(blocker({ action }))).toBe(`why; ${help}`);
  });

  it('keeps help that needs no command, and leaves the default help out of progress lines', () => {
    expect([detailOf(blocker({})), detailOf(blocker({ detail: 'why' }))]).toEqual(['why; do this', 'why']);
  });

  it('names no node in a sentence about several', () => {
    expect(sharedSentenceOf(blocker({ action: { type: 'retry', node: 'a' } }))).toBe('why; run kubectl inplace retry NODE');
  });

  it("adds commands to warnings and to an agent's problems", () => {
    const warnings: PoolWarning[] = [
      { code: 'SET_ASIDE', detail: '', help: 'to stop showing a node, undo the decision' },
      { code: 'POLICY_UNKNOWN', detail: '', help: 'pass a policy' },
      { code: 'NOBODY_LEADS', detail: '', help: 'start one' },
    ];
    const node = { blocker: blocker({}), agentProblems: [{ code: 'ACCESS_MISSING', detail: '', help: '' }] };
    const report = advisedReport({ warnings, nodes: [node as unknown as NodeReport] });
    expect(report.warnings.map(({ help }) => help)).toEqual([
      'to stop showing a node, run kubectl inplace set-aside NODE --undo',
      'pass a policy with --policy',
      'start one',
    ]);
    expect(report.nodes[0]?.agentProblems?.[0]?.help).toContain('kubectl inplace manifests agent');
  });
});
