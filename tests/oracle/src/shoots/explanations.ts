// The known differences from the API server. In the following cases, one side may allow a request
// that the other does not:
// - Upstream refuses a field that we do not check.
// - We keep a stored nodeCIDRMaskSize or kubelet section, as a patch does. Upstream takes its own
//   fresh default for a forbidden change when the object is replaced.
// - With maxPods below 1, upstream's mask size overflows, and we derive none.
// - Upstream checks a Shoot against the profile after `1000m` became `1`. We see no change.
// - Upstream skips the profile if only a redundant setting was added. We check it.
// - Upstream accepts the quantity `Mi`. We refuse it.
// - Upstream crashes on capabilities without a machine type or an image. We skip those of that
//   pool.
// In the others, both refuse, but in another step or with other errors.
import { crashesUpstream, explainDifference } from '../validation/explanations.js';
import { listAt, type Json } from '../validation/json.js';
import { isAboutEncryption, isInScope, written, type Complaint } from '../validation/scope.js';
import { valueAt } from './completed-fields.js';
import type { ShootRequest } from './requests.js';
import { poolsOf } from './stored-shoots.js';

/** The step that refused, if any, and `Type field` of each error. */
export interface Refusal {
  readonly step: string | undefined;
  readonly errors: readonly string[];
}

interface Difference {
  readonly request: ShootRequest;
  /** The Shoot as we completed it. */
  readonly completed: Json;
  readonly errorsIfChanged: () => readonly string[];
  /** Whether its spec means the same as the stored one. */
  readonly hasSameSpec: boolean;
  readonly ours: Refusal;
  readonly theirs: Refusal;
  readonly causes: readonly Complaint[];
}

const areEqual = (a: readonly string[], b: readonly string[]): boolean =>
  a.join('\n') === b.join('\n');

const maskSizeOf = (shoot: unknown): unknown =>
  valueAt(shoot, 'spec', 'kubernetes', 'kubeControllerManager', 'nodeCIDRMaskSize');

/** Each picks the errors that may differ, on both sides, for a request like this one. */
const exemptions: Readonly<Record<string, (error: string, difference: Difference) => boolean>> = {
  'upstream shuffles the operations of an update': (error, { request, ours, theirs }) => {
    const [, key] = /metadata\.annotations\[(.+)\]$/.exec(error) ?? [];
    const operations = key && valueAt(request.shoot, 'metadata', 'annotations', key);
    const bothRefuse = [ours, theirs].every(({ errors }) =>
      errors.some((each) => each.endsWith(`[${key}]`)),
    );
    return (
      request.old !== undefined &&
      typeof operations === 'string' &&
      operations.includes(';') &&
      bothRefuse
    );
  },
  'upstream derives a negative nodeCIDRMaskSize from maxPods below 1': (error, { causes }) =>
    error.endsWith('.nodeCIDRMaskSize') &&
    causes.some(
      ({ field, detail }) => error.endsWith(field) && detail?.startsWith('Invalid value: -'),
    ),
  'the GKE formula adds a kubelet section without failSwapOn': (error, { request, ours }) => {
    const pool = poolsOf(request.shoot)[
      Number(/^Forbidden spec\.provider\.workers\[(\d+)\]$/.exec(error)?.[1])
    ];
    return (
      request.gkeFormula &&
      pool !== undefined &&
      !valueAt(pool, 'kubernetes', 'kubelet') &&
      !ours.errors.includes(error)
    );
  },
  'an omitted nodeCIDRMaskSize is kept, as with kubectl apply': (error, { request, causes }) =>
    error.endsWith('.nodeCIDRMaskSize') &&
    maskSizeOf(request.shoot) === undefined &&
    causes.some(
      ({ field, detail }) =>
        (error.endsWith(field) && detail?.endsWith('immutable')) ||
        detail?.includes('.NodeCIDRMaskSize: '),
    ),
};

