// Finds likely mistakes in the commands, checks and hooks of an InPlacePool: commands that do not
// run as they were meant to, and tokens that every node could read.
import type { InPlacePoolSpec } from '@gardener-inplace/api';
import { isRecord, scriptIndex, unreplacedVariables } from '@gardener-inplace/api/internal';
import { entriesOf, memberAt, textOf } from '../../model/input.js';
import { commandFields } from './form.js';

/** Lists the warnings about the commands `upToDate`, `prepare` and `apply`. */
export function findCommandWarnings(spec: InPlacePoolSpec): readonly string[] {
  const warnings: string[] = [];
  if (lacksNegation(spec.upToDate)) {
    warnings.push(
      "spec.upToDate: must exit with 0 if no update is needed, unlike kured's; write [test, '!', …], with the quotes",
    );
  }
  for (const [field, detail] of unreplacedVariables(spec)) {
    warnings.push(`spec.${field}: ${detail}`);
  }
  for (const field of commandFields) {
    const mistake = findCommandMistake(spec[field] ?? [], spec);
    if (mistake !== undefined) warnings.push(`spec.${field}: ${mistake}`);
  }
  return warnings;
}

/** Lists the warnings about the actions of the policy, which are its checks and hooks. */
export function findActionWarnings({ policy }: InPlacePoolSpec): readonly string[] {
  const warnings: string[] = [];
  for (const list of ['checks', 'hooks']) {
    for (const [index, action] of entriesOf(memberAt(policy, list)).entries()) {
      const mistake = findActionMistake(action);
      if (mistake !== undefined) warnings.push(`spec.policy.${list}[${index}].${mistake}`);
    }
  }
  return warnings;
}

/**
 * Whether a command such as `test ! -f /run/reboot-required` seems to have lost its `!`. YAML takes
 * a bare `!` for a tag, and drops it or leaves an empty string. Every healthy node would then ask
 * for the update.
 */
function lacksNegation(command: readonly string[]): boolean {
  const testsFile = command[0] === 'test' && command.some((word) => word === '-e' || word === '-f');
  if (!testsFile || command.includes('!')) return false;
  return command.some((word) => word === '' || word.endsWith('/reboot-required'));
}

/** Describes the first likely mistake in a command. */
function findCommandMistake(command: readonly string[], spec: InPlacePoolSpec): string | undefined {
  const [program = ''] = command;
  const script = scriptIndex(command);
  const hasScript = script >= 0;

  // A script is left out here, because variables are not replaced in it.
  const usesVariable = (name: string): boolean =>
    command.some((word, index) => index !== script && word.includes(`$(${name})`));
  if (!spec.target && usesVariable('TARGET')) return '$(TARGET) is empty in this pool';
  if (!spec.kubernetesVersion && usesVariable('KUBERNETES_VERSION')) {
    return '$(KUBERNETES_VERSION) is empty in this pool';
  }

  if (command.some(hasSecretInUrl)) {
    return 'every node can read this token; keep it in a file on the hosts';
  }

  const startsWithAssignment = /^\w+=/.test(program);
  if (startsWithAssignment) return 'a variable is no program; write [env, NAME=VALUE, PROGRAM]';

  if (hasScript && isScriptSplit(command.slice(script))) {
    return "the shell runs only the first word after -c; write [sh, -c, 'COMMAND ARGUMENTS']";
  }

  const hasShellSyntax = program.includes(' ') || command.some(isShellOperator);
  if (!hasScript && hasShellSyntax) {
    return "no shell reads this; give each argument by itself, or write [sh, -c, 'COMMAND']";
  }
  return undefined;
}

/** Whether a script is one plain word with more words after it, as in `sh -c apt-get update`. */
const isScriptSplit = ([script = '', ...laterWords]: readonly string[]): boolean =>
  laterWords.length > 0 && !/[\s$]/.test(script);

const isShellOperator = (word: string): boolean => ['&&', '||', '|', '>', '>>'].includes(word);

/** Describes the first likely mistake in a check or hook, as `FIELD: DETAIL`. */
function findActionMistake(action: unknown): string | undefined {
  if (!isRecord(action)) return undefined;

  // A notification is sent even with the variable of another tool, so `unreplacedVariables` would
  // not report that. It is still worth a warning.
  const [unreplaced] = unreplacedVariables({ ...action, notification: false });
  if (unreplaced !== undefined) {
    const [field, detail] = unreplaced;
    // In any other action, V-POOL-14 reports the variable as an error.
    return memberAt(action, 'notification') === true ? `${field}: ${detail}` : undefined;
  }

  if (hasSecretInUrl(textOf(memberAt(action, 'url')) ?? '')) {
    return 'url: every node can read this token; put the address into a Secret under the key url';
  }
  if (hasSecretInHeaders(action)) return 'headers: every node can read this token; use secret';
  return undefined;
}

/** Whether a header is named like a credential, and its value has no variable. */
const hasSecretInHeaders = (action: unknown): boolean =>
  Object.entries(memberAt(action, 'headers') ?? {}).some(
    ([name, value]) => !String(value).includes('$(') && /token|key|secret/i.test(name),
  );

const secretInUrlPatterns = [
  // A parameter such as `?api_key=abc`, unless its value is a variable
  /[?&][\w-]{0,30}(?:token|key|sig|signature|secret|password)=(?!\$)/i,
  // A password, as in `https://user:password@host`
  /:\/\/[^\s/:@]+:[^\s/@$]+@/,
  // The address of a chat's webhook is its password: Slack, Discord, Teams and Telegram
  /hooks\.slack\.com\/|\/api\/webhooks\/|\/webhookb2\/|\/bot\d+:/i,
  // The webhook of a self-hosted chat, as in `https://chat.example.com/hooks/TOKEN`
  /\.\w+(?::\d+)?\/hooks\/[a-z\d]{20}/i,
];

const hasSecretInUrl = (text: string): boolean =>
  secretInUrlPatterns.some((pattern) => pattern.test(text));
