import { marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '../pool/decision.js';
import { timestamp } from './calendar.js';
import type { GateContext, GateNode } from './gate-types.js';
import { illnessOf, troublesOf } from './health.js';
import { noProgress, packWatches, type RolloutProgress, type Watch, watchesOf } from './progress.js';
import { hasSoaked } from './rules.js';
import { isWrittenOff } from './set-aside.js';
import { canaryOf, judgedPods, type Watching, watchNodes } from './watch.js';
import { type RecoveryProblem, recoveryProblem } from './workloads.js';

/** What the objects prove about a rollout. */
export interface Observation extends Watching {
  /** With every node that has a verdict as `updating` or `failed`, even if it no longer exists. */
  readonly context: GateContext;
  readonly progress: RolloutProgress;
  /** Why the last wave has not recovered, with `waitForPods`. */
  readonly recovery: RecoveryProblem | undefined;
}

const measuredNodes = 5;
const rememberedNodes = 100;
const longestCause = 500;

export const zoneOf = (node: Node): string => node.metadata?.labels?.[marks.zone] ?? '';

/** Brings the stored progress up to date with what the nodes show. */
export function observe(given: GateContext): Observation {
  const { progress: stored = noProgress, rules, policy, now } = given;
  const isNew = given.isNewRollout === true || wasChangedAgain(given, stored);
  const durations = stored.expected === rules.expected ? stored.durations : [];
  const base = { ...(isNew ? noProgress : stored), durations, expected: rules.expected };
  const watching = watchNodes(given, base, isNew ? withoutVerdicts(given, stored) : watchesOf(stored));
  const context = withVerdicts(given, watching, base.zone);
  const progress = observeCanaries(context, observeNodes(context, base), watching);

  const wave = policy.waitForPods === true ? progress.lastWave : [];
  const isKept = ({ name, state }: Watch): boolean => state !== 'back' || progress.canaries.includes(name) || wave.includes(name);
  const watches = new Map([...watching.watches].filter(([, watch]) => isKept(watch)));
  const isWaveOver = policy.waitForPods === true && !context.nodes.some(({ state }) => state === 'updating');
  const onWave = () =>
    wave.filter((name) => !given.setAside?.has(name)).flatMap((name) => judgedPods(context, progress, name, watches.get(name)));
  const recovery = isWaveOver ? recoveryProblem(context, progress, onWave()) : undefined;
  const unseenSince = recovery?.isUnseen === true ? (progress.unseenSince ?? now) : undefined;
  return { ...watching, watches, context, recovery, progress: { ...progress, unseenSince, ...packWatches([...watches.values()]) } };
}

/** A node that had finished needs an update again, so the pool was changed once more. */
const wasChangedAgain = ({ nodeNamed }: GateContext, { lastWave, canaries, running }: RolloutProgress): boolean =>
  [...lastWave, ...canaries].some((name) => nodeNamed(name)?.state === 'waiting' && !running.some((each) => each.name === name));

/** A new target ends what was held against the old one. Baselines stay: the next version must undo the damage, not match it. */
const withoutVerdicts = ({ nodeNamed }: GateContext, progress: RolloutProgress): readonly Watch[] =>
  watchesOf(progress).flatMap((watch) => {
    const found = nodeNamed(watch.name);
    const uid = found?.node.metadata?.uid ?? '';
    return found === undefined ? [] : [{ ...watch, uid, state: 'waiting' as const, since: undefined, hasFailed: false }];
  });

function withVerdicts(context: GateContext, { verdicts }: Watching, zone: string | undefined): GateContext {
  if (verdicts.size === 0 && (context.setAside?.size ?? 0) === 0) return context;
  const changed = new Map<string, GateNode>();
  for (const name of context.setAside?.keys() ?? []) {
    const found = context.nodeNamed(name);
    if (found !== undefined && found.state !== 'done' && isWrittenOff(context.setAside, name))
      changed.set(name, { node: found.node, state: 'waiting', isBlocked: true });
  }
  for (const [name, { isFailed }] of verdicts) {
    const node = context.nodeNamed(name)?.node ?? { metadata: { name, labels: { [marks.zone]: zone ?? '' } } };
    changed.set(name, { node, state: isFailed ? 'failed' : 'updating' });
  }
  const nodes = [...context.nodes.filter(({ node }) => !changed.has(nameOf(node))), ...changed.values()];
  return { ...context, nodes, nodeNamed: (name) => changed.get(name) ?? context.nodeNamed(name) };
}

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

function observeCanaries(context: GateContext, progress: RolloutProgress, watching: Watching): RolloutProgress {
  const { rules, nodes, nodeNamed, time, now } = context;
  // A canary that was removed or given back has proved nothing. A node that someone else started serves as well as one of ours.
  const serves = (name: string): boolean => watching.watches.has(name) && nodeNamed(name)?.state !== 'waiting';
  const kept = progress.canaries.filter(serves);
  if (hasSoaked(progress, rules) && (context.isTargetKnown === true || kept.length > 0)) return { ...progress, canaries: kept };
  const canaries = [...new Set([...kept, ...progress.running.map(({ name }) => name).filter(serves)])].slice(0, rules.canary);
  const areAll = canaries.length === rules.canary || !nodes.some(({ state }) => state === 'waiting');
  const areBack = canaries.length > 0 && areAll && canaries.every((name) => nodeNamed(name)?.state === 'done');
  const problem = unhealthyCanary(context, { ...progress, canaries }, watching);
  if (!areBack || problem !== undefined) {
    const left = progress.canaries.find((name) => !canaries.includes(name));
    const cause = problem ?? (left === undefined ? 'another canary was added' : `${left} is no longer a canary`);
    const restartedBy = progress.soakingSince === undefined ? progress.restartedBy : cause.slice(0, longestCause);
    return { ...progress, canaries, soakingSince: undefined, soakedAt: undefined, restartedBy };
  }
  const since = progress.soakingSince ?? now;
  // A time from a clock that runs ahead counts once it has passed. Taken as now, it would cause a write in every pass.
  const [missed] = canaries
    .flatMap((name) => troublesOf(canaryOf(context, progress, watching.watches.get(name)!)).map((trouble) => ({ ...trouble, name })))
    .filter((trouble) => trouble.time > Date.parse(since) && trouble.time <= time)
    .sort((a, b) => b.time - a.time);
  const restart = missed && {
    soakingSince: timestamp(missed.time),
    soakedAt: undefined,
    restartedBy: `on ${missed.name}, ${missed.cause}`.slice(0, longestCause),
  };
  const soaking = { ...progress, canaries, soakingSince: since, ...restart };
  return time >= Date.parse(soaking.soakingSince) + rules.soak ? { ...soaking, soakedAt: now } : soaking;
}

/** Names the first updated canary that is not healthy, and why. */
export function unhealthyCanary(context: GateContext, progress: RolloutProgress, { watches, verdicts }: Watching): string | undefined {
  for (const name of progress.canaries) {
    const [found, watch, verdict] = [context.nodeNamed(name), watches.get(name), verdicts.get(name)];
    if (verdict !== undefined) return `canary ${name} ${verdict.cause}`;
    if (found?.state !== 'done' || watch === undefined) continue;
    const cordon = found.node.spec?.unschedulable === true ? 'the node is cordoned' : undefined;
    const problem = illnessOf(canaryOf(context, progress, watch), context.time) ?? cordon;
    if (problem !== undefined) return `canary ${name} is unhealthy: ${problem}`;
  }
  return undefined;
}
