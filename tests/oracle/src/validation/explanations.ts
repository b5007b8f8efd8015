// The known differences from upstream's validation:
// - Where upstream crashes, we refuse the Shoot.
// - We let the features of an unknown minor pass, and swap without the gate NodeSwap, so that a
//   newer Gardener is not blocked.
// - We allow an unchanged cloudProfileName, as the whole server does.
// - Upstream stops at a missing Kubernetes version, and we report the rest too.
import { parseVersion } from '@gardener-inplace/api';
import { listAt, objectAt, type Json } from './json.js';
import type { Complaint } from './scope.js';

type Complaints = readonly string[];

/** Every version that a Shoot states. */
const versionsOf = (shoot: Json): readonly unknown[] => {
  const copy = structuredClone(shoot);
  const pools = listAt(objectAt(copy, 'spec', 'provider'), 'workers');
  return [
    objectAt(copy, 'spec', 'kubernetes'),
    ...pools.map((pool) => objectAt(pool, 'kubernetes')),
  ].map((kubernetes) => kubernetes['version']);
};

/**
 * Upstream's message for such a pool reads `systemComponents`, which the server would have filled
 * in.
 */
const lacksSystemComponents = (shoot: Json): boolean => {
  const pools = listAt(objectAt(structuredClone(shoot), 'spec', 'provider'), 'workers');
  const zonesOf = (pool: Json): readonly unknown[] =>
    Array.isArray(pool['zones']) ? pool['zones'] : [];
  const hosts = pools.filter((pool) => pool['controlPlane']);
  const zones = new Set(hosts.flatMap(zonesOf));
  return (
    hosts.length > 0 &&
    pools.some(
      (pool) => !pool['systemComponents'] && zonesOf(pool).some((zone) => !zones.has(zone)),
    )
  );
};

const losesBackedUpControlPlane = (old: Json, current: Json): boolean => {
  const [before = [], after = []] = [old, current].map((shoot) =>
    listAt(objectAt(structuredClone(shoot), 'spec', 'provider'), 'workers'),
  );
  return (
    old !== current &&
    before.some(
      (pool) =>
        objectAt(pool, 'controlPlane')['backup'] &&
        after.some((each) => each['name'] === pool['name'] && !each['controlPlane']),
    )
  );
};

/** Why upstream crashes on a Shoot that we refuse; undefined when no reason is known. */
export const crashesUpstream = (old: Json, current: Json): string | undefined => {
  if (
    [...versionsOf(old), ...versionsOf(current)].some(
      (version) => version !== undefined && !parseVersion(String(version)).ok,
    )
  ) {
    return 'upstream crashes on an unparsable version';
  }
  if (losesBackedUpControlPlane(old, current)) {
    return 'upstream crashes when a controlPlane section with a backup is removed';
  }
  return lacksSystemComponents(current)
    ? 'upstream crashes on an undefaulted pool outside the zones of the control plane'
    : undefined;
};

const asleep = 'Forbidden spec.hibernation.enabled';
const notAsleep =
  /^rotate-(credentials-(start|complete)|serviceaccount-key-(start|complete)|etcd-encryption-key(-start|-complete)?)$/;

/**
 * A maintenance operation that cannot run while hibernated is refused by V-SHOOT-31 at its
 * annotation. Upstream says it a second time, at the switch.
 */
const withoutSecondSaying = (theirs: Complaints, current: Json): Complaints => {
  const annotation = objectAt(structuredClone(current), 'metadata', 'annotations')[
    'maintenance.gardener.cloud/operation'
  ];
  if (
    typeof annotation !== 'string' ||
    objectAt(structuredClone(current), 'spec', 'hibernation')['enabled'] !== true
  ) {
    return theirs;
  }
  const operations = annotation
    .split(';')
    .map((name) => name.trim().replace(/-without-workers-rollout$/, ''));
  let superfluous = operations.filter((name) => notAsleep.test(name)).length;
  return theirs.filter((complaint) => {
    if (complaint !== asleep || superfluous === 0) return true;
    superfluous -= 1;
    return false;
  });
};

/** Upstream reports these once for each reason or each time it looks; we report them once. */
const repeatable =
  /^Invalid .*\.(kubernetes\.version|name|labels|annotations|key|sysctls\..*|imagefsInodesFree|nodeCIDRMaskSize)$|^Forbidden spec\.cloudProfileName$/s;

