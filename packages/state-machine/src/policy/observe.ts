import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { nameOf } from '../pool/decision.js';
import { timestamp } from './calendar.js';
import type { GateInput, GateNode } from './gate-types.js';
import { canaryProblem, troubleTimes } from './health.js';
import { noProgress, type RolloutProgress } from './progress.js';
import type { Rules } from './rules.js';

/** The gate's input, indexed. */
export interface GateContext extends GateInput {
  readonly rules: Rules;
  /** `now` in milliseconds. */
  readonly time: number;
  readonly nodeNamed: (name: string) => GateNode | undefined;
  readonly podsOn: (node: string) => readonly Pod[];
}

const measuredNodes = 5;
const rememberedNodes = 100;

export const zoneOf = (node: Node): string => node.metadata?.labels?.[marks.zone] ?? '';

/** Brings the stored progress up to date with what the nodes show. */
export function observe(context: GateContext): RolloutProgress {
  const { progress = noProgress, rules } = context;
  const durations = progress.expected === rules.expected ? progress.durations : [];
  const base = { ...(isNewRollout(context, progress) ? noProgress : progress), durations, expected: rules.expected };
  return observeCanaries(context, observeNodes(context, base));
}

/** A node that had finished needs an update again, so the pool was changed once more. */
const isNewRollout = ({ nodeNamed }: GateContext, { lastWave, canaries, running }: RolloutProgress): boolean =>
  [...lastWave, ...canaries].some((name) => nodeNamed(name)?.state === 'waiting' && !running.some((each) => each.name === name));

function observeNodes({ nodes, nodeNamed, time }: GateContext, progress: RolloutProgress): RolloutProgress {
  const started = new Map(progress.running.map((each) => [each.name, each]));
  const running = nodes
    .filter(({ state }) => state === 'updating' || state === 'failed')
    .map(({ node, state }) => (state === 'updating' ? started.get(nameOf(node)) : undefined) ?? { name: nameOf(node) });
  const finished = progress.running.flatMap(({ name, since = '' }) => {
    const found = nodeNamed(name);
    if (found?.state !== 'done') return [];
    const ended = Math.min(time, Date.parse(found.endedAt ?? '') || time);
    return [{ name, ended, duration: ended - Date.parse(since) }];
  });
  if (finished.length === 0) return { ...progress, running };
  const measured = finished.map(({ duration }) => duration).filter((duration) => duration > 0);
  return {
    ...progress,
    running,
    lastWave: [...new Set([...progress.lastWave, ...finished.map(({ name }) => name)])].slice(-rememberedNodes),
    lastEndedAt: timestamp(Math.max(Date.parse(progress.lastEndedAt ?? '') || 0, ...finished.map(({ ended }) => ended))),
    durations: [...progress.durations, ...measured.toSorted((a, b) => a - b)].slice(-measuredNodes),
  };
}

function observeCanaries(context: GateContext, progress: RolloutProgress): RolloutProgress {
  const { rules, nodeNamed, time, now } = context;
  if (progress.soakedAt !== undefined) return progress;
  // A canary that was deleted or given back has proved nothing. A node that someone else started serves as well as one of ours.
  const kept = progress.canaries.filter((name) => (nodeNamed(name)?.state ?? 'waiting') !== 'waiting');
  const canaries = [...new Set([...kept, ...progress.running.map(({ name }) => name)])].slice(0, rules.canary);
  const areBack = rules.canary > 0 && canaries.length === rules.canary && canaries.every((name) => nodeNamed(name)?.state === 'done');
  if (!areBack || unhealthyCanary(context, canaries) !== undefined) return { ...progress, canaries, soakingSince: undefined };
  const soakingSince = healthySince(context, canaries, progress.soakingSince ?? now);
  return { ...progress, canaries, soakingSince, soakedAt: time >= Date.parse(soakingSince) + rules.soak ? now : undefined };
}

/** A time from a clock that runs ahead counts once it has passed. Taken as now, it would cause a write in every pass. */
function healthySince({ nodeNamed, podsOn, time }: GateContext, canaries: readonly string[], since: string): string {
  const troubles = canaries.flatMap((name) => troubleTimes(nodeNamed(name)!.node, podsOn(name)));
  const missed = troubles.filter((each) => each > Date.parse(since) && each <= time);
  return missed.length === 0 ? since : timestamp(Math.max(...missed));
}

/** Names the first updated canary that is not healthy, and why. */
export function unhealthyCanary({ nodeNamed, podsOn, time }: GateContext, canaries: readonly string[]): string | undefined {
  for (const name of canaries) {
    const found = nodeNamed(name);
    const problem = found?.state === 'done' ? canaryProblem(found.node, podsOn(name), time) : undefined;
    if (problem !== undefined) return `canary ${name} is unhealthy: ${problem}`;
  }
  return undefined;
}