/** The scope and the explanations of `npm run check -- oracle validation` apply here too. */
function explainValidation(difference: Difference): string | undefined {
  const { request, completed, ours, causes } = difference;
  let left = ours.step === 'validation' ? ours.errors : [];
  let right = written(causes.filter((each) => !isAboutEncryption(each))).filter(isInScope);
  if (areEqual(left, right)) {
    return `refused ${right.length === 0 ? 'only' : 'also'} for a field that we do not check`;
  }
  const asStatic = () =>
    explainDifference(left, right, { old: request.old ?? {}, current: completed, answer: causes });
  const known = asStatic();
  if (known) return known;
  for (const [mark, isExempt] of Object.entries(exemptions)) {
    left = left.filter((error) => !isExempt(error, difference));
    right = right.filter((error) => !isExempt(error, difference));
    if (areEqual(left, right) || asStatic()) return mark;
  }
  return undefined;
}

/**
 * Upstream stops at the first pool without a Kubernetes version, and after the first plugin that
 * refuses.
 */
function explainMutation({ ours, theirs }: Difference): string | undefined {
  const more = ours.errors.filter((each) => !theirs.errors.includes(each));
  const stoppedAtPool = theirs.errors.some((each) => each.endsWith('].kubernetes.version'));
  const comesLater = (error: string): boolean =>
    error.endsWith('.machine.type') || (stoppedAtPool && error.endsWith('].kubernetes.version'));
  const isSuperset =
    theirs.step === 'mutation' && theirs.errors.every((each) => ours.errors.includes(each));
  return isSuperset && more.every(comesLater)
    ? 'upstream stops filling in defaults sooner'
    : undefined;
}

const fieldOf = (error: string): string => error.slice(error.indexOf(' ') + 1);

function explainStructure({ request, ours, theirs }: Difference): string | undefined {
  const lacksNumber = (error: string): boolean =>
    valueAt(request.shoot, ...fieldOf(error).split(/[.[\]]+/)) === 'Mi';
  if (ours.errors.every(lacksNumber)) return 'upstream reads a unit without a number as 0';
  const fields = theirs.errors.map(fieldOf);
  // Upstream does not validate after a refused mutation.
  const agree =
    theirs.step === 'mutation' ||
    ours.errors.every((error) => lacksNumber(error) || fields.includes(fieldOf(error)));
  return agree ? 'both refuse, we already for the structure' : undefined;
}

/** Why two answers differ; undefined if no reason is known. */
export function explainRefusal(difference: Difference): string | undefined {
  const { ours, theirs, errorsIfChanged } = difference;
  if (ours.step === 'structure') return explainStructure(difference);
  if (ours.step === 'mutation') return explainMutation(difference);
  if (theirs.step === 'validation') return explainValidation(difference);
  const spec = difference.completed['spec'];
  const hasRedundant =
    valueAt(spec, 'addons') ||
    valueAt(spec, 'kubernetes', 'kubeAPIServer', 'enableAnonymousAuthentication') === false;
  if (ours.step === 'admission' && difference.hasSameSpec && hasRedundant) {
    return 'upstream drops a redundant setting and sees no change';
  }
  const errors =
    ours.step === undefined && theirs.step === 'admission' ? errorsIfChanged() : undefined;
  const isMigrating =
    areEqual(theirs.errors, ['Forbidden spec']) &&
    ours.step !== 'validation' &&
    difference.hasSameSpec;
  const isRespelled =
    isMigrating ||
    (difference.hasSameSpec && errors !== undefined && areEqual(errors, theirs.errors));
  return isRespelled ? 'upstream takes another spelling for a change' : undefined;
}

export function explainCrash({ request, completed, ours }: Difference): string | undefined {
  const pools = poolsOf(completed);
  const profile = request.cloudProfile['spec'] as Json;
  if (ours.step !== 'validation' && profile['machineCapabilities']) {
    const types = listAt(profile, 'machineTypes').map(({ name }) => name);
    if (pools.some((pool) => !types.includes(valueAt(pool, 'machine', 'type')))) {
      return 'upstream crashes on capabilities of a withdrawn machine type';
    }
    if (pools.some((pool) => !valueAt(pool, 'machine', 'image'))) {
      return 'upstream crashes on capabilities without an image';
    }
  }
  if (ours.step === undefined) return undefined;
  if (request.old && pools.length === 0) return 'upstream crashes when the last pool is removed';
  return crashesUpstream(request.old ?? completed, completed);
}
