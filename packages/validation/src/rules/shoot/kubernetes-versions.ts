// Rules for the Kubernetes versions of the control plane and the pools: how each may change in an
// update, and how far a pool may lag behind the control plane.

import { comparisonResult, parseVersion } from '@gardener-inplace/api';
import {
  controlPlaneChange,
  isComparable,
  isDowngrade,
  isMinorSkip,
  toMessageParams,
  poolChanges,
  unusualPoolChanges,
  type ShootState,
  type ShootUpdate,
  type VersionChange,
} from '../../model/shoot-update.js';
import type { Pool } from '../../model/shoot.js';
import { fieldPath, forbidden, invalid, type Finding, type Rule } from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';

// V-SHOOT-13 is exported as two rules, because Gardener checks the control plane and the pools at
// different points of its validation.

/** A version that cannot be parsed could hide a downgrade. */
const comparableVersionRule = (check: Rule<ShootUpdate>['check']): Rule<ShootUpdate> => ({
  id: 'V-SHOOT-13',
  sentence: 'Kubernetes versions are set and can be compared with what they were.',
  condition:
    'Invalid when a new version is empty, or when old and new cannot be compared; on the control plane and on every pool.',
  source: 'ValidateKubernetesVersionUpdate; upstream crashes on an unparsable old version',
  since: '1.113',
  messages: {
    'V-SHOOT-13/unset': 'must be set: use a version such as 1.34.2',
    'V-SHOOT-13/unparsable':
      'cannot be compared: "{from}" before, "{to}" now; use a version such as 1.34.2',
  },
  check,
});

/** An unreadable version could hide a downgrade. The control plane is checked before the pools. */
export const comparableControlPlaneVersion: Rule<ShootUpdate> = comparableVersionRule(
  checkControlPlaneComparable,
);

/** An unreadable pool version could hide a downgrade. */
export const comparablePoolVersion: Rule<ShootUpdate> = comparableVersionRule(checkPoolsComparable);

function checkControlPlaneComparable(update: ShootUpdate): Findings {
  return checkComparable(controlPlaneChange(update, fieldPath('spec', 'kubernetes', 'version')));
}

function checkPoolsComparable(update: ShootUpdate): Findings {
  return collect(unusualPoolChanges(update), checkComparable);
}

function checkComparable(change: VersionChange): Findings {
  const { path, to } = change;
  if (to === '') return [invalid(path, to, { problem: 'unset', ...toMessageParams(change) })];
  if (isComparable(change)) return [];
  return [invalid(path, to, { problem: 'unparsable', ...toMessageParams(change) })];
}

/** Kubernetes supports neither downgrading an API server nor skipping a minor version. */
export const controlPlaneVersion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-12',
  sentence:
    'The Kubernetes version of the control plane never goes down and moves at most one minor at a time.',
  condition:
    'Forbidden when spec.kubernetes.version is lower than before, or at least two minors up.',
  source: 'ValidateKubernetesVersionUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-12/downgrade': 'cannot go back from {from} to {to}: use {from} or later',
    'V-SHOOT-12/skip':
      'cannot go from {from} to {to} in one step: the control plane takes one Kubernetes minor at a time',
  },
  check: (update) => {
    const change = controlPlaneChange(update, fieldPath('spec', 'kubernetes', 'version'));
    const problems: string[] = [];
    if (isDowngrade(change)) problems.push('downgrade');
    if (isMinorSkip(change)) problems.push('skip');
    return problems.map((problem) =>
      forbidden(change.path, change.to, { problem, ...toMessageParams(change) }),
    );
  },
};

/**
 * Kubernetes does not support downgrades: the node would read state that a newer kubelet wrote.
 * Suffixes are ignored.
 */
export const noPoolDowngrade: Rule<ShootUpdate> = {
  id: 'V-SHOOT-10',
  sentence: 'The effective Kubernetes version of a pool never goes down.',
  condition:
    'Forbidden when it is lower than before, for every pool: rolled ones and those that follow the control plane too.',
  source: 'ValidateShootSpecUpdate, ValidateKubernetesVersionUpdate',
  since: '1.113',
  messages: { 'V-SHOOT-10': 'cannot go back from {from} to {to}: use {from} or later' },
  check: (update) =>
    unusualPoolChanges(update)
      .filter(isDowngrade)
      .map((change) => forbidden(change.path, change.to, toMessageParams(change))),
};

/**
 * A node that is kept would miss the migrations of the skipped version. Rolling updates start from
 * new machines and may skip.
 */
