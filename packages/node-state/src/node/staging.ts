// The two annotations about staging: the agent's report of what it has downloaded before the drain,
// and a rollout's request to download it now.
import { marks, type Node } from '@gardener-inplace/api';
import { parseJson, redact } from '@gardener-inplace/api/internal';
import { object, oneOf, scalar, text, timestamp } from '../objects/shape.js';

const stagingStates = ['waiting', 'staging', 'staged', 'skipped', 'failed'] as const;
const osStates = ['wanted', 'begun'] as const;

/**
 * The agent's progress in fetching what a held-back config needs. The agent writes it as JSON.
 */
export interface StagingReport {
  /**
   * `waiting`: the agent waits for its delay to pass, or for a request. `skipped`: the update
   * itself fetches what is missing. `failed`: the agent will try again.
   */
  readonly state: (typeof stagingStates)[number];
  /** Checksum of the held-back config. */
  readonly checksum: string;
  /** The Node's applied checksum at the time. Once that has changed, the report is stale. */
  readonly applied?: string | undefined;
  /** Why the node is not staged. */
  readonly detail?: string | undefined;
  /**
   * Present if a command stages the operating system. `begun`: it has run for this config, whatever
   * the result.
   */
  readonly os?: (typeof osStates)[number] | undefined;
}

/** A rollout's request to stage a config at once, including its operating system. */
interface StagingRequest {
  /** The `owner` of the rollout's policy. */
  readonly owner: string;
  /** The request counts only for this config. */
  readonly checksum: string;
  /** When the request was made, in RFC 3339. */
  readonly since: string;
}

/**
 * What a Node says about staging. Both parts are absent under an agent that does not stage, such as
 * Gardener's.
 */
export interface Staging {
  readonly report?: StagingReport;
  readonly request?: StagingRequest;
}

const shortText = scalar(
  'a short string',
  (value) => typeof value === 'string' && value.length <= 200,
);
const reportShape = object(
  {
    state: oneOf(stagingStates),
    checksum: shortText,
    applied: text,
    detail: text,
    os: oneOf(osStates),
  },
  ['state', 'checksum'],
);
const requestShape = object({ owner: text, checksum: shortText, since: timestamp }, [
  'owner',
  'checksum',
  'since',
]);

/** Longer strings in a report or request are cut to this length. */
const longestText = 1000;

const malformedReport: StagingReport = {
  state: 'failed',
  checksum: '',
  detail: `the annotation ${marks.staging} is malformed`,
};

const noStaging: Staging = {};

/**
 * Reads the report and the request. A stale report is left out, and a malformed one counts as a
 * failure.
 */
export function stagingOf({ metadata }: Node): Staging {
  const annotations = metadata?.annotations;
  const reportJson = annotations?.[marks.staging];
  const requestJson = annotations?.[marks.stagingRequest];
  if (reportJson === undefined && requestJson === undefined) return noStaging;

  const report = readReport(reportJson, annotations?.[marks.appliedChecksum]);
  const request = readRequest(requestJson);
  return { ...(report && { report }), ...(request && { request }) };
}

function readReport(
  json: string | undefined,
  appliedChecksum: string | undefined,
): StagingReport | undefined {
  if (json === undefined) return undefined;

  const value = parseJson(json);
  if (!reportShape.fits(value)) return malformedReport;

  const { state, checksum, applied, detail, os } = value as StagingReport;
  const isStale = applied !== appliedChecksum;
  if (isStale) return undefined;

  return {
    state,
    checksum,
    ...(applied && { applied }),
    ...(detail && { detail: redact(detail).slice(0, longestText) }),
    ...(os && { os }),
  };
}

function readRequest(json: string | undefined): StagingRequest | undefined {
  const value = parseJson(json);
  if (!requestShape.fits(value)) return undefined;

  const { owner, checksum, since } = value as StagingRequest;
  return { owner: owner.slice(0, longestText), checksum, since };
}
