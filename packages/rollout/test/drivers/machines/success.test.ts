import { marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { judgeSuccess } from '../../../src/drivers/machines/success.js';
import { viewPool } from '../../../src/drivers/machines/view.js';
import { templateHashOf } from '../../../src/public/machines.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';

const claimedAt = '2026-12-01T12:00:00Z';
const beforeClaim = '2026-12-01T11:00:00Z';
const afterClaim = '2026-12-01T12:05:00Z';
const now = '2026-12-01T12:06:00Z';

const pool = poolBeforeUpdate({ nodes: 1 });
const current = templateHashOf(pool.deployments[0]!);

/** What a node that has reported a success shows. */
interface Evidence {
  /** The target of its claim. */
  readonly claim?: string;
  readonly attempt?: { readonly target?: string; readonly ended?: string };
  /** Its applied checksum. If this is given, the pool expects the checksum `new`. */
  readonly checksum?: 'new' | 'old';
  readonly reportedAt?: string;
}

function judge({ claim, attempt, checksum, reportedAt = afterClaim }: Evidence) {
  const annotations = {
    ...(claim && { [marks.target]: claim, [marks.selectedSince]: claimedAt }),
    ...(attempt && {
      [marks.attempt]: JSON.stringify({ bootID: 'boot', started: beforeClaim, ...attempt }),
    }),
    ...(checksum && { [marks.appliedChecksum]: checksum }),
  };
  const condition = {
    type: 'InPlaceUpdate',
    status: 'True',
    reason: 'UpdateSuccessful',
    lastTransitionTime: reportedAt,
  } as const;
  const node: Node = {
    metadata: { name: 'node-01', annotations },
    status: { conditions: [condition] },
  };

  const expected = checksum && { expected: { checksum: 'new' } };
  const view = viewPool({ ...pool, nodes: [node], ...expected });
  return judgeSuccess(view.members[0]!, view.snapshot, now);
}

type Row = Evidence & { readonly rule: string; readonly verdict: object };

const confirmed = { is: 'confirmed', target: current };
const refuted = { is: 'for another target' };

describe('a success with a recorded attempt', () => {
  it.each<Row>([
    {
      rule: 'is confirmed for the claimed target, even if the template has changed since',
      claim: 'earlier',
      attempt: { target: 'earlier', ended: afterClaim },
      verdict: { is: 'confirmed', target: 'earlier' },
    },
    {
      rule: 'is refuted by another target, whatever the checksum shows',
      claim: current,
      attempt: { target: 'other', ended: afterClaim },
      checksum: 'new',
      verdict: refuted,
    },
    {
      rule: 'is refuted by an attempt that has not ended',
      claim: current,
      attempt: { target: current },
      verdict: refuted,
    },
    {
      rule: 'is judged by the checksum if the attempt has not ended',
      claim: current,
      attempt: { target: 'other' },
      checksum: 'new',
      verdict: confirmed,
    },
    {
      rule: 'is judged by the checksum if the attempt ended before the claim',
      claim: current,
      attempt: { target: 'other', ended: beforeClaim },
      checksum: 'old',
      verdict: { is: 'unconfirmed' },
    },
    {
      rule: 'is confirmed by the checksum if the node has no claim',
      attempt: { target: 'other', ended: afterClaim },
      checksum: 'new',
      verdict: confirmed,
    },
    {
      rule: 'is confirmed by an attempt without a target, if nothing else is known',
      claim: current,
      attempt: { ended: afterClaim },
      verdict: confirmed,
    },
    {
      rule: 'is not confirmed by such an attempt from before the claim',
      claim: current,
      attempt: { ended: beforeClaim },
      verdict: { is: 'unconfirmed' },
    },
    {
      rule: 'is not confirmed if the node has no claim and looks old',
      attempt: { ended: afterClaim },
      checksum: 'old',
      verdict: { is: 'unconfirmed' },
    },
  ])('$rule', ({ verdict, ...evidence }) => {
    expect(judge(evidence)).toEqual(verdict);
  });
});

describe('a success without a recorded attempt', () => {
  it.each<Row>([
    { rule: 'is confirmed by the checksum', claim: current, checksum: 'new', verdict: confirmed },
    { rule: 'is unconfirmed if nothing is expected', verdict: { is: 'unconfirmed' } },
    {
      rule: 'is outdated after two minutes, if the node has no claim and looks old',
      checksum: 'old',
      reportedAt: '2026-12-01T12:04:00Z',
      verdict: { is: 'outdated' },
    },
    {
      rule: 'stays unconfirmed after that time, if the node has a claim',
      claim: current,
      checksum: 'old',
      reportedAt: '2026-12-01T12:04:00Z',
      verdict: { is: 'unconfirmed' },
    },
    {
      rule: 'is outdated if the template has changed and the node looks old',
      claim: 'earlier',
      checksum: 'old',
      verdict: { is: 'outdated' },
    },
    {
      rule: 'is unconfirmed while the configuration may be that of the former template',
      claim: 'earlier',
      checksum: 'new',
      verdict: { is: 'unconfirmed' },
    },
  ])('$rule', ({ verdict, ...evidence }) => {
    expect(judge(evidence)).toEqual(verdict);
  });
});
