import type { Condition } from '@gardener-inplace/api';
import { findCondition } from '@gardener-inplace/api/helpers';
import { isBusy } from '../decide/unit-job.js';
import { monotonic } from '../monotonic.js';
import type { UnitState } from '../ports.js';
import { unitProblem } from '../problems/problem.js';
import { currentNode, type PeriodicTask, type PeriodicTaskContext, throwAll } from './task.js';
import type { NodeState } from './node-state.js';

/**
 * Node condition, set by the node agent. Whether the systemd units of the OperatingSystemConfig are
 * healthy.
 */
const type = 'SystemdUnitsReady';
const stuckAfter = 5 * 60_000;

/**
 * Sets one condition of a Node, and leaves the others alone. Fields that are left out keep their
 * values.
 */
export type SetCondition = (nodeName: string, condition: Condition) => Promise<void>;

export interface Finding {
  readonly unit: string;
  /**
   * A crashing unit is reported as a problem, but as in Gardener it does not turn the condition
   * False.
   */
  readonly is: 'unhealthy' | 'progressing' | 'crashing';
  /** Has no duration in it, so that the condition is written only when something changes. */
  readonly detail: string;
}

/**
 * What is remarkable about a unit, if anything.
 *
 * @param now on the monotonic clock
 * @source gardener-node-agent, systemd unit check controller
 */
export function judgeUnit(state: UnitState, shouldRun: boolean, now: number): Finding | undefined {
  const { unit, activeState } = state;
  const finding = (is: Finding['is'], detail: string): Finding => ({ unit, is, detail });
  if (state.subState.startsWith('auto-restart')) {
    return state.result === 'success'
      ? undefined
      : finding('crashing', `failed (${state.result}) and waits for its restart`);
  }
  if (activeState === 'activating' || activeState === 'deactivating') {
    return now - (state.changed ?? now) < stuckAfter
      ? finding('progressing', activeState)
      : finding('unhealthy', `${activeState} for more than ${stuckAfter / 60_000} minutes`);
  }
  if (state.hasJob === true) return finding('progressing', 'waiting for another unit');
  if (!shouldRun) {
    return activeState === 'active'
      ? finding('unhealthy', 'running although it is disabled')
      : undefined;
  }
  if (activeState === 'failed') return finding('unhealthy', 'failed');
  if (activeState !== 'inactive') return undefined;
  if (state.loadState !== 'loaded') return finding('unhealthy', state.loadState);
  return state.runsOnDemand ? undefined : finding('unhealthy', 'not running');
}

export function buildUnitsCondition(
  findings: readonly Finding[],
): Required<Pick<Condition, 'status' | 'reason' | 'message'>> {
  const list = (...kinds: readonly Finding['is'][]): string =>
    findings
      .flatMap(({ unit, is, detail }) => (kinds.includes(is) ? [`${unit}: ${detail}`] : []))
      .join('; ')
      .slice(0, 4096);
  if (list('unhealthy') !== '') {
    return { status: 'False', reason: 'UnhealthyUnits', message: list('unhealthy') };
  }
  if (findings.length > 0) {
    return { status: 'True', reason: 'ProgressingUnits', message: list('progressing', 'crashing') };
  }
  return {
    status: 'True',
    reason: 'AllUnitsHealthy',
    message: 'Every unit of the applied config is in its expected state.',
  };
}

/** Keeps the Node's condition SystemdUnitsReady, and reports the units that fail. */
export function unitCheck(
  setCondition: SetCondition,
  state: Pick<NodeState, 'isUpdating' | 'expectedUnits'>,
  ignored: readonly string[],
  context: PeriodicTaskContext,
): PeriodicTask {
  let suspects = new Set<string>();
  return async () => {
    const { services, clock } = context.ports;
    const expected = await state.expectedUnits();
    // In the middle of an update the units belong to neither config.
    if (expected === undefined || (await state.isUpdating())) return 'skipped';
    const states = await services.states?.(
      [...expected.keys()].filter((unit) => !ignored.includes(unit)).toSorted(),
    );
    const currentFindings = (states ?? []).flatMap(
      (each) => judgeUnit(each, expected.get(each.unit) === true, monotonic(clock)) ?? [],
    );
    // After a boot, and while a config is applied, units are briefly missing or down. So it takes
    // two checks in a row.
    const findings = currentFindings.filter(({ unit }) => suspects.has(unit));
    suspects = new Set(currentFindings.map(({ unit }) => unit));
    if (currentFindings.length > 0 && findings.length === 0) return 'skipped';
    const isSlow = (unit: string): boolean =>
      states?.some((each) => each.unit === unit && isBusy(each)) === true;
    const errors: unknown[] = findings
      .filter(({ is }) => is !== 'progressing')
      .map(({ unit, detail }) =>
        unitProblem(isSlow(unit) ? 'UNIT_STARTING' : 'UNIT_FAILED', unit, detail),
      );
    if (states !== undefined) {
      await writeCondition(setCondition, findings, context).catch((error: unknown) =>
        errors.push(error),
      );
    }
    return throwAll(errors);
  };
}

async function writeCondition(
  setCondition: SetCondition,
  findings: readonly Finding[],
  { ports }: PeriodicTaskContext,
): Promise<void> {
  const node = await currentNode(ports);
  const name = node?.metadata?.name;
  const before = findCondition(node, type);
  const { status, reason, message } = buildUnitsCondition(findings);
  if (
    name === undefined ||
    (before?.status === status && before.reason === reason && before.message === message)
  ) {
    return;
  }
  const now = new Date(ports.clock.now()).toISOString().replace(/\.\d+/u, '');
  const condition = {
    type,
    status,
    reason,
    message,
    lastHeartbeatTime: now,
    ...(before?.status !== status && { lastTransitionTime: now }),
  };
  await setCondition(name, condition);
}
