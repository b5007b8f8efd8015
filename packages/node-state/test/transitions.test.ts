// One event on one node. next.slow.test.ts and sequences.slow.test.ts play whole sequences.
import { marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { dotDiagram, mermaidDiagram, svgDiagram } from '../src/diagrams.js';
import {
  decodeNode,
  type NodeEvent,
  phases,
  transitionNode,
  type TransitionNodeOptions,
  transitions,
} from '../src/index.js';
import { holdsSlot } from '../src/node/phase.js';
import { nodePatch } from '../src/internal.js';
import { has, nodeWith, type Part, softTaint, today } from './nodes.js';

type Options = Partial<TransitionNodeOptions>;

const now = today('13:00:00');
const claim = { target: 'v2', since: today('12:00:00') };
const draining = [has.candidate, has.claim, has.cordonOf('gardener-inplace')];
const ready = [...draining, has.selected, has.readyForClaim, has.condition('ReadyForUpdate')];
const updating = [...ready, has.attempt('v2')];
const failed = [...ready, has.attempt('v2', '12:05:00'), has.failure];
const succeeded = [...ready, has.attempt('v2', '12:05:00'), has.success];
const readyElsewhere = [
  has.candidate,
  has.selected,
  has.cordon,
  has.condition('ReadyForUpdate', '12:01:00'),
];
const uncordoned = { spec: null };

const send = (parts: readonly Part[], event: NodeEvent, options: Options = {}) =>
  transitionNode(nodeWith(has.version, ...parts), event, { now, ...options });

function accepted(parts: readonly Part[], event: NodeEvent, options?: Options) {
  const next = send(parts, event, options);
  if (!next.ok) throw new Error(next.error.detail);
  return next;
}

describe('the marks after an event', () => {
  const started = today('12:02:00');
  const noFailure = { results: [], ready: false, reason: 'CandidateForUpdate' };

  it.each<[NodeEvent, string, readonly Part[], Options, object]>([
    ['user-selected', 'sets the label', [has.candidate], {}, { selected: true }],
    [
      'user-unselected',
      'removes the label',
      [has.candidate, has.selected],
      {},
      { selected: false },
    ],
    [
      'slot-granted',
      'claims and cordons the node',
      [has.candidate],
      { target: 'v3' },
      { claim: { target: 'v3', since: now }, cordoned: true, cordonOwner: 'gardener-inplace' },
    ],
    [
      'slot-granted',
      'records the given owner',
      [has.candidate],
      { target: 'v3', owner: 'us' },
      { cordonOwner: 'us' },
    ],
    [
      'slot-granted',
      "keeps a user's selection",
      [has.candidate, has.selected],
      { target: 'v3' },
      { selected: true },
    ],
    [
      'drained',
      'keeps the claim',
      draining,
      {},
      { claim, readyFor: 'v2@2026-11-30T12:00:00Z', readySince: now },
    ],
    [
      'drained',
      'renews a claim whose attempt has ended',
      [...draining, has.attempt('v2', '12:05:00')],
      {},
      {
        claim: { target: 'v2', since: now },
        readyFor: 'v2@2026-11-30T13:00:00Z',
        attempt: { target: 'v2' },
      },
    ],
    [
      'drained',
      'dates that claim by the end of the attempt if that is later',
      [...draining, has.attempt('v2', '14:00:00')],
      {},
      { claim: { target: 'v2', since: today('14:00:00') } },
    ],
    [
      'drained',
      'forgets an ended attempt at another target',
      [...draining, has.attempt('v1', '12:05:00')],
      {},
      { attempt: undefined },
    ],
    [
      'drained',
      'keeps an open attempt at another target',
      [...draining, has.attempt('v1')],
      {},
      { attempt: { target: 'v1' } },
    ],
    [
      'already-updated',
      'forgets an attempt at another target',
      [...ready, has.attempt('v1')],
      {},
      { attempt: undefined },
    ],
    [
      'already-updated',
      'keeps an attempt at this target',
      [...draining, has.attempt('v2')],
      {},
      { attempt: { target: 'v2' } },
    ],
    [
      'acknowledged',
      'keeps an attempt at another target',
      [...failed, has.attempt('v1', '12:05:00')],
      {},
      { attempt: { target: 'v1' } },
    ],
    [
      'taken-over',
      'keeps an existing claim',
      [has.candidate, has.claim],
      { target: 'v3' },
      { claim, cordoned: true },
    ],
    [
      'taken-over',
      "dates the claim by the other's ready mark",
      readyElsewhere,
      { target: 'v3' },
      { claim: { since: today('12:01:00') } },
    ],
    [
      'taken-over',
      'claims a drain from now on',
      [has.candidate, has.condition('SelectedForUpdate', '12:01:00')],
      { target: 'v3' },
      { claim: { target: 'v3', since: now } },
    ],
    [
      'retry-requested',
      'renews the claim',
      failed,
      {},
      { ...noFailure, claim: { target: 'v2', since: now }, selected: false },
    ],
    [
      'result-removed',
      'keeps the claim and the selection',
      failed,
      {},
      { ...noFailure, claim, selected: true },
    ],
    [
      'drain-requested',
      'selects the node and drops the claim',
      [...draining, has.failure],
      {},
      { claim: undefined, selected: true },
    ],
    [
      'template-reverted',
      'notes no update',
      draining,
      {},
      { lastUpdate: undefined, cordoned: false, claim: undefined },
    ],
    [
      'move-seen',
      'keeps an ended attempt',
      succeeded,
      {},
      { lastUpdate: 'v2@2026-11-30T12:00:00Z', attempt: { started } },
    ],
    [
      'move-seen',
      'forgets an open attempt',
      [...updating, has.success],
      {},
      { attempt: undefined },
    ],
    [
      'move-seen',
      'takes an attempt without a target',
      [...succeeded, has.attempt(undefined, '12:05:00')],
      {},
      { cordoned: false },
    ],
    [
      'move-seen',
      'takes any attempt without a claim',
      [...readyElsewhere, has.success, has.attempt('v1')],
      {},
      { cordoned: false },
    ],
    [
      'result-rejected',
      'forgets an open attempt',
      [...updating, has.success],
      {},
      { attempt: undefined, rejectedResults: 1 },
    ],
    [
      'update-failed',
      'has a general message',
      updating,
      {},
      { failureMessage: 'The update failed' },
    ],
    ['update-failed', 'takes an empty message', updating, { message: '' }, { failureMessage: '' }],
    [
      'deadline-passed',
      'has a general message',
      updating,
      {},
      { failureMessage: 'The update did not finish in time' },
    ],
    [
      'deadline-passed',
      'cuts a long message',
      updating,
      { message: 'x'.repeat(4097) },
      { failureMessage: 'x'.repeat(4096) },
    ],
  ])('%s %s', (event, _, parts, options, expected) => {
    expect(decodeNode(accepted(parts, event, options).node).marks).toMatchObject(expected);
  });

  const fresh = { target: 'v2', bootID: 'unknown', started: now };
  const begun = { target: 'v2', bootID: 'boot-1', started };
  const booted = (bootID: string): Part => ({ status: { nodeInfo: { bootID } } });

  it.each<[NodeEvent, string, readonly Part[], Options, object]>([
    [
      'attempt-started',
      "records the node's boot",
      [...ready, booted('boot-2')],
      {},
      { ...fresh, bootID: 'boot-2' },
    ],
    ['attempt-started', 'does without a boot ID', [...ready, booted('')], {}, fresh],
    [
      'attempt-started',
      'replaces an open attempt at another target',
      [...ready, has.attempt('v1')],
      {},
      fresh,
    ],
    [
      'attempt-started',
      'names no target without a claim',
      readyElsewhere,
      {},
      { bootID: 'unknown', started: now },
    ],
    ['update-succeeded', 'ends the open attempt', updating, {}, { ...begun, ended: now }],
    [
      'update-succeeded',
      'makes a new attempt after one has ended',
      failed,
      {},
      { ...fresh, ended: now },
    ],
    [
      'update-succeeded',
      'keeps the target of its attempt',
      [...ready, has.attempt('v1')],
      {},
      { ...begun, target: 'v1', ended: now },
    ],
    [
      'update-succeeded',
      'takes the given target',
      updating,
      { target: 'v3' },
      { ...begun, target: 'v3', ended: now },
    ],
    [
      'update-succeeded',
      'needs no claim',
      readyElsewhere,
      { target: 'v2' },
      { ...fresh, ended: now },
    ],
    [
      'update-succeeded',
      'follows a slow clock',
      updating,
      { now: today('11:00:00') },
      { ...begun, ended: today('11:00:00') },
    ],
    [
      'update-succeeded',
      'ends after the claim if it is for another target',
      [...ready, has.attempt('v1')],
      { now: claim.since },
      { ...begun, target: 'v1', ended: today('12:00:00.001') },
    ],
    [
      'update-succeeded',
      'ends now if no date can follow the claim',
      [
        ...failed,
        has.attempt('v1'),
        has.annotation(marks.selectedSince, '+275760-09-13T00:00:00Z'),
      ],
      {},
      { ...begun, target: 'v1', ended: now },
    ],
  ])('%s %s', (event, _, parts, options, attempt) => {
    expect(decodeNode(accepted(parts, event, options).node).marks.attempt).toEqual(attempt);
  });

  it('drained leaves a node Updating if its agent never ended the attempt', () => {
    expect(accepted([...draining, has.attempt('v2')], 'drained').phase).toBe('Updating');
  });

  it.each<[string, readonly Part[], Options, string]>([
    ['shipped by default', ready, {}, marks.updateResult],
    ['gep on request', ready, { vocabulary: 'gep' }, marks.updateSuccessful],
    [
      'shipped on request',
      [...ready, has.readyLabel],
      { vocabulary: 'shipped' },
      marks.updateResult,
    ],
    [
      'gep after ready-for-update',
      [...ready, has.readyLabel],
      { vocabulary: undefined },
      marks.updateSuccessful,
    ],
    [
      'gep after ready-to-update',
      [...ready, has.label(marks.readyToUpdate)],
      {},
      marks.updateSuccessful,
    ],
    [
      'gep after update-failed',
      [...draining, has.label(marks.updateFailed)],
      {},
      marks.updateSuccessful,
    ],
  ])('the vocabulary of a result is %s', (_, parts, options, label) => {
    expect(
      Object.keys(accepted(parts, 'update-succeeded', options).node.metadata?.labels ?? {}),
    ).toContain(label);
  });
});

describe('the patches for an event', () => {
  it('name the node, and the type that fits the subresource', () => {
    const address = {
      store: 'target',
      resource: expect.objectContaining({ kind: 'Node' }),
      object: { name: 'n1' },
      verb: 'patch',
    };
    const body = { metadata: { resourceVersion: '7', labels: { [marks.selected]: 'true' } } };
    expect(accepted([has.candidate], 'user-selected').patches).toStrictEqual([
      { ...address, type: 'merge', body },
    ]);
    expect(accepted(draining, 'drained').patches).toMatchObject([
      { ...address, type: 'strategic', subresource: 'status' },
    ]);
  });

  it('have an empty name if a planner passes a node without one', () => {
    expect(nodePatch({}, { subresource: undefined, body: {} }).object).toEqual({ name: '' });
  });

  const tainted = has.taints(softTaint);

  it.each<[string, readonly Part[], NodeEvent, readonly string[]]>([
    ['are none if the node has the marks', draining, 'user-unselected', []],
    [
      'close the gate before they uncordon',
      succeeded,
      'move-seen',
      ['conditions at version 7', 'unschedulable'],
    ],
    [
      'remove a taint first',
      [...succeeded, tainted],
      'move-seen',
      ['taints at version 7', 'conditions', 'unschedulable'],
    ],
    [
      'leave the taint until the update ends',
      [...succeeded, tainted],
      'acknowledged',
      ['conditions at version 7'],
    ],
    [
      'are one if the condition stays',
      [...draining, tainted],
      'template-reverted',
      ['unschedulable and taints at version 7'],
    ],
    [
      'cordon after the condition has changed',
      [...failed, uncordoned],
      'retargeted',
      ['conditions at version 7', 'unschedulable'],
    ],
  ])('%s', (_, parts, event, expected) => {
    const summaries = accepted(parts, event, { target: 'v3' }).patches.map(({ body }) => {
      const { metadata, spec, status } = body as Node;
      const fields = Object.keys({ ...spec, ...status }).join(' and ');
      return metadata?.resourceVersion === undefined
        ? fields
        : `${fields} at version ${metadata.resourceVersion}`;
    });
    expect(summaries).toEqual(expected);
  });

  it.each<[string, Part, readonly string[]]>([
    [
      'keep conditions of other types',
      { status: { conditions: [{ type: 'Ready', reason: 'KubeletReady' }] } },
      ['KubeletReady', 'ReadyForUpdate'],
    ],
    [
      'replace an old request to retry',
      has.conditions('UpdateSuccessful', 'ReadyForUpdate'),
      ['ReadyForUpdate'],
    ],
  ])('%s in the copy of the node', (_, part, reasons) => {
    expect(
      accepted([...draining, part], 'drained').node.status?.conditions?.map(({ reason }) => reason),
    ).toEqual(reasons);
  });
});

describe('an event is refused', () => {
  it('if it cannot happen in the phase, with the events that can', () => {
    const allowed = ['template-reverted', 'slot-granted', 'user-selected'];
    const detail = 'node n1 is Candidate, where drained cannot happen';
    const help = 'use one of template-reverted, slot-granted, user-selected';
    expect(send([has.candidate], 'drained')).toEqual({
      ok: false,
      error: { code: 'EVENT_NOT_ALLOWED', detail, help, allowed },
    });
  });

  const notCordoned = 'is not cordoned, so pods may return to it';
  const otherTarget = 'has a success for v1, not for its target v2';
  const lastUpdate = (target: string): Part =>
    has.annotation(marks.lastUpdate, `${target}@2026-11-30T10:00:00Z`);
  const successOf = (end: string | undefined, last: string) => [
    ...succeeded,
    has.attempt('v1', end),
    lastUpdate(last),
  ];

  it.each<[string, readonly Part[], NodeEvent, string, string]>([
    [
      'a drained node has lost its cordon',
      [...draining, uncordoned],
      'drained',
      notCordoned,
      'send taken-over',
    ],
    [
      'a ready node has lost its cordon',
      [...ready, uncordoned],
      'attempt-started',
      notCordoned,
      'send update-failed',
    ],
    [
      'an old result is left',
      [has.candidate, has.success],
      'slot-granted',
      'would be Succeeded instead of Draining',
      'remove the labels',
    ],
    [
      "an old result is left during a machine controller's drain",
      [has.candidate, has.cordon, has.condition('SelectedForUpdate'), has.success],
      'drained',
      'would be Succeeded instead of Ready',
      'remove the labels',
    ],
    [
      'the attempt is for another target',
      ready,
      'attempt-started',
      'would be Ready instead of Updating',
      'its target is v2, so',
    ],
    [
      'the attempt has a target and the node has none',
      readyElsewhere,
      'attempt-started',
      'would be Ready',
      'its target is not set',
    ],
    [
      'an old ready mark and attempt are left',
      [has.candidate, has.readyLabel, has.attempt(undefined)],
      'user-selected',
      'would be Updating instead of Selected',
      'remove the labels',
    ],
    [
      'an attempt at the last target is still open',
      successOf(undefined, 'v1'),
      'move-seen',
      otherTarget,
      'send result-rejected',
    ],
    [
      'an attempt at the last target ended after the claim',
      successOf('12:05:00', 'v1'),
      'move-seen',
      otherTarget,
      'send result-rejected',
    ],
    [
      'an earlier attempt is not that of the last update',
      successOf('11:00:00', 'v10'),
      'move-seen',
      otherTarget,
      'send result-rejected',
    ],
  ])('if %s', (_, parts, event, detail, help) => {
    const error = {
      code: 'MARKS_IN_THE_WAY',
      detail: expect.stringContaining(detail),
      help: expect.stringContaining(help),
    };
    expect(send(parts, event, { target: 'v3' })).toMatchObject({ ok: false, error });
  });
});

describe("a caller's mistake", () => {
  const node = nodeWith(has.candidate);

  it.each<[string, unknown, string, object]>([
    ['the option "now" is required', node, 'drained', { now: undefined }],
    ['now is not a time', node, 'drained', { now: 'noon' }],
    ['the option "target" is required.', node, 'slot-granted', {}],
    ['the option "target" is required.', nodeWith(...draining), 'retargeted', {}],
    [
      'the option "target" is required for taken-over',
      nodeWith(...readyElsewhere),
      'taken-over',
      {},
    ],
    ['the first argument must be a Node with a name', {}, 'drained', {}],
    ['there is no event "slotGranted"; did you mean "slot-granted"?', node, 'slotGranted', {}],
    [
      'there is no event "xyz"; the events are template-changed, template-reverted, slot-granted, ',
      node,
      'xyz',
      {},
    ],
    [
      'unknown option "vocabluary": did you mean "vocabulary"?',
      node,
      'drained',
      { vocabluary: 'gep' },
    ],
    ['vocabulary must be gep or shipped', node, 'drained', { vocabulary: 'GEP' }],
    ['target must be a non-empty string', node, 'drained', { target: '' }],
    ['owner must be a non-empty string', node, 'drained', { owner: 1 }],
    ['message must be a string', node, 'drained', { message: 1 }],
    ['target must have at most 200 characters', node, 'drained', { target: 'x'.repeat(201) }],
    ['owner must have at most 200 characters', node, 'drained', { owner: 'x'.repeat(201) }],
  ])('is a TypeError: %s', (message, given, event, options) => {
    const call = () => transitionNode(given as never, event as never, { now, ...options });
    expect(call).toThrow(TypeError);
    expect(call).toThrow(`transitionNode: ${message}`);
  });

  it('is not found in a target and an owner of 200 characters', () => {
    expect(
      accepted([has.candidate], 'slot-granted', { target: 'x'.repeat(200), owner: 'x'.repeat(200) })
        .phase,
    ).toBe('Draining');
  });
});

it('a node takes a slot from its drain until it returns to service', () => {
  expect(phases.filter(holdsSlot)).toEqual([
    'Draining',
    'Ready',
    'Updating',
    'Succeeded',
    'Failed',
  ]);
});

describe('a diagram of the table', () => {
  it.each([
    [
      'Mermaid',
      mermaidDiagram,
      'stateDiagram-v2\n  [*] --> Idle\n',
      '  Idle --> Candidate: template-changed (orchestrator)\n',
      /\w --> /g,
    ],
    [
      'DOT',
      dotDiagram,
      'digraph node {\n',
      '  Idle -> Candidate [label="template-changed\\norchestrator"];\n',
      / -> /g,
    ],
    [
      'SVG',
      svgDiagram,
      '<svg xmlns="http://www.w3.org/2000/svg" ',
      '>template-changed (orchestrator)</text>',
      /marker-end/g,
    ],
  ])('in %s has an arrow for each transition', (_, draw, start, firstArrow, arrows) => {
    const diagram = draw();
    expect(diagram.slice(0, start.length)).toBe(start);
    expect(diagram).toContain(firstArrow);
    expect(diagram.match(arrows)).toHaveLength(transitions.length);
  });

  // Each phase has a column of 150 pixels, with its line in the middle.
  it.each([
    [
      'from one phase to the next, with its label halfway',
      /d="M75 \d+H225"[^>]*><text x="150"[^>]*>template-changed/,
    ],
    [
      'as a loop if the phase stays, with its label beside it',
      /d="M525 \d+h30v8H525"[^>]*><text x="630"[^>]*>run-over/,
    ],
  ])('in SVG draws an arrow %s', (_, arrow) => {
    expect(svgDiagram()).toMatch(arrow);
  });
});
