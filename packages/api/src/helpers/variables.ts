// The variables of a pool's commands, of checks and of hooks. `$(NAME)` is replaced in text, and a
// script reads its environment.
import { isRecord } from '../values/record.js';

const ofPools = ['NODE_NAME', 'POOL', 'TARGET', 'KUBERNETES_VERSION'];
const ofCalls = [...ofPools, 'WHEN', 'OUTCOME', 'OTHERS_AWAY', 'TEXT'];

/** The first release had this prefix in the environment, and `NODE` for `NODE_NAME`. */
const olderPrefix = 'INPLACE_';

const normalizeVariableName = (written: string): string =>
  written
    .slice(written.startsWith(olderPrefix) ? olderPrefix.length : 0)
    .replace(/^NODE$/, 'NODE_NAME');

/** The environment of a command: the variables, and the same under their older names. */
export function withOlderNames(
  values: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  const older = Object.entries({ NODE: values['NODE_NAME'] ?? '', ...values }).map(
    ([name, value]) => [olderPrefix + name, value] as const,
  );
  return { ...values, ...Object.fromEntries(older) };
}

/**
 * Gets the variable's name, and the name as it was written. Undefined leaves the placeholder as it
 * is.
 */
type Values = (name: string, written: string) => string | undefined;

/** Replaces each `$(NAME)` of a known variable. A value is not searched again. */
export const replaceVariables = (text: string, valueOf: Values): string =>
  text.replaceAll(
    /\$\((\w+)\)/g,
    (all, written: string) =>
      (ofCalls.includes(normalizeVariableName(written))
        ? valueOf(normalizeVariableName(written), written)
        : undefined) ?? all,
  );

/**
 * Programs that run the word after an option as code. The number is how many other words may come
 * first, such as a user.
 */
const interpreters: readonly (readonly [RegExp, RegExp, number?])[] = [
  [
    /^((r?ba|da|a|z|k|mk|fi|t?c)?sh|python[\d.]*|pwsh|script|npx)$/,
    /^-((?=[a-zA-Z]*$).*c|Command$)/,
  ],
  [/^(perl|ruby)$/, /^-[a-z]*[eE]$/],
  [/^node$/, /^(-p?e|-p|--eval|--print)$/],
  [/^env$/, /^-S$/],
  [/^flock$/, /^(-c|--command)$/, 1],
  [/^(su|runuser|nix-shell)$/, /^(-l?c|--command|--run)$/, Infinity],
];

/** As in `bash -o pipefail`. */
const takesValue = /^([-+][a-zA-Z]*[oO]|-[WX]|--(rcfile|init-file|require|import|timeout)|-w)$/;

/** The index of the word that a shell or another interpreter runs as code, or -1. */
export function scriptIndex(command: readonly string[]): number {
  for (const [start, word] of command.entries()) {
    const [, option, operands = 0] =
      interpreters.find(([program]) => program.test(word.slice(word.lastIndexOf('/') + 1))) ?? [];
    let isCode = false;
    let left = operands;
    for (let at = start + 1; option !== undefined && at < command.length; at += 1) {
      const isOption = /^[-+]/.test(command[at]!) || takesValue.test(command[at - 1]!);
      if (!isOption) {
        if (isCode) return at;
        left -= 1;
        if (left < 0) break;
      }
      isCode ||= option.test(command[at]!);
    }
  }
  return -1;
}

/**
 * Whether a program may run a word as code although it is no known script: ssh and watch join their
 * arguments for a shell.
 */
export const mayBeCode = (command: readonly string[], at: number): boolean =>
  /\s|^--command=/.test(command[at]!) ||
  command.slice(0, at).some((word) => /^(\S*\/)?(ssh|watch)$/.test(word));

/**
 * Whether a value has only characters that a shell takes for text, so that it can be put into a
 * word that may be code.
 */
export const isSafeInCode = (value: string): boolean => !/[^\w .,:+=@/-]/.test(value);

type Place = 'request' | 'body' | 'program' | 'argument' | 'script';

/**
 * The spellings of shells and templates: where each is taken for ours in upper case, and where in
 * any case.
 */
