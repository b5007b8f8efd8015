import { isDeepStrictEqual } from 'node:util';
import {
  inPlaceSpecOf,
  osUpdateOf,
  type OperatingSystemConfig,
  type Unit,
} from '@gardener-inplace/api';
import { writeInPlaceSpec } from '@gardener-inplace/api/internal';
import {
  diffOperatingSystemConfig,
  type OperatingSystemConfigChanges,
} from '@gardener-inplace/worker-pool';
import { collectFiles, diffUnits, mergeUnits } from '@gardener-inplace/worker-pool/internal';
import { containerdSettingsOf, containerdUnit, registriesOf } from '../containerd/settings.js';
import { type Unmanaged, withoutUnmanaged } from './gardener-agent.js';
import { withLeftovers } from './leftovers.js';
import { isComparable, isInLine, osVersionOf, runningOs } from './os-version.js';
import type { Plan, PlanProblem, TouchedUnit } from './plan.js';

/**
 * What `planChange` needs to know about the node, and which units and files it must leave alone.
 */
export interface PlanFacts {
  /** The text of the node's /etc/os-release, if it has one. */
  readonly osRelease: string | undefined;
  /**
   * The only field of os-release that gives the version. Default: `PRETTY_NAME` and `VERSION_ID`.
   */
  readonly osVersionField?: string | undefined;
  /** The node's host name. A file that is meant for another host is left out. */
  readonly hostName: string;
  /** The systemd unit that runs the agent. */
  readonly ownUnit: string;
  /**
   * Units that are never written, restarted or removed, in addition to
   * `gardener-node-agent.service`.
   */
  readonly unmanagedUnits?: readonly string[] | undefined;
  /** Files that are never written or removed, in addition to `/opt/bin/gardener-node-agent`. */
  readonly unmanagedFiles?: readonly string[] | undefined;
  /** Reads the text of the kubelet's configuration. */
  readonly parse: (text: string) => unknown;
  /** The journal's `leftovers`: what abandoned runs changed. */
  readonly leftovers: Plan | undefined;
}

/**
 * Plans the change from the applied config to the desired one. If that is not possible, returns the
 * problem, and nothing is applied.
 *
 * @example
 * const plan = planChange(applied, desired, {
 *   osRelease: 'PRETTY_NAME="Garden Linux 1592.4"',
 *   hostName: 'node-1',
 *   ownUnit: 'gardener-inplace-node-agent.service',
 *   parse: JSON.parse,
 *   leftovers: undefined,
 * });
 * console.log('code' in plan ? plan.detail : plan.files.changed);
 */
export function planChange(
  applied: OperatingSystemConfig | undefined,
  desired: OperatingSystemConfig,
  facts: PlanFacts,
): Plan | PlanProblem {
  const namesNoVersion = inPlaceSpecOf(desired).value?.operatingSystemVersion === '';
  if (namesNoVersion && facts.leftovers?.flags.operatingSystem === true) {
    return {
      code: 'OS_VERSION_MISSING',
      detail: 'an OS update is unfinished, but the config names no version of the operating system',
    };
  }
  const operatingSystem = needsOsUpdate(applied, desired, facts);
  if (typeof operatingSystem !== 'boolean') return operatingSystem;
  const changes = diffOperatingSystemConfig(applied, withAnyOs(desired), {
    hostName: facts.hostName,
    parse: facts.parse,
  });
  if (!changes.ok) return changes.error;
  const flags = { ...changes.value.flags, operatingSystem };
  const plan = withContainerd(
    buildPlan({ ...changes.value, flags }, facts.ownUnit),
    applied,
    desired,
  );
  if (plan.flags.operatingSystem && !osUpdateOf(desired).value?.command) {
    return {
      code: 'OS_COMMAND_MISSING',
      detail: 'the config asks for another operating system but names no update command',
    };
  }
  const wanted = {
    files: collectFiles(desired, facts.hostName).map(({ path }) => path),
    units: mergeUnits(desired),
  };
  return withoutUnmanaged(
    facts.leftovers === undefined ? plan : withLeftovers(plan, facts.leftovers, wanted),
    desired,
    facts,
  );
}

/**
 * Only a change of the wanted version is an update. No drain would come for a first config, or for
 * a system that merely drifted.
 */
