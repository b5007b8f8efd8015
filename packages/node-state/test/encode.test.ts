import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { decodeNode, type Effect, transitionFor, transitions } from '../src/index.js';
import { encodeEffects, type EncodeContext } from '../src/marks.js';
import { readiness, resultPatch } from '../src/agent.js';
import * as internal from '../src/internal.js';
import { patched } from './api-server.js';
import { has, nodeWith, type Part, softTaint, today } from './nodes.js';

const now = '2026-11-30T12:00:00Z';
const claim = { target: 'h2', since: now };
const context = (vocabulary: 'gep' | 'shipped'): EncodeContext => ({
  vocabulary,
  now,
  owner: 'gardener-inplace',
  claim,
});

const bare: Node = {
  metadata: {
    name: 'n1',
    uid: 'u1',
    resourceVersion: '1',
    labels: { rack: 'a1' },
    annotations: { 'example.com/owner': 'team' },
  },
  spec: {},
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
};

/** The node after transitions, applied as an API server would. */
const after = (
  vocabulary: 'gep' | 'shipped',
  start: Node,
  ...events: readonly Parameters<typeof transitionFor>[1][]
): Node => {
  let node = start;
  for (const event of events) {
    const row = transitionFor(decodeNode(node).phase, event, 'orchestrator')!;
    const patch = encodeEffects(node, row.then, context(vocabulary));
    if (patch !== undefined) node = patched(node, patch);
  }
  return node;
};

const report = (
  vocabulary: 'gep' | 'shipped',
  node: Node,
  result: 'successful' | 'failed',
): Node => {
  const attempt = { target: 'h2', bootID: 'b2', started: now, ended: now };
  const outcome =
    result === 'failed' ? { result, attempt, message: 'no space left' } : { result, attempt };
  return patched(node, { body: resultPatch(node, vocabulary, outcome) });
};

describe.each(['gep', 'shipped'] as const)('the codec of the %s vocabulary', (vocabulary) => {
  it('says what the table says: each transition ends in its phase', () => {
    const candidate = after(vocabulary, bare, 'template-changed');
    const draining = after(vocabulary, candidate, 'slot-granted');
    const ready = after(vocabulary, draining, 'drained');
    const succeeded = report(vocabulary, ready, 'successful');
    const failed = report(vocabulary, ready, 'failed');
    const released = after(vocabulary, succeeded, 'acknowledged', 'move-seen');
    const reached = [candidate, draining, ready, succeeded, failed, released].map(
      (node) => decodeNode(node).phase,
    );
    expect(reached).toEqual(['Candidate', 'Draining', 'Ready', 'Succeeded', 'Failed', 'Idle']);
  });

  it('tells the agent, and only while the gate is open', () => {
    const ready = after(vocabulary, bare, 'template-changed', 'slot-granted', 'drained');
    expect(readiness(ready)).toMatchObject({
      ready: true,
      vocabulary,
      target: 'h2',
      claim: `h2@${now}`,
    });
    const closed = after(vocabulary, report(vocabulary, ready, 'successful'), 'acknowledged');
    expect(readiness(closed)).toMatchObject({ ready: false, result: 'successful' });
  });

  it('leaves foreign marks and conditions alone, and no trace but the memory of the update', () => {
    const done = after(
      vocabulary,
      report(
        vocabulary,
        after(vocabulary, bare, 'template-changed', 'slot-granted', 'drained'),
        'successful',
      ),
      'acknowledged',
      'move-seen',
    );
    expect(done.metadata?.labels).toEqual({ rack: 'a1' });
    expect(Object.keys(done.metadata?.annotations ?? {}).sort()).toEqual([
      'example.com/owner',
      'inplace.gardener.cloud/attempt',
      'inplace.gardener.cloud/last-update',
    ]);
    expect(done.spec?.unschedulable ?? false).toBe(false);
    expect(done.status?.conditions?.[0]).toEqual({ type: 'Ready', status: 'True' });
  });

  it('keeps a cordon that stood before ours', () => {
    const cordoned: Node = { ...bare, spec: { unschedulable: true } };
    const done = after(
      vocabulary,
      report(
        vocabulary,
        after(vocabulary, cordoned, 'template-changed', 'slot-granted', 'drained'),
        'successful',
      ),
      'acknowledged',
      'move-seen',
    );
    expect(done.spec?.unschedulable).toBe(true);
    expect(done.metadata?.annotations?.['inplace.gardener.cloud/cordoned-by']).toBeUndefined();
  });

  it("gives a user's autoscaler annotation back", () => {
    const key = 'cluster-autoscaler.kubernetes.io/scale-down-disabled';
    const protectedByUser: Node = {
      ...bare,
      metadata: { ...bare.metadata, annotations: { [key]: 'false' } },
    };
    const candidate = after(vocabulary, protectedByUser, 'template-changed');
    expect(candidate.metadata?.annotations?.[key]).toBe('true');
    const reverted = after(vocabulary, candidate, 'template-reverted');
    expect(reverted.metadata?.annotations).toEqual({ [key]: 'false' });
  });

  it('writes nothing where nothing is to change', () => {
    const candidate = after(vocabulary, bare, 'template-changed');
    expect(
      encodeEffects(
        candidate,
        transitionFor('Idle', 'template-changed', 'orchestrator')!.then,
        context(vocabulary),
      ),
    ).toBeUndefined();
  });

  it('carries the version it was decided on', () => {
    const patch = encodeEffects(bare, ['add candidate'], context(vocabulary));
    expect(patch?.body).toMatchObject({ metadata: { resourceVersion: '1' } });
  });
});