const lookAlikes: readonly (readonly [RegExp, upper: readonly Place[], any: readonly Place[]])[] = [
  [/\$\( *(\w+) *\)/g, ['program', 'script'], ['request', 'body', 'argument']],
  [/\$(?:\{ *|\((?=\w+$))?(\w+)(?: *\})?/g, ['body', 'program'], ['request', 'argument']],
  [/\$\{?(NODE)\b\}?/g, ['script'], []],
  [
    /\{\{-? {0,9}[$.\w]{0,30}?(Node\.Name|\w{1,30}) {0,9}(?:\|[\w |]{1,30})?-?\}\}/g,
    ['program', 'argument', 'script'],
    ['request', 'body'],
  ],
  [/(?:%24(?:%28|%7B)?|%|\[\[|[{<])([\w-]{1,30}?)(?:%29|%7D|%|\]\]|[}>])/g, [], ['request']],
  [/(?:%24|\$\$\(|(?<=")\(?)(\w{1,30})(?:\)|$|(?<=_NAME)(?="))/g, ['request'], []],
];

const squeezed = (name: string): string =>
  normalizeVariableName(name.toUpperCase()).replaceAll(/[_.-]/g, '');

const bySqueezed = new Map(ofCalls.map((name) => [squeezed(name), name]));

const definitions = [
  /\?P?<(\w+)>/g,
  /(?:\bfor|\bas|--arg|--argjson) \$?(\w+)/g,
  /\bread((?: -?\w+){1,9})/g,
  /(?:^|[\s;(])(\w+)=(?!"?\$\{?\1\b)/g,
  /\$\{?(\w+)(?: :=|:[-=])/g,
];

/**
 * The variables of a shell, of jq or a template, and the named groups of `label_replace`. A script
 * that reads a file may get any.
 */
function definedIn(text: string): (name: string) => boolean {
  const names = new Set(
    definitions.flatMap((pattern) =>
      [...text.matchAll(pattern)].flatMap(([, found = '']) => found.split(' ')),
    ),
  );
  const readsFile = /(?:^|[;&\n]|-c) ?(?:\.|source) \S/.test(text);
  return (name) => names.has(name) || (readsFile && name === 'NODE');
}

function unreplacedIn(
  text: string,
  place: Place,
  names: readonly string[],
  isDefined: (name: string) => boolean,
): string | undefined {
  for (const [pattern, upper, any] of lookAlikes) {
    for (const [all, written = ''] of [...upper, ...any].includes(place)
      ? text.matchAll(pattern)
      : []) {
      const name = bySqueezed.get(squeezed(written));
      if (
        name === undefined ||
        (written !== written.toUpperCase() && !(any.includes(place) && ofPools.includes(name)))
      ) {
        continue;
      }
      const isPlaceholder = all === `$(${written})` && normalizeVariableName(written) === name;
      if (!names.includes(name)) {
        if (isPlaceholder) return `has ${all}, which only checks and hooks get`;
      } else if (!all.startsWith('$(') && isDefined(written)) {
        continue;
      }
      // Any program may hand such a word to a shell, and these names were never meant for anything
      // else.
      else if (
        place === 'argument' &&
        /^\$\{?\w/.test(all) &&
        written.startsWith(olderPrefix) &&
        text.includes(' ')
      ) {
        continue;
      } else if (place === 'script') {
        if (names !== ofCalls || (all !== '$(NODE)' && all !== '$(POOL)')) {
          return `has ${all} in a script, where it is not replaced; write "$${name}"`;
        }
      } else if (place === 'program') {
        return `has ${all} in its program, where it is not replaced; make it an argument`;
      } else if (!isPlaceholder) {
        return `has ${all}, which is not replaced; write $(${name})`;
      }
    }
  }
  return undefined;
}

/**
 * What other tools call the node: kured's `$NODE_ID`, a shell's `$HOSTNAME`, a dashboard's
 * `$instance`.
 */
const namesNode = (name: string): boolean =>
  /^(?:(?:my|k8s|kube|kured)_?)?(?:node|host|instance|machine)(?:_?(?:id|name))?$/i.test(name);

/** With its opening bracket and its name. `$1` and a `$` that ends a pattern have no name. */
const dollarVariable = /(?<!\\)\$(?:([{(]) *)?([A-Za-z_]\w{0,29})\w*(?: *[})](?<=[{(] *\w+ *.))?/g;
/** These spellings are also ordinary text, so they count only with a name for the node. */
const nodeTemplate =
  /\{\{-? {0,9}[$.\w]{0,30}?\b(\w{1,30}) {0,9}-?\}\}|%24(?:%28|%7B)?(\w{1,30})(?:%29|%7D)?/g;

/**
 * A variable of another tool in a check or hook. Nothing replaces it. A `$` within a word is text,
 * as in the Windows service `MSSQL$EXPRESS`, and so is one before a word in lower case in an
 * address, as in OData's `$filter`.
 */
function foreignIn(
  text: string,
  field: string,
  isDefined: (name: string) => boolean,
): string | undefined {
  const isRequest = field !== 'body' && field !== 'command';
  for (const { 0: all, 1: bracket, 2: name = '', index } of text.matchAll(dollarVariable)) {
    if (bracket !== '(' && isDefined(name)) continue;
    const isUpper = name === name.toUpperCase();
    const startsWord = !/\w\$?$/.test(text.slice(Math.max(0, index - 2), index));
    const isForNode =
      namesNode(name) &&
      (isUpper ? startsWord || name.startsWith('NODE') : isRequest && startsWord);
    if (isForNode) return `has ${all}, which is not replaced; write $(NODE_NAME)`;
    const isVariable = bracket !== undefined || (startsWord && (isUpper || field === 'query'));
    const literal = { query: ', or [$] in a pattern', url: ', or %24 for a $' }[field] ?? '';
    if (isRequest && isVariable) return `has ${all}, which is unknown; write its value${literal}`;
  }
  const [template] =
    [...text.matchAll(nodeTemplate)].find(
      ([, a, b]) => isRequest && /^node/i.test(a ?? b ?? '') && namesNode(a ?? b ?? ''),
    ) ?? [];
  return template && `has ${template}, which is not replaced; write $(NODE_NAME)`;
}

function stringsIn(value: unknown, depth = 0): readonly string[] {
  if (typeof value === 'string') return [value];
  if ((isRecord(value) || Array.isArray(value)) && depth < 32) {
    return Object.values(value).flatMap((member) => stringsIn(member, depth + 1));
  }
  return [];
}

/**
 * The fields of a check, a hook or a pool's spec that have one of our variables in a spelling that
 * is not replaced, each with what to write instead. Such a query would match nothing, and so pass.
 * The variables of other tools count too, except in code, which may have its own, and in a
 * notification, which is better sent with a flaw than not at all.
 */
export function unreplacedVariables(
  subject: unknown,
): readonly (readonly [field: string, detail: string])[] {
  const fields = isRecord(subject) ? subject : {};
  return Object.entries(fields).flatMap(([field, value]) => {
    const isCommand = ['command', 'upToDate', 'prepare', 'apply'].includes(field);
    if (!isCommand && !['url', 'query', 'headers', 'body'].includes(field)) return [];
    const words = stringsIn(value);
    const names = isCommand && field !== 'command' ? ofPools : ofCalls;
    const script = isCommand ? scriptIndex(words) : -1;
    const classifyPlace = (at: number): Place => {
      if (field === 'body') return 'body';
      if (!isCommand) return 'request';
      if (at === 0) return 'program';
      return at === script ? 'script' : 'argument';
    };
    // In a request, `node=` is a label or a parameter.
    const isDefined = definedIn(
      words.join(' ').replaceAll('=', isCommand || field === 'body' ? '=' : ''),
    );
    const isCode = (at: number): boolean => isCommand && (at === script || mayBeCode(words, at));
    const texts =
      names === ofCalls && fields['notification'] !== true
        ? words.filter((_, at) => !isCode(at))
        : [];
    const detail = [
      ...words.map((word, at) => unreplacedIn(word, classifyPlace(at), names, isDefined)),
      ...texts.map((text) =>
        foreignIn(
          replaceVariables(text, () => '-'),
          field,
          isDefined,
        ),
      ),
    ].find((each) => each !== undefined);
    return detail === undefined ? [] : [[field, detail] as const];
  });
}

/**
 * The `TARGET` of Gardener's pools, such as `kubelet 1.36.2, OS 1592.4.0`. What does not look like
 * a version is left out.
 */
export const versionsText = (kubelet: unknown, os: unknown): string | undefined =>
  Object.entries({ kubelet, OS: os })
    .flatMap(([label, version]) =>
      typeof version === 'string' && /^\w[\w.+-]{0,62}$/.test(version)
        ? `${label} ${version.replace(/^v/, '')}`
        : [],
    )
    .join(', ') || undefined;
