import { marks, type Node } from '@gardener-inplace/api';
import { isMoment, parseJson } from '@gardener-inplace/api/helpers';
import { object, scalar, text } from '../objects/shape.js';

const stagingStates = ['waiting', 'staging', 'staged', 'skipped', 'failed'] as const;
const osStates = ['wanted', 'begun'] as const;

/**
 * How far a node's agent has come with fetching what a held-back config needs. The agent writes it
 * as JSON.
 */
export interface StagingReport {
  /**
   * `waiting`: for its delay to pass, or for a request. `skipped`: the update fetches what is
   * missing. `failed`: it is retried.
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
  /** RFC 3339. */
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

const oneOf = (values: readonly string[]) =>
  scalar(values.join(' or '), (value) => values.some((each) => each === value));
const short = scalar('a short string', (value) => typeof value === 'string' && value.length <= 200);
const timestamp = scalar('a time', (value) => typeof value === 'string' && isMoment(value));
const reportShape = object(
  {
    state: oneOf(stagingStates),
    checksum: short,
    applied: text,
    detail: text,
    os: oneOf(osStates),
  },
  ['state', 'checksum'],
);
const requestShape = object({ owner: text, checksum: short, since: timestamp }, [
  'owner',
  'checksum',
  'since',
]);

const longestText = 1000;
const unreadable: StagingReport = {
  state: 'failed',
  checksum: '',
  detail: `the annotation ${marks.staging} is malformed`,
};
const nothing: Staging = {};

/** A stale report is left out, and one that cannot be read counts as a failure. */
export function stagingOf({ metadata }: Node): Staging {
  const annotations = metadata?.annotations;
  const reported = annotations?.[marks.staging];
  const requested = annotations?.[marks.stagingRequest];
  if (reported === undefined && requested === undefined) return nothing;
  const report =
    reported === undefined
      ? undefined
      : readReport(parseJson(reported), annotations?.[marks.appliedChecksum]);
  const request = requested === undefined ? undefined : readRequest(parseJson(requested));
  return { ...(report && { report }), ...(request && { request }) };
}

function readReport(value: unknown, nowApplied: string | undefined): StagingReport | undefined {
  if (!reportShape.fits(value)) return unreadable;
  const { state, checksum, applied, detail, os } = value as StagingReport;
  if ((applied ?? undefined) !== nowApplied) return undefined;
  return {
    state,
    checksum,
    ...(applied && { applied }),
    ...(detail && { detail: detail.slice(0, longestText) }),
    ...(os && { os }),
  };
}

function readRequest(value: unknown): StagingRequest | undefined {
  if (!requestShape.fits(value)) return undefined;
  const { owner, checksum, since } = value as StagingRequest;
  return { owner: owner.slice(0, longestText), checksum, since };
}