const once = (complaints: Complaints): Complaints =>
  complaints.filter(
    (complaint, index) => !repeatable.test(complaint) || complaints.indexOf(complaint) === index,
  );

interface Case {
  readonly old: Json;
  readonly current: Json;
  readonly answer: readonly Complaint[];
}

/** The minors of the generated table of V-SHOOT-54. */
const knownMinor = /^v?1\.3[0-7](\.\d+)?([-+]|$)/;

const isOfUnknownMinor = (complaint: string, ours: Complaints, { current }: Case): boolean => {
  // Upstream reports the missing gate NodeSwap at memorySwap.
  const isSwapGate = /^Forbidden .*\.memorySwap$/.test(complaint) && !ours.includes(complaint);
  if (!isSwapGate && !/\.(featureGates|admissionPlugins|runtimeConfig)/.test(complaint)) {
    return false;
  }
  const [ofShoot, ...ofPools] = versionsOf(current);
  const version = ofPools[Number(/workers\[(\d+)\]/.exec(complaint)?.[1])] ?? ofShoot;
  return !knownMinor.test(String(version));
};

const keepsProfileName = ({ old, current }: Case): boolean => {
  const before = objectAt(structuredClone(old), 'spec');
  const after = objectAt(structuredClone(current), 'spec');
  return [before, after].every(
    (spec) => spec['cloudProfileName'] === objectAt(after, 'cloudProfile')['name'],
  );
};

/**
 * Upstream refuses such a Shoot for the missing binding. We accept Shoots that leave it out, and
 * treat their machines as managed.
 */
const lacksBinding = (shoot: Json, answer: readonly Complaint[]): boolean =>
  !Object.keys(objectAt(shoot, 'spec')).some((field) => field.endsWith('BindingName')) &&
  answer.some(
    ({ type, field }) => type === 'FieldValueRequired' && field === 'spec.secretBindingName',
  );

type Sides = readonly [ours: Complaints, theirs: Complaints];

/** Each takes away the errors that it explains. */
const explanations: Readonly<Record<string, (sides: Sides, asked: Case) => Sides>> = {
  'upstream repeats an error': ([ours, theirs]) => [once(ours), once(theirs)],
  'a hibernated Shoot is reported at two fields': ([ours, theirs], { current }) => [
    ours,
    withoutSecondSaying(theirs, current),
  ],
  'features of an unknown minor pass': ([ours, theirs], asked) => [
    ours,
    theirs.filter((each) => !isOfUnknownMinor(each, ours, asked)),
  ],
  'the server drops an unchanged cloudProfileName before it validates': ([ours, theirs], asked) => [
    ours,
    theirs.filter(
      (complaint) =>
        complaint !== 'Forbidden spec.cloudProfileName' ||
        ours.includes(complaint) ||
        !keepsProfileName(asked),
    ),
  ],
  'upstream skips image versions of a hosted Shoot without a binding': (
    [ours, theirs],
    { current, answer },
  ) => [
    lacksBinding(current, answer)
      ? ours.filter((each) => !each.endsWith('.machine.image.version'))
      : ours,
    theirs,
  ],
  'upstream skips spec.kubernetes without a version': ([ours, theirs], { current }) => [
    versionsOf(current)[0] === ''
      ? ours.filter((each) => !/^\w+ spec\.kubernetes\.kube(let|Proxy|Scheduler)/.test(each))
      : ours,
    theirs,
  ],
};

/**
 * The last explanation that it takes to make both sides agree; undefined when all of them together
 * do not.
 */
export function explainDifference(
  ours: Complaints,
  theirs: Complaints,
  asked: Case,
): string | undefined {
  let sides: Sides = [ours, theirs];
  for (const [mark, explain] of Object.entries(explanations)) {
    sides = explain(sides, asked);
    if (JSON.stringify(sides[0]) === JSON.stringify(sides[1])) return mark;
  }
  return undefined;
}

const digits = /\d{16,}/;

/** Numbers beyond 2^53 are refused, never compared inexactly. */
export const isBeyondOurNumbers = (question: unknown): boolean =>
  (JSON.stringify(question).match(new RegExp(digits, 'g')) ?? []).some(
    (number) => !Number.isSafeInteger(Number(number)),
  );

/**
 * Upstream puts the right side into a constraint as it is, so that a list of constraints works too.
 */
export const isConstraintList = (right: string): boolean => /[\s,|<>=!~^]/.test(right.trim());
