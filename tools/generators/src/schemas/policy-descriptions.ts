// What `kubectl explain` says about the policy of an InPlacePool, where that differs from the
// general text of a key.
import type { PolicyTable } from './compile-policy.js';
import { changeInside, type Schema } from './schema.js';

const notAllowed = 'Not allowed in an InPlacePool.';
const noEffect = 'Has no effect in an InPlacePool.';

const ofAction = (list: string, longestTimeout: string): Readonly<Record<string, string>> => ({
  [`${list}.*.command`]: `${notAllowed} Use \`url\`.`,
  [`${list}.*.secretDirectory`]: `${notAllowed} Use \`secret\`.`,
  [`${list}.*.secret`]:
    "The Secret with the request's credentials, as `namespace/name`. It must be in the controller's namespace.",
  [`${list}.*.timeout`]: `How long the request may take, at most \`${longestTimeout}\`. Default: \`10s\`.`,
});

/**
 * By path; `*` is an item of a list. The general text speaks of other kinds of pool, or has another
 * default.
 */
const descriptions: Readonly<Record<string, string>> = {
  skipForeignCordons:
    'Whether automatic selection skips nodes that someone else cordoned. Default: `true`.',
  window:
    'When nodes may be updated. An update starts only if it is expected to finish before the window closes. An InPlacePool has no Shoot, so with `shoot` no update ever starts. Default: always.',
  podHoldTimeout:
    'The longest wait for pods with a do-not-disturb annotation, without a controller, or matching `podHoldSelector`. The jobs that hold nodes when the pool first has room share one such wait. For later jobs, the time counts from when their node is tainted. For other pods, it counts from when no other node can be updated. With `0s`, no pod is waited for. Default: no limit, but one hour for an annotated service.',
  checks:
    'Requests or Prometheus queries that must pass before the update of a node, after it, or both. They are repeated, so they must not change anything. Default: none.',
  ...ofAction('checks', '2m'),
  'checks.*.query':
    'A PromQL query whose result must be empty. `url` is then the address of Prometheus.',
  hooks:
    'Requests that are sent before and after the update of a node, even if it fails. They must be safe to repeat. Default: none.',
  ...ofAction('hooks', '30m'),
  maxUnavailable:
    "Maximum number of the pool's nodes that are unavailable at once, and never more than 200. A percentage is rounded down, but not to zero. With `0`, no update starts. Default: `1`.",
  manualMaximumParallel:
    'Maximum number of nodes that are updated at once if `orchestrationType` is `Manual`. Default: the same as `maxUnavailable`.',
  vocabulary:
    'Which labels and conditions are written on nodes: those of the proposal GEP-0031 (`gep`), or those that Gardener uses (`shipped`). Default: `gep`.',
  drainTimeout:
    'How long a drain may go on without progress, or after its window has closed, until `onDrainTimeout` applies. Default: not set, and a drain times out after two hours without progress.',
  onDrainTimeout:
    'What happens at the drain timeout. `give-back` uncordons the node without updating it. `wait` keeps draining. `force` deletes the remaining pods, whatever protects them. Default: not set, and the node is uncordoned unless `drainDespiteImpossibleBudgets` deletes its pods.',
  drainPodSelector:
    "The pods to drain, written as for kubectl's `--pod-selector`, or `none`. The others stay on the node during its update. Default: not set, and all pods are drained.",
  updateTimeout:
    'How long `prepare` may take, and `apply` together with the reboot. Default: `20m`.',
  owner: notAllowed,
  replaceUnhealthy: noEffect,
  waitMinReadySeconds: noEffect,
  healthTimeout: noEffect,
  healthTimeoutMilliseconds: noEffect,
};

/** By path: the values, where the title of the schema offers more or less than a pool takes. */
const forms: Readonly<Record<string, string>> = {
  window:
    'a string such as "Mon-Thu 22:00-04:00", an object with start and end, or a list of 1 to 50 of these',
  excludedDays: 'one date or range, or a list of them',
};

/**
 * The schema of a policy with the descriptions for a pool. A structural schema cannot name several
 * types for a field, and kubectl then shows `<Object>`, so such a description says what to write.
 *
 * @throws Error if a description names a field that the policy lacks
 */
export function describedForPools({ policySchema, keyRows }: PolicyTable): Schema {
  const onlyIfAuto = new Set(
    keyRows
      .filter(([, { ignoredBy }]) => ignoredBy?.['by-hand'] !== undefined)
      .map(([name]) => name),
  );
  const unused = new Set(Object.keys(descriptions));
  const visit = (schema: Schema, path: string): Schema => {
    const changed = changeInside(schema, (inner, key = '*') =>
      visit(inner, path === '' ? key : `${path}.${key}`),
    );
    const description = descriptions[path] ?? schema.description;
    unused.delete(path);
    if (description === undefined) return changed;
    const sentences = [
      description,
      ...(Array.isArray(schema.type)
        ? [`The value is ${forms[path] ?? String(schema['title'])}.`]
        : []),
      ...(onlyIfAuto.has(path) ? ['Has no effect if `orchestrationType` is `Manual`.'] : []),
    ];
    return { ...changed, description: sentences.join(' ') };
  };
  const result = visit(policySchema, '');
  if (unused.size > 0) throw new Error(`a policy has no field ${[...unused].join(', ')}`);
  return result;
}
