// Plans the updates that take a pool from its current Kubernetes and image versions to a target.
// A search picks the versions on the way, and then the rules judge each step between them.
import type { Input } from '@gardener-inplace/api';
import { textsOf } from '../model/input.js';
import type { FieldError } from '../rule.js';
import { describeArgumentError } from '../rules/kinds.js';
import type { PathPools } from './path-pools.js';
import { readPathRequest, selectPools } from './path-request.js';
import {
  areSameVersions,
  classifyImage,
  classifyKubernetes,
  findImageViolations,
  findKubeletViolations,
  findKubernetesViolations,
  isSameImage,
  type PathContext,
  type Violation,
} from './path-rules.js';
import type { Axis } from './path-search.js';
import { completeTarget } from './path-target.js';
import type {
  PathReason,
  PlanUpdatePathOptions,
  PoolVersions,
  UpdatePath,
  UpdateStep,
} from './path-types.js';
import { findWaypoints } from './path-waypoints.js';

/**
 * Finds the shortest sequence of in-place updates from one pair of Kubernetes and image versions to
 * another. One step may change both. Among equally short paths, the one that reaches newer versions
 * sooner wins. Pass the stored Shoot, and every step is one that `judgeShoot` accepts. A target
 * such as `1.35` is completed as the server completes it, unless the pool cannot use that version.
 *
 * A preview version is used only as the target, and a version that is not yet available is never
 * used. Expired versions are avoided even if that makes the path longer; unavoidable ones are
 * listed in `expired`. If no path is allowed, returns the one that comes closest, with the reasons.
 * With a profile that the Shoot does not name, no path is possible, and there are no steps.
 *
 * The plan assumes that nothing else changes between the steps. The search time is about linear in
 * the number of image versions.
 *
 * @throws TypeError if `target`, `cloudProfile`, `now` or both `shoot` and `current` are missing,
 *   an option is unknown, or the Shoot lacks the pool.
 * @example
 * const path = planUpdatePath({
 *   shoot,
 *   pool: 'workers',
 *   target: { kubernetes: '1.36' },
 *   cloudProfile,
 *   now: new Date().toISOString(),
 * });
 * path.steps.map(({ kubernetes, image }) => `${kubernetes} on ${image.version}`);
 */
export function planUpdatePath(request: Input<PlanUpdatePathOptions>): UpdatePath {
  const parsed = readPathRequest(request);
  if (parsed.objectErrors.length > 0) return refuseRequest(parsed.objectErrors);

  const { catalog } = parsed.profile;
  const { settings } = parsed;
  const pools = selectPools(parsed);
  const context: PathContext = {
    target: completeTarget(parsed.target, pools, catalog, settings.now),
    catalog,
    now: settings.now,
    apiServers: textsOf(request.apiServers),
  };
  const directPath = findDirectPath(pools, context);
  return directPath ?? judgePath(findWaypoints(parsed.target, pools, context), pools, context);
}

/** No path is better than a single allowed update, so that needs no search. */
function findDirectPath(pools: PathPools, context: PathContext): UpdatePath | undefined {
  const { target } = context;
  const waypoints = areSameVersions(pools.current, target) ? [] : [target];
  const path = judgePath(waypoints, pools, context);
  return path.possible ? path : undefined;
}

/** Builds the answer to a request whose Shoot or CloudProfile cannot be used. */
function refuseRequest(errors: readonly FieldError[]): UpdatePath {
  const reasons = errors.map((error) => ({
    step: 0,
    rule: error.rule,
    detail: describeArgumentError(error),
  }));
  return { possible: false, steps: [], reasons };
}

/** Judges the update from each waypoint to the next, starting at the pools' current versions. */
export function judgePath(
  waypoints: readonly PoolVersions[],
  pools: PathPools,
  context: PathContext,
): UpdatePath {
  const steps: UpdateStep[] = [];
  const reasons: PathReason[] = [];

  let from = pools.current;
  for (const [index, to] of waypoints.entries()) {
    const { step, violations } = judgeStep(from, to, pools, context);
    steps.push(step);
    reasons.push(...violations.map((violation) => ({ step: index, ...violation })));
    from = to;
  }

  const { warnings } = pools;
  return {
    possible: reasons.length === 0,
    steps,
    reasons,
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Describes one update, and lists the rules that it breaks. */
function judgeStep(
  from: PoolVersions,
  to: PoolVersions,
  pools: PathPools,
  context: PathContext,
): { readonly step: UpdateStep; readonly violations: readonly Violation[] } {
  const changes: Axis[] = [];
  const expired: Axis[] = [];
  const violations = [...pools.judge(from, to)];

  if (to.kubernetes !== from.kubernetes) {
    changes.push('kubernetes');
    violations.push(...findKubernetesViolations(to.kubernetes, context));
    if (classifyKubernetes(to.kubernetes, context) === 'expired') expired.push('kubernetes');
  }
  if (!isSameImage(to.image, from.image)) {
    changes.push('image');
    violations.push(...findImageViolations(to.image, context));
    if (classifyImage(to.image, context) === 'expired') expired.push('image');
  }
  violations.push(...findKubeletViolations(to, context));

  const controlPlane = pools.controlPlaneAt(to.kubernetes);
  const needsControlPlaneUpdate =
    pools.isPinned && controlPlane !== pools.controlPlaneAt(from.kubernetes);
  const step: UpdateStep = {
    ...to,
    changes,
    rulesBroken: violations.map(({ rule }) => rule),
    ...(expired.length > 0 && { expired }),
    ...(needsControlPlaneUpdate && { controlPlane }),
  };
  return { step, violations };
}