export const noMinorVersionSkip: Rule<ShootUpdate> = {
  id: 'V-SHOOT-11',
  sentence: 'A pool that is updated in place moves at most one Kubernetes minor at a time.',
  condition:
    'Forbidden when the new strategy is in-place and the new effective version is at least two minors up; a pre-release of that minor counts, a new major always does.',
  exceptions: 'Rolled pools may skip.',
  source: 'ValidateShootSpecUpdate, ValidateKubernetesVersionUpdate; GEP-0031 "Shoot API"',
  since: '1.113',
  messages: {
    'V-SHOOT-11':
      'cannot go from {from} to {to} in one step: a pool that is updated in place takes one Kubernetes minor at a time',
  },
  check: (update) =>
    unusualPoolChanges(update)
      .filter((change) => change.isStepwise && isMinorSkip(change))
      .map((change) => forbidden(change.path, change.to, toMessageParams(change))),
};

/** A kubelet may be up to three minors older than its API server and never newer. */
export const versionSkew: Rule<ShootState> = {
  id: 'V-SHOOT-34',
  sentence: 'A pool is never newer than the control plane and at most three minors older.',
  condition:
    'Forbidden when the version of the pool is above the control plane, or the control plane is four minors or more above it; Invalid when it cannot be parsed, or not be compared with the control plane.',
  source:
    'validateWorkerGroupAndControlPlaneKubernetesVersion; upstream crashes on an unparsable pool version',
  messages: {
    'V-SHOOT-34/unparsable': '"{version}" is not a version: use a version such as 1.34.2',
    'V-SHOOT-34/incomparable':
      'cannot be compared with the control plane, which is at "{controlPlane}"',
    'V-SHOOT-34/ahead':
      'must not be newer than the control plane, which is at {controlPlane}: update the control plane first',
    'V-SHOOT-34/behind':
      'must be at most three minors older than the control plane, which is at {controlPlane}: update the pool first',
  },
  check: ({ shoot }) => collect(shoot.pools, (pool) => checkSkew(pool, shoot.version)),
};

const maxMinorSkew = 3;

function checkSkew({ path: poolPath, name, pinnedVersion }: Pool, controlPlane: string): Findings {
  if (pinnedVersion === undefined) return [];
  const path = poolPath.child('kubernetes', 'version');
  const params = { pool: name, version: pinnedVersion, controlPlane };

  const parsed = parseVersion(pinnedVersion);
  if (!parsed.ok) return [invalid(path, pinnedVersion, { problem: 'unparsable', ...params })];
  const firstTooNewVersion = `${parsed.value.major}.${parsed.value.minor + maxMinorSkew + 1}.0`;

  // One comparison can succeed while the other fails, because only the right-hand side may be a
  // range. If the control plane is at `1.x`, a pool can be both ahead and incomparable.
  const ahead = comparisonResult(pinnedVersion, '>', controlPlane);
  const behind = comparisonResult(controlPlane, '>=', firstTooNewVersion);
  const findings: Finding[] = [];
  if (ahead.ok && ahead.value) {
    findings.push(forbidden(path, pinnedVersion, { problem: 'ahead', ...params }));
  }
  if (!ahead.ok || !behind.ok) {
    findings.push(invalid(path, pinnedVersion, { problem: 'incomparable', ...params }));
  }
  if (behind.ok && behind.value) {
    findings.push(forbidden(path, pinnedVersion, { problem: 'behind', ...params }));
  }
  return findings;
}

/**
 * Suffixes are dropped before versions are compared, so going from a release back to a pre-release
 * of it passes as no change.
 */
export const noStepBackToPreRelease: Rule<ShootUpdate> = {
  id: 'STRICT-03',
  sentence: 'A Kubernetes version never goes from a release back to a pre-release of it.',
  condition:
    'Forbidden at the version when the numbers are equal, the old version is a release and the new one a pre-release.',
  source: 'this project',
  strict: true,
  messages: { 'STRICT-03': 'cannot go back from {from} to its pre-release {to}' },
  check: (update) =>
    [controlPlaneChange(update, fieldPath('spec', 'kubernetes', 'version')), ...poolChanges(update)]
      .filter(isBackToPreRelease)
      .map((change) => forbidden(change.path, change.to, toMessageParams(change))),
};

function isBackToPreRelease(change: VersionChange): boolean {
  const parsedFrom = parseVersion(change.from);
  const parsedTo = parseVersion(change.to);
  if (!parsedFrom.ok || !parsedTo.ok) return false;

  const from = parsedFrom.value;
  const to = parsedTo.value;
  const hasSameNumbers =
    from.major === to.major && from.minor === to.minor && from.patch === to.patch;
  return hasSameNumbers && from.prerelease === '' && to.prerelease !== '';
}
