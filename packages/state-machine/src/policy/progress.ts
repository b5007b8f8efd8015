/** What `gateRollout` remembers between calls. It is plain JSON: store it and hand it back unchanged. Times are RFC 3339. */
export interface RolloutProgress {
  /** Nodes that are being updated. `since` is absent where the time would say nothing about other nodes, as after a failure. */
  readonly running: readonly { readonly name: string; readonly since?: string }[];
  /** The nodes that finished last, at most 100, and when the last one did. */
  readonly lastWave: readonly string[];
  readonly lastEndedAt?: string | undefined;
  /** Milliseconds that the last five nodes took. */
  readonly durations: readonly number[];
  /** The policy's `expectedNodeDuration` while they were measured, in milliseconds. */
  readonly expected?: number | undefined;
  readonly canaries: readonly string[];
  /** Since when all canaries have been updated and healthy. */
  readonly soakingSince?: string | undefined;
  /** When they had been so for long enough. */
  readonly soakedAt?: string | undefined;
  /** The zone whose turn it is. */
  readonly zone?: string | undefined;
  /** Since when only nodes with do-not-disturb pods have been left to start. */
  readonly podHoldSince?: string | undefined;
  /** The controllers of the pods that the last wave evicted, by UID, each with its number of ready pods before. */
  readonly workloads: readonly (readonly [uid: string, ready: number])[];
}

export const noProgress: RolloutProgress = { running: [], lastWave: [], durations: [], canaries: [], workloads: [] };

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isTime: Check = (value) => typeof value === 'string' && /^\d{4}-/.test(value) && !Number.isNaN(Date.parse(value));
const isCount: Check = (value) => typeof value === 'number' && value >= 0 && value < 1e13;
const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
const objectOf =
  (checks: Readonly<Record<string, Check>>): Check =>
  (value) =>
    typeof value === 'object' && value !== null && Object.entries(checks).every(([key, check]) => check(Reflect.get(value, key)));

const fields: Readonly<Record<keyof RolloutProgress, Check>> = {
  running: listOf(objectOf({ name: isText, since: optional(isTime) })),
  lastWave: listOf(isText),
  lastEndedAt: optional(isTime),
  durations: (value) => Array.isArray(value) && value.length <= 100 && value.every(isCount),
  expected: optional(isCount),
  canaries: listOf(isText),
  soakingSince: optional(isTime),
  soakedAt: optional(isTime),
  zone: optional(isText),
  podHoldSince: optional(isTime),
  workloads: listOf((value) => Array.isArray(value) && isText(value[0]) && isCount(value[1])),
};

/** The same progress always gives the same text. */
export const formatProgress = (progress: RolloutProgress): string => JSON.stringify(progress, [...Object.keys(fields), 'name', 'since']);

/** Undefined if the text is damaged. The rollout then continues with new canaries, which is the cautious choice. */
export function parseProgress(text: string | undefined): RolloutProgress | undefined {
  if (text === undefined) return undefined;
  try {
    return readProgress(JSON.parse(text));
  } catch {
    return undefined;
  }
}

export const readProgress = (value: unknown): RolloutProgress | undefined =>
  objectOf(fields)(value) ? (value as RolloutProgress) : undefined;
