import { clientError, isKubeError } from '../client/error.js';
import type { CallOptions, KubeClient, KubeObject, Resource } from '../client/port.js';
import { createBackoff } from '../clock/backoff.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { sleep } from '../clock/sleep.js';
import { mayPass, retryAfterMilliseconds } from '../informer/watch-errors.js';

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
   */
  readonly patienceMilliseconds?: number | undefined;
  /** Called when a review has failed and will be repeated. */
  readonly onFailure?: ((error: unknown) => void) | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
}

/**
 * A starting API server loads its roles and bindings one kind after the other, and answers reviews
 * in between.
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
  const accesses = singleAccesses(rules);
  const backoff = createBackoff({ clock, maximumMilliseconds: 5000 });
  const end = clock.monotonic() + patienceMilliseconds;
  for (let isConfirming = false; ;) {
    try {
      const refusals = await findRefusals(client, accesses, question);
      if (refusals.length === 0 || isConfirming || patienceMilliseconds === 0) {
        return together(refusals);
      }
      isConfirming = true;
      await sleep(clock, confirmMilliseconds, question.signal);
    } catch (error) {
      const left = end - clock.monotonic();
      if (left <= 0 || question.signal?.aborted === true || !mayPass(error)) throw error;
      isConfirming = false;
      onFailure?.(error);
      await sleep(
        clock,
        Math.min(left, Math.max(backoff.next(), retryAfterMilliseconds(error))),
        question.signal,
      );
    }
  }
}

async function findRefusals(
  client: Pick<KubeClient, 'create'>,
  accesses: readonly SingleAccess[],
  { namespace, ...call }: AccessQuestion,
): Promise<readonly Refusal[]> {
  const refusals = await Promise.all(
    accesses.map(async (access): Promise<Refusal | undefined> => {
      const { group, resource: path, verb, name } = access;
      const [resource, subresource] = path.split('/');
      const resourceAttributes = {
        group,
        resource,
        subresource,
        verb,
        name,
        namespace: namespace || undefined,
      };
      try {
        const review: Review = {
          apiVersion: 'authorization.k8s.io/v1',
          kind: reviews.kind,
          spec: { resourceAttributes },
        };
        const { status } = await client.create<Review>(reviews, review, call);
        if (typeof status?.allowed === 'boolean') {
          return status.allowed ? undefined : { ...access, ...saidBy(status) };
        }
        throw clientError('ClientResponse', `the access review for ${verb} ${path} has no verdict`);
      } catch (error) {
        if (isKubeError(error) && error.code === 404) return undefined;
        throw error;
      }
    }),
  );
  return refusals.filter((refusal) => refusal !== undefined);
}

interface SingleAccess {
  readonly group: string;
  readonly resource: string;
  readonly verb: string;
  readonly name: string | undefined;
}

type Refusal = SingleAccess & Pick<MissingAccess, 'reason' | 'isDenied'>;

/** An authorizer may also be unable to tell, which is not a lack of rules either. */
function saidBy({
  denied,
  reason,
  evaluationError,
}: NonNullable<Review['status']>): Pick<MissingAccess, 'reason' | 'isDenied'> {
  // Each authorizer may say a line.
  const words = [reason, evaluationError]
    .map((text) => (typeof text === 'string' ? text.trim().replaceAll(/\s*\n\s*/g, '; ') : ''))
    .find((text) => text !== '');
  return {
    ...(words === undefined ? {} : { reason: words }),
    ...(denied === true && { isDenied: true }),
  };
}

const isList = (value: unknown): boolean => Array.isArray(value);
const isStringList = (value: unknown): boolean =>
  Array.isArray(value) && value.every((each) => typeof each === 'string');

/** Each once, however many rules ask for it. */
function singleAccesses(rules: readonly AccessRule[]): readonly SingleAccess[] {
  if (!isList(rules)) throw new TypeError('the access rules must be a list');
  for (const rule of rules) {
    if (
      ![rule?.apiGroups, rule?.resources, rule?.verbs, rule?.resourceNames ?? []].every(
        isStringList,
      )
    ) {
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

/** One rule per resource, name and what was said about it. */
function together(refusals: readonly Refusal[]): readonly MissingAccess[] {
  const rules = new Map<string, MissingAccess>();
  for (const { group, resource, verb, name, ...said } of refusals) {
    const key = JSON.stringify([group, resource, name, said]);
    rules.set(key, {
      apiGroups: [group],
      resources: [resource],
      ...(name === undefined ? {} : { resourceNames: [name] }),
      verbs: [...(rules.get(key)?.verbs ?? []), verb],
      ...said,
    });
  }
  return [...rules.values()];
}

/** The client's user lacks permissions that the program needs. */
export class MissingAccessError extends Error {
  override readonly name = 'MissingAccessError';
  readonly code = 'ACCESS_MISSING';

  constructor(
    /** The rules that would grant them. */
    readonly missing: readonly MissingAccess[],
    readonly namespace: string | undefined,
  ) {
    const what = missing.map(
      ({ apiGroups, resources, verbs, resourceNames = [], reason, isDenied }) => {
        const [group = ''] = apiGroups;
        const [resource = ''] = resources;
        const object = [resource, ...resourceNames].join(' ');
        const why = [isDenied === true ? 'denied' : '', reason ?? '']
          .filter((text) => text !== '')
          .join(': ');
        return `${verbs.join(', ')} ${object}${group === '' ? '' : ` of ${group}`}${why === '' ? '' : ` (${why})`}`;
      },
    );
    super(
      `may not ${what.join('; ')}${namespace === undefined ? '' : ` in namespace ${namespace}`}`,
    );
  }

  /** What to do about it. */
  get help(): string {
    const role =
      this.namespace === undefined ? 'a ClusterRole' : `a Role in namespace ${this.namespace}`;
    const rules = (isDenied: boolean): string =>
      JSON.stringify(
        this.missing
          .filter((each) => (each.isDenied === true) === isDenied)
          .map(({ reason: _, isDenied: __, ...rule }) => rule),
      );
    const granted = rules(false);
    const denied = rules(true);
    return [
      ...(granted === '[]' ? [] : [`bind ${role} with the rules ${granted}`]),
      ...(denied === '[]'
        ? []
        : [`no role overrides an explicit denial: ask the cluster administrator about ${denied}`]),
    ].join('; ');
  }
}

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
