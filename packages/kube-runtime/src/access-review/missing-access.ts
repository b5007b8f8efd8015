import { brandError } from '../brand.js';
import { clientError, isKubeError } from '../client/error.js';
import type { CallOptions, KubeClient, KubeObject, Resource } from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { sleep } from '../clock/sleep.js';
import { isTransient, nextRetryDelay } from '../informer/watch-errors.js';

/** A rule of a Role or ClusterRole. */
export interface AccessRule {
  /** Empty for the core group. */
  readonly apiGroups: readonly string[];
  /** Plurals; a subresource as `pods/eviction`. */
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
  /**
   * Limits the rule to these objects, in which case it cannot grant `create`. Default: all objects.
   */
  readonly resourceNames?: readonly string[] | undefined;
}

/** A missing rule, with the server's explanation. */
export interface MissingAccess extends AccessRule {
  /** The server's reason, usually absent. */
  readonly reason?: string;
  /** An authorizer denies it explicitly, so adding a rule will not help. */
  readonly isDenied?: true;
}

/** Options of `requireAccess`. */
export interface AccessQuestion extends CallOptions {
  /** Namespace to check. Default: all namespaces. */
  readonly namespace?: string | undefined;
  /**
   * How long to repeat reviews that fail, as they do while an API server restarts. If it is set,
   * access counts as missing only when the server says so twice, two seconds apart. Default: 0, a
   * single attempt.
   *
   * An API server that has just started answers 403 until it has loaded its RBAC roles.
   */
  readonly patienceMilliseconds?: number | undefined;
  /** Called when a review has failed and will be repeated. */
  readonly onFailure?: ((error: unknown) => void) | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
}

/**
 * The pause before a refusal is checked again. A starting API server answers reviews before it has
 * loaded all roles and bindings, so its first refusal may be wrong.
 */
const confirmMilliseconds = 2000;

const reviews: Resource = {
  group: 'authorization.k8s.io',
  version: 'v1',
  plural: 'selfsubjectaccessreviews',
  kind: 'SelfSubjectAccessReview',
  namespaced: false,
};

interface Review extends KubeObject {
  readonly spec: { readonly resourceAttributes: object };
  readonly status?: {
    readonly allowed?: boolean;
    readonly denied?: boolean;
    readonly reason?: string;
    readonly evaluationError?: string;
  };
}

/**
 * Returns the smallest rules that would grant the access that the client's user lacks. Sends one
 * SelfSubjectAccessReview per verb, resource and name. A server without that API is assumed to
 * allow everything. To stop a program that lacks any, use `requireAccess`.
 *
 * @throws KubeError if a review fails or has no verdict; TypeError if a rule lacks `apiGroups`,
 *   `resources` or `verbs`.
 * @example
 * await missingAccess(client, [
 *   { apiGroups: [''], resources: ['nodes', 'nodes/status'], verbs: ['patch'] },
 * ]);
 */
export async function missingAccess(
  client: Pick<KubeClient, 'create'>,
  rules: readonly AccessRule[],
  { patienceMilliseconds = 0, onFailure, clock = systemClock, ...question }: AccessQuestion = {},
): Promise<readonly MissingAccess[]> {
  const accesses = expandRules(rules);
  const backoff = createBackoff({ clock, maximumMilliseconds: 5000 });
  const givesUpAt = clock.monotonic() + patienceMilliseconds;
  // Whether the previous attempt was refused.
  let wasRefused = false;
  for (;;) {
    try {
      const refusals = await findRefusals(client, accesses, question);
      const isFinal = refusals.length === 0 || wasRefused || patienceMilliseconds === 0;
      if (isFinal) return mergeIntoRules(refusals);
      wasRefused = true;
      await sleep(clock, confirmMilliseconds, question.signal);
    } catch (error) {
      const timeLeft = givesUpAt - clock.monotonic();
      if (timeLeft <= 0 || question.signal?.aborted === true || !isTransient(error)) throw error;
      wasRefused = false;
      onFailure?.(error);
      const delay = nextRetryDelay(backoff, error);
      await sleep(clock, Math.min(timeLeft, delay), question.signal);
    }
  }
}

async function findRefusals(
  client: Pick<KubeClient, 'create'>,
  accesses: readonly SingleAccess[],
  question: AccessQuestion,
): Promise<readonly Refusal[]> {
  const refusals = await Promise.all(accesses.map((access) => review(client, access, question)));
  return refusals.filter((refusal) => refusal !== undefined);
}

/** Undefined if the access is allowed, or the server has no API for reviews. */
async function review(
  client: Pick<KubeClient, 'create'>,
  access: SingleAccess,
  { namespace, ...call }: AccessQuestion,
): Promise<Refusal | undefined> {
  const { group, verb, name } = access;
  const [resource, subresource] = access.resource.split('/');
  const resourceAttributes = {
    group,
    resource,
    subresource,
    verb,
    name,
    namespace: namespace || undefined,
  };
  const request: Review = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: reviews.kind,
    spec: { resourceAttributes },
  };
  try {
    const { status } = await client.create<Review>(reviews, request, call);
    if (typeof status?.allowed !== 'boolean') {
      const message = `the access review for ${verb} ${access.resource} has no verdict`;
      throw clientError('ClientResponse', message);
    }
    return status.allowed ? undefined : { ...access, ...readExplanation(status) };
  } catch (error) {
    if (isKubeError(error) && error.code === 404) return undefined;
    throw error;
  }
}

