// The annotation in which a node agent reports whether its host is up to date for an InPlacePool.
import { type Input, marks, type Node } from '@gardener-inplace/api';
import { parseJson, redact, requireKind } from '@gardener-inplace/api/internal';
import { flag, integer, object, oneOf, text, timestamp } from '../objects/shape.js';

const hostStates = ['up-to-date', 'outdated', 'error'] as const;

/** The last result of an InPlacePool's `upToDate` check on a node. The agent writes it as JSON. */
export interface HostReport {
  /** The `revision` of the assignment that was checked. */
  readonly revision: string;
  /** `error`: the command reported neither that the host is up to date nor that it is outdated. */
  readonly state: (typeof hostStates)[number];
  /**
   * When the check ran, RFC 3339. An agent renews an unchanged report every six hours; after a day
   * it no longer counts.
   */
  readonly at: string;
  /** For `error`: what went wrong. */
  readonly detail?: string | undefined;
  /**
   * Which policy keys the agent can work with. From level 3 it obeys several pools, and from level
   * 5 it obeys requests for an update. Absent means 1.
   */
  readonly agentLevel?: number | undefined;
  /**
   * The node's latest claim that the agent has seen, or empty. No pod is evicted until the agent
   * has seen the claim. Absent if the agent is too old to report it.
   */
  readonly heard?: string | undefined;
  /** For `outdated`: the host is up to date, but the node has a request for an update. */
  readonly onRequest?: boolean | undefined;
}

const reportShape = object(
  {
    revision: text,
    state: oneOf(hostStates),
    at: timestamp,
    detail: text,
    agentLevel: integer,
    heard: text,
    onRequest: flag,
  },
  ['revision', 'state', 'at'],
);

/** Longer strings in a report are cut to this length. */
const longestText = 1000;

/**
 * Reads what the node's agent last reported for an InPlacePool. Returns undefined if the annotation
 * is absent or malformed.
 */
export function hostReportOf(node: Input<Node>): HostReport | undefined {
  requireKind(node, 'Node');
  const value = parseJson(node.metadata?.annotations?.[marks.hostReport]);
  if (!reportShape.fits(value)) return undefined;

  const { revision, state, at, detail, agentLevel, heard, onRequest } = value as HostReport;
  const isOutdatedOnRequest = onRequest === true && state === 'outdated';
  return {
    revision: revision.slice(0, longestText),
    state,
    at,
    ...(detail && { detail: redact(detail).slice(0, longestText) }),
    ...(isOutdatedOnRequest && { onRequest }),
    ...(agentLevel && { agentLevel }),
    ...(typeof heard === 'string' && { heard: heard.slice(0, longestText) }),
  };
}