function needsOsUpdate(
  applied: OperatingSystemConfig | undefined,
  desired: OperatingSystemConfig,
  facts: PlanFacts,
): boolean | PlanProblem {
  const previous = osVersionOf(applied);
  const wanted = osVersionOf(desired);
  if (wanted === '') return false;
  const running = runningOs(wanted, { ...facts, previous });
  if ('code' in running) return running;
  if (running.isWanted || applied === undefined || inPlaceSpecOf(applied).value === undefined) {
    return false;
  }
  if (facts.osVersionField === undefined && !isComparable(wanted)) {
    return {
      code: 'OS_VERSION_INCOMPARABLE',
      detail: `the OS version ${wanted} cannot be compared with the running ${running.version}`,
    };
  }
  // Outside PRETTY_NAME, a new suffix is a new version.
  return previous !== wanted && (!isInLine(previous, wanted) || isInLine(running.version, wanted));
}

/** The diff compares OS versions as Gardener does, which knows three parts at most. */
function withAnyOs(config: OperatingSystemConfig): OperatingSystemConfig {
  const section = inPlaceSpecOf(config).value;
  return section === undefined
    ? config
    : writeInPlaceSpec(config, { ...section, operatingSystemVersion: '' }, 'shipped');
}

function withContainerd(
  plan: Plan,
  applied: OperatingSystemConfig | undefined,
  desired: OperatingSystemConfig,
): Plan {
  const upstreams = [applied, desired].flatMap(registriesOf).map(({ upstream }) => upstream);
  const containerd = {
    registries: [...new Set([...(plan.containerd?.registries ?? []), ...upstreams])],
  };
  if (containerdSettingsOf(desired) === undefined) {
    return upstreams.length === 0 ? plan : { ...plan, containerd };
  }
  // config.toml cannot tell: gardener-node-agent writes it before a drain, and restarts containerd
  // afterwards.
  const isSame = isDeepStrictEqual(readAtStart(applied), readAtStart(desired));
  return { ...(isSame ? plan : withContainerdRestart(plan, desired)), containerd };
}

/** containerd reads mirrors at every pull, and these settings only at its start. */
function readAtStart(config: OperatingSystemConfig | undefined): unknown {
  const settings = containerdSettingsOf(config);
  return settings && [settings.sandboxImage, settings.cgroupDriver ?? '', settings.plugins ?? []];
}

/** Adds a restart of containerd, unless the config stops it. */
export function withContainerdRestart(plan: Plan, config: OperatingSystemConfig): Plan {
  const { commands } = plan.units;
  if (commands.some(({ unit }) => unit === containerdUnit)) return plan;
  const unit = mergeUnits(config).find(({ name }) => name === containerdUnit) ?? {
    name: containerdUnit,
  };
  const added = diffUnits([], [unit], []).commands.map(({ name, command }) => ({
    unit: name,
    command,
  }));
  return { ...plan, units: { ...plan.units, commands: [...commands, ...added] } };
}

function buildPlan({ flags, files, units }: OperatingSystemConfigChanges, ownUnit: string): Plan {
  return {
    flags,
    files: {
      changed: files.changed.map(({ path }) => path),
      removed: files.deleted.map(({ path }) => path),
    },
    units: {
      changed: units.changed.map(touched),
      removed: units.deleted.map(touched),
      removedDropIns: units.changed.flatMap(({ name, dropInsChanges }) =>
        dropInsChanges.deleted.map((dropIn) => ({ unit: name, dropIn: dropIn.name })),
      ),
      commands: units.commands.map(({ name, command }) => ({ unit: name, command })),
    },
    restartsAgent: units.commands.some(({ name }) => name === ownUnit),
  };
}

/**
 * All that a config names, to be written again where it may have been lost. What the plan removes
 * stays removed.
 */
export function withEverything(
  plan: Plan,
  config: OperatingSystemConfig,
  hostName: string,
  settings: Unmanaged,
): Plan {
  const units = diffUnits([], mergeUnits(config), []);
  const whole = {
    ...plan,
    files: { ...plan.files, changed: collectFiles(config, hostName).map(({ path }) => path) },
    units: {
      ...plan.units,
      changed: units.changed.map(touched),
      commands: units.commands.map(({ name, command }) => ({ unit: name, command })),
    },
  };
  return withoutUnmanaged(withContainerd(whole, undefined, config), config, settings);
}

const touched = ({ name, content, dropIns = [] }: Unit): TouchedUnit => ({
  name,
  isOurs: content !== undefined,
  dropIns: dropIns.map((dropIn) => dropIn.name),
});
