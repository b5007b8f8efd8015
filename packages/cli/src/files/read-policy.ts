import { unreplacedVariables } from '@gardener-inplace/api/helpers';
import { checkPolicy, type PoolPolicy, type PoolWarning } from '@gardener-inplace/rollout';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import type { Call } from '../command-line/command.js';
import { policyFlags } from '../command-line/flags.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { parseDocuments } from './documents.js';
import { type FileObject, settingsIn } from './read-objects.js';
import { readTexts, type TextFile } from './read-text.js';

type PolicySource = Pick<Call, 'flags' | 'stdin' | 'stderr'>;
type PolicyFlag = (typeof policyFlags)[number];

const toPolicyKey = (flag: PolicyFlag): string =>
  flag.replace(/-\w/g, (match) => match.slice(1).toUpperCase());

/**
 * The policy from `--policy`, with flags such as `--soak` taking precedence. The file holds a
 * policy or a whole configuration of the controller.
 *
 * @throws Problem `POLICY_INVALID` with all errors, ConfigError, or what reading throws.
 */
export async function readPolicy(call: PolicySource): Promise<PoolPolicy> {
  const file = call.flags.policy === undefined ? {} : await policyInFile(call, call.flags.policy);
  const given = policyFlags.filter((flag) => call.flags[flag] !== undefined);
  warnOfVariables(call, file);
  const overrides = Object.fromEntries(
    given.map((flag) => [toPolicyKey(flag), parseFlagValue(flag, call.flags[flag])]),
  );
  const withoutSoak = overrides['canary'] === 0 && { soak: '0s' };
  return checked(
    { ...file, ...withoutSoak, ...overrides },
    (field) => `--${given.find((flag) => field.startsWith(toPolicyKey(flag))) ?? 'policy'}`,
  );
}

/** Prints the warnings about a conductor's policy, or only those with one code. */
export function warnOfPolicy(
  { stderr }: Pick<Call, 'stderr'>,
  policy: PoolPolicy,
  only?: PoolWarning['code'],
): void {
  for (const { code, detail, help } of policyWarnings(policy, 'manual')) {
    if (only === undefined || code === only) writeLine(stderr, `warning: ${detail}; ${help}`);
  }
}

export function warnOfVariables(
  { stderr }: Pick<Call, 'stderr'>,
  { checks = [], hooks = [] }: PoolPolicy,
): void {
  for (const action of [...checks, ...hooks]) {
    for (const [field, detail] of unreplacedVariables(action)) {
      writeLine(stderr, `warning: ${action.name} will fail: its ${field} ${detail}`);
    }
  }
}

/** @throws Problem `POLICY_INVALID` if the policy lets pods stay. */
export function forGardener(policy: PoolPolicy): PoolPolicy {
  if (policy.drainPodSelector === undefined) return policy;
  const detail =
    "drainPodSelector is not allowed for Gardener's pools: GEP-0031 updates only drained nodes";
  throw new Problem('POLICY_INVALID', {
    where: '--policy',
    detail,
    help: 'remove it; it belongs in the policy of an InPlacePool',
  });
}

async function policyInFile(call: PolicySource, path: string): Promise<PoolPolicy> {
  const files = await readTexts(call, path);
  // An empty file is more likely the result of a failed command than a wish to drop all windows and
  // canaries.
  if (
    files
      .flatMap((file) => parseDocuments(file))
      .every(({ value }) => value === null || value === undefined)
  ) {
    throw new Problem('NO_OBJECT', {
      where: files[0]?.name ?? path,
      detail: 'the policy file is empty',
      help: 'add keys such as "soak: 1h", or write {} for the defaults',
    });
  }
  const { where, value } = policyObject(files, path);
  if (Object.keys(value).join() === 'policy') {
    return checked(value['policy'] ?? {}, (field) =>
      where(field === '' ? 'policy' : `policy.${field}`),
    );
  }
  const bare = checkPolicy(value);
  if (bare.ok) return bare.value;
  const { controllerConfigSchema, parseControllerConfig } =
    await import('@gardener-inplace/controller');
  if (!Object.keys(controllerConfigSchema.properties ?? {}).some((key) => key in value)) {
    return checked(value, where);
  }
  // The controller's own parser decides whether the file is valid. Only the namespace is optional,
  // because -n provides it.
  const text =
    'namespace' in value
      ? (files[0]?.text ?? '')
      : JSON.stringify({ ...value, namespace: 'default' });
  return (await parseControllerConfig(text, files[0]?.name ?? path)).policy ?? {};
}

function policyObject(files: readonly TextFile[], path: string): FileObject {
  try {
    return settingsIn(files, path, (value) => {
      const result = checkPolicy(value['policy'] ?? value);
      return result.ok
        ? []
        : result.errors.map(({ field }) => ('policy' in value ? `policy.${field}` : field));
    });
  } catch (error) {
    if (!(error instanceof Problem) || error.code !== 'NOT_AN_OBJECT') throw error;
    throw new Problem(error.code, {
      ...error.facts,
      help: 'write one key per line, such as "soak: 1h", with a space after the colon',
    });
  }
}

function checked(value: unknown, where: (field: string) => string): PoolPolicy {
  const result = checkPolicy(value);
  if (result.ok) return result.value;
  throw new Problem('POLICY_INVALID', {
    where: [...new Set(result.errors.map(({ field }) => where(field)))].join(', '),
    detail: result.errors
      .map(({ field, detail }) => `${field || 'the policy'} ${detail}`)
      .join('; '),
    help: 'correct the policy; kubectl inplace roll --help lists the usual keys as flags',
  });
}

const countFlags: readonly PolicyFlag[] = ['max-unavailable', 'canary', 'stop-after-failures'];

const parseFlagValue = (flag: PolicyFlag, text: string | boolean | undefined): unknown =>
  countFlags.includes(flag) && /^\d+$/.test(String(text)) ? Number(text) : text;
