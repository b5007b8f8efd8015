// Reads the rollout policy from `--policy` and from flags, and warns of mistakes in it.
import { unreplacedVariables } from '@gardener-inplace/api/internal';
import { checkPolicy, type PoolPolicy, type PoolWarning } from '@gardener-inplace/rollout';
import { overridePolicy } from '@gardener-inplace/rollout/internal';
import { policyWarnings } from '@gardener-inplace/rollout/policy';
import type { Call } from '../command-line/command.js';
import { policyFlags } from '../command-line/flags.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { parseDocuments } from './documents.js';
import type { FileObject } from './file-object.js';
import { parseSettings } from './parse-settings.js';
import { readTexts } from './read-objects.js';
import { maxSettingsBytes, type TextFile } from './read-text.js';

type PolicySource = Pick<Call, 'flags' | 'stdin' | 'stderr'>;
type PolicyFlag = (typeof policyFlags)[number];

const countFlags: readonly PolicyFlag[] = ['max-unavailable', 'canary', 'stop-after-failures'];

/**
 * Reads the policy from `--policy`. Flags such as `--soak` take precedence over the file, which
 * holds a policy or a whole configuration of the controller.
 *
 * @throws Problem `POLICY_INVALID` with all errors, ConfigError, or what reading throws.
 */
export async function readPolicy(call: PolicySource): Promise<PoolPolicy> {
  const { flags } = call;
  const filePolicy = flags.policy === undefined ? {} : await readPolicyFile(call, flags.policy);
  warnOfVariables(call, filePolicy);

  const usedFlags = policyFlags.filter((flag) => flags[flag] !== undefined);
  const overrides = Object.fromEntries(
    usedFlags.map((flag) => [toPolicyKey(flag), parseFlagValue(flag, flags[flag])]),
  );

  return requireValidPolicy(overridePolicy<object>(filePolicy, overrides), (field) => {
    const flag = usedFlags.find((each) => field.startsWith(toPolicyKey(each)));
    return `--${flag ?? 'policy'}`;
  });
}

/** Turns `max-unavailable` into `maxUnavailable`. */
const toPolicyKey = (flag: PolicyFlag): string =>
  flag.replace(/-\w/g, (match) => match.slice(1).toUpperCase());

const parseFlagValue = (flag: PolicyFlag, text: string | boolean | undefined): unknown =>
  countFlags.includes(flag) && /^\d+$/.test(String(text)) ? Number(text) : text;

/**
 * Reads a file that holds a policy, a policy under the key `policy`, or a configuration of the
 * controller.
 */
async function readPolicyFile(call: PolicySource, path: string): Promise<PoolPolicy> {
  const files = await readTexts(call, path, maxSettingsBytes);
  const fileName = files[0]?.name ?? path;
  refuseEmptyPolicy(files, fileName);
  const { where, value } = parsePolicyObject(files, path);

  const hasOnlyPolicyKey = Object.keys(value).join() === 'policy';
  if (hasOnlyPolicyKey) {
    return requireValidPolicy(value['policy'] ?? {}, (field) =>
      where(field === '' ? 'policy' : `policy.${field}`),
    );
  }

  // A valid policy returns here, so that the controller's package need not be loaded.
  const policy = checkPolicy(value);
  if (policy.ok) return policy.value;

  const { controllerConfigSchema } = await import('@gardener-inplace/controller');
  const controllerKeys = Object.keys(controllerConfigSchema.properties ?? {});
  const isControllerConfig = controllerKeys.some((key) => key in value);
  if (!isControllerConfig) return requireValidPolicy(value, where);

  const { parseControllerConfig } = await import('@gardener-inplace/controller/internal');
  // The controller's own parser decides whether the file is valid. Only the namespace is optional,
  // because -n provides it.
  const text =
    'namespace' in value
      ? (files[0]?.text ?? '')
      : JSON.stringify({ ...value, namespace: 'default' });
  const config = await parseControllerConfig(text, fileName);
  return config.policy ?? {};
}

/**
 * Refuses an empty file. It is more likely the result of a failed command than a wish to drop all
 * windows and canaries.
 */
function refuseEmptyPolicy(files: readonly TextFile[], fileName: string): void {
  const documents = files.flatMap((file) => parseDocuments(file));
  if (documents.some(({ value }) => value !== null && value !== undefined)) return;
  throw new Problem('NO_OBJECT', {
    where: fileName,
    detail: 'the policy file is empty',
    help: 'add keys such as "soak: 1h", or write {} for the defaults',
  });
}

function parsePolicyObject(files: readonly TextFile[], path: string): FileObject {
  try {
    return parseSettings(files, path, findInvalidFields);
  } catch (error) {
    if (!(error instanceof Problem) || error.code !== 'NOT_AN_OBJECT') throw error;
    // The usual help describes Kubernetes objects, which a policy is not.
    throw new Problem(error.code, {
      ...error.facts,
      help: 'write one key per line, such as "soak: 1h", with a space after the colon',
    });
  }
}

function findInvalidFields(value: FileObject['value']): readonly string[] {
  const result = checkPolicy(value['policy'] ?? value);
  if (result.ok) return [];
  const prefix = 'policy' in value ? 'policy.' : '';
  return result.errors.map(({ field }) => prefix + field);
}

/**
 * Checks a policy, and throws one `Problem` with all its errors.
 *
 * @param locate Returns the flag, or the file and line, that a field came from.
 */
function requireValidPolicy(value: unknown, locate: (field: string) => string): PoolPolicy {
  const result = checkPolicy(value);
  if (result.ok) return result.value;

  const places = new Set(result.errors.map(({ field }) => locate(field)));
  const details = result.errors.map(({ field, detail }) => `${field || 'the policy'} ${detail}`);
  throw new Problem('POLICY_INVALID', {
    where: [...places].join(', '),
    detail: details.join('; '),
    help: 'correct the policy; kubectl inplace roll --help lists the usual keys as flags',
  });
}

/** Prints the warnings about a conductor's policy, or only those with one code. */
export function warnOfPolicy(
  { stderr }: Pick<Call, 'stderr'>,
  policy: PoolPolicy,
  onlyCode?: PoolWarning['code'],
): void {
  for (const { code, detail, help } of policyWarnings(policy, 'manual')) {
    if (onlyCode === undefined || code === onlyCode) {
      writeLine(stderr, `warning: ${detail}; ${help}`);
    }
  }
}

/** Warns of checks and hooks with a variable that will not be replaced. */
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

/**
 * Checks that a policy is allowed for a pool of Gardener, and returns it unchanged.
 *
 * @throws Problem `POLICY_INVALID` if the policy lets pods stay on a node during its update.
 */
export function requireGardenerPolicy(policy: PoolPolicy): PoolPolicy {
  if (policy.drainPodSelector === undefined) return policy;
  const detail =
    "drainPodSelector is not allowed for Gardener's pools: GEP-0031 updates only drained nodes";
  throw new Problem('POLICY_INVALID', {
    where: '--policy',
    detail,
    help: 'remove it; it belongs in the policy of an InPlacePool',
  });
}

/** Returns undefined for an empty policy, which means that the user gave none. */
export const policyUnlessEmpty = (policy: PoolPolicy): PoolPolicy | undefined =>
  Object.keys(policy).length > 0 ? policy : undefined;
