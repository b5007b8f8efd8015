// Builds a node from only the marks that a case is about: `nodeWith(has.candidate, has.cordon)`.
import { marks, type Node, type Taint } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';

/** A merge patch for a node. */
export type Part = object;

export const nodeWith = (...parts: readonly Part[]): Node =>
  parts.reduce<unknown>(mergePatch, { metadata: { name: 'n1' } }) as Node;

/** A time on the day of all cases. `has.claim` is from 12:00:00. */
export const today = (clock: string): string => `2026-11-30T${clock}Z`;

const label = (key: string, value = 'true'): Part => ({ metadata: { labels: { [key]: value } } });

/** Any value but a string is written as JSON. */
const annotation = (key: string, value: unknown): Part => ({
  metadata: { annotations: { [key]: typeof value === 'string' ? value : JSON.stringify(value) } },
});

const claimFor = (target: string, clock: string): Part => ({
  metadata: { annotations: { [marks.target]: target, [marks.selectedSince]: today(clock) } },
});

export const has = {
  label,
  annotation,
  claimFor,
  version: { metadata: { resourceVersion: '7' } },
  candidate: label(marks.candidate),
  selected: label(marks.selected),
  claim: claimFor('v2', '12:00:00'),
  cordon: { spec: { unschedulable: true } },
  cordonOf: (owner: string): Part => ({
    ...annotation(marks.cordonOwner, owner),
    spec: { unschedulable: true },
  }),
  readyLabel: label(marks.readyForUpdate),
  /** Says that the ready mark is for `has.claim`. */
  readyForClaim: annotation(marks.readyFor, 'v2@2026-11-30T12:00:00Z'),
  readyForEarlierClaim: annotation(marks.readyFor, 'v1@2026-11-30T10:00:00Z'),
  success: label(marks.updateResult, 'successful'),
  failure: label(marks.updateResult, 'failed'),
  /** An attempt that began at 12:02:00. It is open unless it has an end. */
  attempt: (target: string | undefined, end?: string): Part =>
    annotation(marks.attempt, {
      target,
      bootID: 'boot-1',
      started: today('12:02:00'),
      ended: end && today(end),
    }),
  condition: (reason: string, clock?: string): Part => ({
    status: {
      conditions: [
        {
          type: 'InPlaceUpdate',
          status: 'True',
          reason,
          ...(clock && { lastTransitionTime: today(clock) }),
        },
      ],
    },
  }),
  /** Several `InPlaceUpdate` conditions, as after a retry by Gardener's manual. */
  conditions: (...reasons: readonly string[]): Part => ({
    status: {
      conditions: reasons.map((reason) => ({ type: 'InPlaceUpdate', status: 'True', reason })),
    },
  }),
  taints: (...taints: readonly Taint[]): Part => ({ spec: { taints } }),
};

/** The taint of waiting nodes. */
export const softTaint: Taint = {
  key: 'deployment.machine.sapcloud.io/prefer-no-schedule',
  value: 'True',
  effect: 'PreferNoSchedule',
};