interface SingleAccess {
  readonly group: string;
  readonly resource: string;
  readonly verb: string;
  readonly name: string | undefined;
}

type Refusal = SingleAccess & Pick<MissingAccess, 'reason' | 'isDenied'>;

/** An `evaluationError` counts as a reason: an authorizer failed, so the rules may be fine. */
function readExplanation({
  denied,
  reason,
  evaluationError,
}: NonNullable<Review['status']>): Pick<MissingAccess, 'reason' | 'isDenied'> {
  // Each authorizer may add a line.
  const explanation = [reason, evaluationError]
    .map((text) => (typeof text === 'string' ? text.trim().replaceAll(/\s*\n\s*/g, '; ') : ''))
    .find((text) => text !== '');
  return {
    ...(explanation !== undefined && { reason: explanation }),
    ...(denied === true && { isDenied: true }),
  };
}

const isList = (value: unknown): boolean => Array.isArray(value);
const isStringList = (value: unknown): boolean =>
  Array.isArray(value) && value.every((each) => typeof each === 'string');

/** An access that several rules ask for is listed once. */
function expandRules(rules: readonly AccessRule[]): readonly SingleAccess[] {
  if (!isList(rules)) throw new TypeError('the access rules must be a list');
  for (const rule of rules) {
    const lists = [rule?.apiGroups, rule?.resources, rule?.verbs, rule?.resourceNames ?? []];
    if (!lists.every(isStringList)) {
      throw new TypeError(`a rule needs apiGroups, resources and verbs: ${JSON.stringify(rule)}`);
    }
  }
  const single = rules.flatMap(({ apiGroups, resources, verbs, resourceNames = [] }) =>
    apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        verbs.flatMap((verb) =>
          (resourceNames.length === 0 ? [undefined] : resourceNames).map((name) => ({
            group,
            resource,
            verb,
            name,
          })),
        ),
      ),
    ),
  );
  return [...new Map(single.map((each) => [JSON.stringify(each), each])).values()];
}

/** One rule per resource, name and explanation. */
function mergeIntoRules(refusals: readonly Refusal[]): readonly MissingAccess[] {
  const rules = new Map<string, MissingAccess>();
  for (const { group, resource, verb, name, ...explanation } of refusals) {
    const key = JSON.stringify([group, resource, name, explanation]);
    rules.set(key, {
      apiGroups: [group],
      resources: [resource],
      ...(name === undefined ? {} : { resourceNames: [name] }),
      verbs: [...(rules.get(key)?.verbs ?? []), verb],
      ...explanation,
    });
  }
  return [...rules.values()];
}

/** The client's user lacks permissions that the program needs. */
export class MissingAccessError extends Error {
  static {
    brandError(this, 'MissingAccessError');
  }

  override readonly name = 'MissingAccessError';
  readonly code = 'ACCESS_MISSING';

  constructor(
    /** The rules that would grant them. */
    readonly missing: readonly MissingAccess[],
    readonly namespace: string | undefined,
  ) {
    const where = namespace === undefined ? '' : ` in namespace ${namespace}`;
    super(`may not ${missing.map(describeMissingAccess).join('; ')}${where}`);
  }

  /** What to do about it. */
  get help(): string {
    const role =
      this.namespace === undefined ? 'a ClusterRole' : `a Role in namespace ${this.namespace}`;
    const grantable = this.missing.filter(({ isDenied }) => isDenied !== true);
    const denied = this.missing.filter(({ isDenied }) => isDenied === true);
    const advice: string[] = [];
    if (grantable.length > 0) advice.push(`bind ${role} with the rules ${formatRules(grantable)}`);
    if (denied.length > 0) {
      advice.push(
        `no role overrides an explicit denial: ask the cluster administrator about ${formatRules(denied)}`,
      );
    }
    return advice.join('; ');
  }
}

/** For example `get, list machines of machine.sapcloud.io (denied: by policy)`. */
function describeMissingAccess(missing: MissingAccess): string {
  const { apiGroups, resources, verbs, resourceNames = [], reason, isDenied } = missing;
  const [group = ''] = apiGroups;
  const [resource = ''] = resources;
  const object = [resource, ...resourceNames].join(' ');
  const ofGroup = group === '' ? '' : ` of ${group}`;
  const causes = [isDenied === true ? 'denied' : '', reason ?? ''].filter((text) => text !== '');
  const why = causes.length === 0 ? '' : ` (${causes.join(': ')})`;
  return `${verbs.join(', ')} ${object}${ofGroup}${why}`;
}

const formatRules = (missing: readonly MissingAccess[]): string =>
  JSON.stringify(missing.map(({ reason: _, isDenied: __, ...rule }) => rule));

/**
 * Checks that the client's user has the access that the rules describe. Call it before work starts.
 *
 * @throws MissingAccessError with each missing permission and the rule that grants it; KubeError if
 *   a review fails.
 * @example
 * await requireAccess(client, [{ apiGroups: [''], resources: ['nodes'], verbs: ['patch'] }]);
 */
export async function requireAccess(
  client: Pick<KubeClient, 'create'>,
  rules: readonly AccessRule[],
  question: AccessQuestion = {},
): Promise<void> {
  const missing = await missingAccess(client, rules, question);
  if (missing.length > 0) throw new MissingAccessError(missing, question.namespace || undefined);
}