it('a condition has the fields of node conditions, and no others', () => {
  const { status } = encodeEffects(bare, ['add ready'], context('shipped'))!.body as {
    status: { conditions: readonly object[] };
  };
  expect(Object.keys(status.conditions[0]!).sort()).toEqual([
    'lastTransitionTime',
    'message',
    'reason',
    'status',
    'type',
  ]);
});

describe('a cordon beside a condition', () => {
  it('is never claimed without being made: the status subresource drops spec', () => {
    const stale: Node = {
      ...bare,
      status: { conditions: [{ type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' }] },
    };
    const patch = encodeEffects(stale, ['claim', 'cordon', 'close gate'], context('shipped'));
    expect(patch?.subresource).toBe('status');
    expect(JSON.stringify(patch?.body)).not.toContain('cordoned-by');
    expect(JSON.stringify(patch?.body)).not.toContain('unschedulable');
  });
});

describe('the transition table', () => {
  it('has at most one row for a phase, an event and an actor', () => {
    const keys = transitions.map(({ from, on, by }) => `${from}/${on}/${by}`);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('explains every row', () => {
    expect(transitions.filter(({ why }) => why.length < 15)).toEqual([]);
  });

  it.each([
    ['Candidate', 'drained'],
    ['Idle', 'slot-granted'],
    ['Updating', 'slot-granted'],
    ['Failed', 'move-seen'],
  ] as const)('knows no way from %s on %s', (from, on) => {
    expect(transitionFor(from, on, 'orchestrator')).toBeUndefined();
  });
});

it.each([
  ['orchestrator', 'Draining'],
  ['machine-controller-manager', 'Selected'],
  ['user', undefined],
] as const)('the actor decides where a slot leads: for %s to %s', (by, to) => {
  expect(transitionFor('Candidate', 'slot-granted', by)?.to).toBe(to);
});

const later = today('13:00:00');
const shipped = { vocabulary: 'shipped', now: later, owner: 'us' } as const;
const gep = { vocabulary: 'gep' } as const;
const present = (...keys: readonly string[]): readonly Part[] =>
  keys.map((key) => has.annotation(key, '1'));
const removed = (...keys: readonly string[]) => Object.fromEntries(keys.map((key) => [key, null]));

describe('the labels and annotations of an effect', () => {
  const { autoscalerScaleDownDisabled: disabled, autoscalerScaleDownDisabledByUs: disabledByUs } =
    marks;
  const ofClaim = [
    marks.target,
    marks.selectedSince,
    marks.rejectedResults,
    marks.taintsBefore,
    marks.drain,
    marks.reboot,
  ];
  const ofReadyMark = [marks.readyFor, marks.readySince];
  const ofResult = [marks.updateFailedReason, marks.updateFailureMessage, marks.updatingOsVersion];
  const ofWaiting = [marks.selectedFor, marks.drainRefused, marks.waitingSince];
  const readyLabels = [marks.readyForUpdate, marks.readyToUpdate];
  const resultLabels = [marks.updateResult, marks.updateSuccessful, marks.updateFailed];
  const allLabels = [marks.candidate, marks.selected, ...readyLabels, ...resultLabels];
  const allAnnotations = [...ofClaim, ...ofReadyMark, ...ofResult, ...ofWaiting];
  const everything = [...allLabels.map((key) => has.label(key)), ...present(...allAnnotations)];
  const rejectedOnce = [has.claim, has.annotation(marks.rejectedResults, '1')];
  const claimOf = (target: string) => ({ claim: { target, since: later } });

  it.each<
    [
      Effect,
      string,
      readonly Part[],
      Partial<EncodeContext>,
      object | undefined,
      object | undefined,
    ]
  >([
    [
      'protect from autoscaler',
      'saves no value if there was none',
      [],
      {},
      undefined,
      { [disabled]: 'true', [disabledByUs]: 'true' },
    ],
    [
      'release autoscaler',
      'removes both annotations',
      present(disabled, disabledByUs),
      {},
      undefined,
      removed(disabled, disabledByUs),
    ],
    [
      'remove selected',
      'also removes the name of the pool',
      everything,
      {},
      removed(marks.selected),
      removed(marks.selectedFor),
    ],
    [
      'claim',
      'notes that there were no taints',
      [],
      claimOf('v2'),
      undefined,
      { [marks.target]: 'v2', [marks.selectedSince]: later, [marks.taintsBefore]: '' },
    ],
    [
      'claim',
      'keeps the count of rejections for the same target',
      rejectedOnce,
      claimOf('v2'),
      undefined,
      { [marks.selectedSince]: later },
    ],
    [
      'claim',
      'resets that count for a new target',
      rejectedOnce,
      claimOf('v3'),
      undefined,
      { [marks.target]: 'v3', [marks.selectedSince]: later, [marks.rejectedResults]: null },
    ],
    ['count rejection', 'adds one', rejectedOnce, {}, undefined, { [marks.rejectedResults]: '2' }],
    [
      'drop claim',
      'removes all that belongs to it',
      everything,
      {},
      undefined,
      removed(...ofClaim, ...ofReadyMark),
    ],
    [
      'remove result',
      'knows both vocabularies',
      everything,
      {},
      removed(...resultLabels),
      removed(...ofResult),
    ],
    [
      'close gate',
      'removes both spellings',
      everything,
      {},
      removed(...readyLabels),
      removed(...ofReadyMark),
    ],
    [
      'start over',
      'removes the selection',
      everything,
      {},
      removed(...readyLabels, marks.selected),
      removed(...ofReadyMark),
    ],
    [
      'start over',
      'keeps the selection on request',
      everything,
      { keepsSelection: true },
      removed(...readyLabels),
      removed(...ofReadyMark),
    ],
    [
      'clear marks',
      'removes all of them',
      everything,
      {},
      removed(...allLabels),
      removed(...allAnnotations),
    ],
    [
      'add ready',
      'names no claim if there is none, and ends an old question about a reboot',
      present(marks.reboot),
      gep,
      { [marks.readyForUpdate]: 'true' },
      { [marks.readySince]: later, [marks.reboot]: null },
    ],
    [
      'add success',
      'is only a label in gep',
      [],
      gep,
      { [marks.updateSuccessful]: 'true' },
      undefined,
    ],
    [
      'add failure',
      'in gep',
      [],
      { ...gep, message: 'late' },
      { [marks.updateFailed]: 'true' },
      { [marks.updateFailureMessage]: 'late' },
    ],
    [
      'add failure',
      'as shipped',
      [],
      { message: 'late' },
      { [marks.updateResult]: 'failed' },
      { [marks.updateFailedReason]: 'late' },
    ],
    [
      'remember refusal',
      'has the time and a general reason, and drops the note of the drain',
      present(marks.drain),
      {},
      undefined,
      {
        [marks.drainRefused]: '2026-11-30T13:00:00Z its pods could not leave in time',
        [marks.drain]: null,
      },
    ],
  ])('"%s" %s', (effect, _, parts, options, labels, annotations) => {
    expect(encodeEffects(nodeWith(...parts), [effect], { ...shipped, ...options })).toStrictEqual({
      subresource: undefined,
      body: { metadata: { ...(labels && { labels }), ...(annotations && { annotations }) } },
    });
  });

  it.each<[Effect, string, Node]>([
    ['claim', 'without a claim to write', nodeWith()],
    ['remember update', 'without a claim', nodeWith()],
    [
      'release autoscaler',
      "on a user's own annotation",
      nodeWith(has.annotation(disabled, 'true')),
    ],
    ['release autoscaler', 'on a node without metadata', {}],
    ['written by its actor', 'on any node', nodeWith(...everything)],
    ['start over', 'on a node that waits', nodeWith(has.condition('CandidateForUpdate'))],
    ['start over', 'after an earlier success', nodeWith(has.condition('UpdateSuccessful'))],
    ['close gate', 'on the condition of a drain', nodeWith(has.condition('DrainSuccessful'))],
    ['add success', 'a second time', nodeWith(has.success, has.condition('UpdateSuccessful'))],
  ])('"%s" writes nothing %s', (effect, _, node) => {
    expect(encodeEffects(node, [effect], shipped)).toBeUndefined();
  });

  it.each<[Effect | internal.ExtraEffect, object]>([
    ['ask before reboot', { [marks.reboot]: 'ask' }],
    ['join queue', { [marks.waitingSince]: later }],
    ['disown exclusion', { [marks.excludedByUs]: null }],
    [
      'remember refusal',
      {
        [marks.drainRefused]: '2026-11-30T13:00:00Z no room',
        [marks.drain]: '{"obstacle":{"pod":"shop/db-0"}}',
      },
    ],
  ])('"%s" of a planner writes %j', (effect, annotations) => {
    const node = nodeWith(...present(marks.excludedByUs));
    const values = { ...shipped, message: 'no room', obstacle: { pod: 'shop/db-0' } };
    expect(internal.encodeEffects(node, internal.readMarks(node), [effect], values)?.body).toEqual({
      metadata: { annotations },
    });
  });

  it('can be written to a node without metadata', () => {
    expect(encodeEffects({}, ['protect from autoscaler'], shipped)?.body).toEqual({
      metadata: { annotations: { [disabled]: 'true', [disabledByUs]: 'true' } },
    });
  });

  it('need a vocabulary and an owner', () => {
    expect(() => encodeEffects(bare, [], { now } as never)).toThrow(
      'encodeEffects: the options "vocabulary", "owner" are required',
    );
  });
});

describe('the condition that replaces ReadyForUpdate', () => {
  const ready = has.condition('ReadyForUpdate');
  const failed = [has.failure, has.annotation(marks.updateFailedReason, 'no space left')];
  const waiting = ['CandidateForUpdate', 'Node is a candidate for in-place update'] as const;
  const successful = ['UpdateSuccessful', 'Node in-place update successful'] as const;
  const late = ['UpdateFailed', 'Node in-place update failed: late'] as const;

  it.each<
    [string, readonly Part[], readonly Effect[], Partial<EncodeContext>, readonly [string, string]]
  >([
    ['waits if there is no result', [], ['close gate'], {}, waiting],
    ['shows a success', [has.success], ['close gate'], {}, successful],
    [
      'shows a failure with its message',
      failed,
      ['close gate'],
      {},
      ['UpdateFailed', 'Node in-place update failed: no space left'],
    ],
    [
      'shows a failure of the same patch',
      [has.success],
      ['remove result', 'add failure', 'close gate'],
      {},
      late,
    ],
    [
      'shows a failure of the same patch in gep',
      [has.success],
      ['remove result', 'add failure', 'close gate'],
      gep,
      late,
    ],
    [
      'waits if the same patch removes the result',
      failed,
      ['remove result', 'close gate'],
      {},
      waiting,
    ],
    ['waits when the node starts over', failed, ['start over'], {}, waiting],
    ['shows the success of an orchestrator', [], ['add success'], {}, successful],
  ])('%s', (_, parts, effects, options, [reason, message]) => {
    expect(
      encodeEffects(nodeWith(ready, ...parts), effects, {
        ...shipped,
        message: 'late',
        ...options,
      }),
    ).toMatchObject({
      subresource: 'status',
      body: {
        status: {
          conditions: [
            { type: 'InPlaceUpdate', status: 'True', reason, message, lastTransitionTime: later },
          ],
        },
      },
    });
  });

  it.each<[string, readonly Part[], readonly Effect[], object | undefined]>([
    [
      'goes alone if the cordon has yet to go',
      [has.cordonOf('us')],
      ['close gate', 'clear marks', 'uncordon'],
      undefined,
    ],
    [
      'goes alone if a taint has yet to go',
      [has.taints(softTaint)],
      ['close gate', 'clear marks'],
      undefined,
    ],
    [
      'goes with the other marks if the spec stays',
      [],
      ['close gate', 'clear marks', 'uncordon'],
      removed(marks.candidate),
    ],
    [
      'goes with the other marks if the node starts over',
      [has.taints(softTaint)],
      ['start over', 'clear marks'],
      removed(marks.candidate),
    ],
  ])('%s', (_, parts, effects, labels) => {
    const { metadata, status } = encodeEffects(
      nodeWith(ready, has.candidate, ...parts),
      effects,
      shipped,
    )!.body as Node;
    expect([status?.conditions?.[0]?.reason, metadata?.labels]).toEqual([
      'CandidateForUpdate',
      labels,
    ]);
  });

  it('goes with the owner of a cordon that is there already', () => {
    const { metadata } = encodeEffects(
      nodeWith(ready, has.candidate, has.cordon),
      ['cordon', 'start over'],
      shipped,
    )!.body as Node;
    expect(metadata).toEqual({ annotations: { [marks.cordonOwner]: 'us' } });
  });
});
