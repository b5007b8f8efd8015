// Finds variables that would never be replaced in a check, a hook or a pool's commands, and says
// what to write instead. Such a mistake is easy to miss: a query with `$NODE_NAME` in place of
// `$(NODE_NAME)` matches nothing, and so its check passes.
import { isRecord } from '../values/record.js';
import { mayBeCode, scriptIndex } from './scripts.js';
import {
  checkAndHookVariables,
  normalizeVariableName,
  olderPrefix,
  poolVariables,
  replaceVariables,
} from './variables.js';

/** The fields of a pool's spec that hold a command. A check or hook has its own in `command`. */
const poolCommandFields = ['upToDate', 'prepare', 'apply'];

/** The fields of a check or hook that make up an HTTP request, apart from its `body`. */
const requestFields = ['url', 'query', 'headers'];

/** Where a string is used. The last three are the parts of a command. */
type Place = 'request' | 'body' | 'program' | 'argument' | 'script';

/** One string of a field, such as an argument of a command or the value of a header. */
interface Word {
  readonly text: string;
  readonly place: Place;
  /** Whether an interpreter runs the word, or may run it. */
  readonly isCode: boolean;
}

/** A field that may contain variables. */
interface Field {
  readonly key: string;
  readonly words: readonly Word[];
  /** Whether the field is one of a pool's commands, and so not part of a check or hook. */
  readonly isPoolCommand: boolean;
  /** Whether the field defines a variable of this name itself, as a shell script can. */
  readonly defines: (name: string) => boolean;
}

/**
 * What is wrong with a variable. An unknown variable may really be part of a token, so it has a
 * `redactedDetail` too, which does not quote it.
 */
type Mistake = readonly [detail: string, redactedDetail?: string];

type FieldMistake = readonly [field: string, ...Mistake];

/**
 * Lists the fields of a check, a hook or a pool's spec that have one of our variables in a spelling
 * that is not replaced, each with what to write instead. In checks and hooks, the variables of
 * other tools count too. They do not count in code, which may have its own variables, or in a
 * notification, which is better sent with a flaw than not at all.
 */
export function unreplacedVariables(subject: unknown): readonly FieldMistake[] {
  if (!isRecord(subject)) return [];
  const isNotification = subject['notification'] === true;

  const problems: FieldMistake[] = [];
  for (const [key, value] of Object.entries(subject)) {
    const field = readField(key, value);
    if (field === undefined) continue;

    let mistake = findMisspelledVariable(field);
    const allowsForeignVariables = field.isPoolCommand || isNotification;
    if (mistake === undefined && !allowsForeignVariables) mistake = findForeignVariable(field);
    if (mistake !== undefined) problems.push([key, ...mistake]);
  }
  return problems;
}

/** Splits a field into its words. Returns undefined for a field that takes no variables. */
function readField(key: string, value: unknown): Field | undefined {
  const isPoolCommand = poolCommandFields.includes(key);
  const isCommand = isPoolCommand || key === 'command';
  const isRequest = requestFields.includes(key);
  const takesVariables = isCommand || isRequest || key === 'body';
  if (!takesVariables) return undefined;

  const strings = collectStrings(value);
  const place = isRequest ? 'request' : 'body';
  const words = isCommand
    ? classifyCommand(strings)
    : strings.map((text): Word => ({ text, place, isCode: false }));

  // In a request, `node=` is a label or a parameter, and must not be taken for an assignment.
  const content = strings.join(' ');
  const defines = findDefinitions(isRequest ? content.replaceAll('=', '') : content);
  return { key, words, isPoolCommand, defines };
}

/** Limits the recursion into a value that is deeply nested or refers to itself. */
const maxDepth = 32;

function collectStrings(value: unknown, depth = 0): readonly string[] {
  if (typeof value === 'string') return [value];
  const hasMembers = isRecord(value) || Array.isArray(value);
  if (!hasMembers || depth >= maxDepth) return [];
  return Object.values(value).flatMap((member) => collectStrings(member, depth + 1));
}

function classifyCommand(command: readonly string[]): readonly Word[] {
  const script = scriptIndex(command);
  return command.map((text, index) => {
    if (index === script) return { text, place: 'script', isCode: true };
    return { text, place: index === 0 ? 'program' : 'argument', isCode: mayBeCode(command, index) };
  });
}

/** The ways in which a field can define variables of its own. Each pattern captures the names. */
const definitionPatterns = [
  // A named group, as `label_replace` uses it: `(?P<node>.*)`
  /\?P?<(\w+)>/g,
  // A shell loop, or a variable of jq: `for node`, `as $node`, `--arg node`
  /(?:\bfor|\bas|--arg|--argjson) \$?(\w+)/g,
  // The shell's `read`: `read -r name node`
  /\bread((?: -?\w+){1,9})/g,
  // An assignment such as `NODE=a`, but not `NODE=$NODE`, which only passes a value on
  /(?:^|[\s;(])(\w+)=(?!"?\$\{?\1\b)/g,
  // A variable of a Go template, or a default in a shell: `$node :=`, `${NODE:-a}`
  /\$\{?(\w+)(?: :=|:[-=])/g,
];

/** Matches a shell command that loads a file: `. ./env.sh` or `source env.sh`. */
const sourceCommand = /(?:^|[;&\n]|-c) ?(?:\.|source) \S/;

/** Returns a function that tells whether the content of a field defines a variable. */
function findDefinitions(content: string): Field['defines'] {
  const names = new Set<string>();
  for (const pattern of definitionPatterns) {
    for (const [, captured = ''] of content.matchAll(pattern)) {
      for (const name of captured.split(' ')) names.add(name);
    }
  }

  // A file that the script loads may define `NODE`, and we cannot look into that file.
  if (sourceCommand.test(content)) names.add('NODE');
  return (name) => names.has(name);
}

/** A way in which shells or templates write a variable, and which a user may try for ours. */
interface Spelling {
  /** Captures the name. */
  readonly pattern: RegExp;
  /** In these places, only a name in upper case is taken for one of our variables. */
  readonly upperCaseIn: readonly Place[];
  /** In these places, the `poolVariables` are also recognized in lower or mixed case. */
  readonly anyCaseIn: readonly Place[];
}

const spellings: readonly Spelling[] = [
  {
    // `$(NAME)` and `$( NAME )`
    pattern: /\$\( *(\w+) *\)/g,
    upperCaseIn: ['program', 'script'],
    anyCaseIn: ['request', 'body', 'argument'],
  },
  {
    // `$NAME`, `${NAME}`, and an unclosed `$(NAME` at the end
    pattern: /\$(?:\{ *|\((?=\w+$))?(\w+)(?: *\})?/g,
    upperCaseIn: ['body', 'program'],
    anyCaseIn: ['request', 'argument'],
  },
  {
    // `$NODE` and `${NODE}`: a script has `NODE_NAME` and `INPLACE_NODE`, but no `NODE`.
    pattern: /\$\{?(NODE)\b\}?/g,
    upperCaseIn: ['script'],
    anyCaseIn: [],
  },
  {
    // Go templates: `{{ .NodeName }}`, `{{ $labels.node }}`, `{{ .Node.Name | quote }}`
    pattern: /\{\{-? {0,9}[$.\w]{0,30}?(Node\.Name|\w{1,30}) {0,9}(?:\|[\w |]{1,30})?-?\}\}/g,
    upperCaseIn: ['program', 'argument', 'script'],
    anyCaseIn: ['request', 'body'],
  },
  {
    // The URL-encoded `%24%28NAME%29`, and `%NAME%`, `[[name]]`, `{name}` and `<name>`
    pattern: /(?:%24(?:%28|%7B)?|%|\[\[|[{<])([\w-]{1,30}?)(?:%29|%7D|%|\]\]|[}>])/g,
    upperCaseIn: [],
    anyCaseIn: ['request'],
  },
  {
    // A dollar sign that is encoded, doubled or missing: `%24NAME`, `$$(NAME)`, `"(NAME)"` and
    // `"NODE_NAME"`
    pattern: /(?:%24|\$\$\(|(?<=")\(?)(\w{1,30})(?:\)|$|(?<=_NAME)(?="))/g,
    upperCaseIn: ['request'],
    anyCaseIn: [],
  },
];

/** A part of a word that looks like one of our variables. */
interface Reference {
  /** The whole reference, such as `${node}`. */
  readonly text: string;
  /** The name as it was written, such as `node`. */
  readonly written: string;
  /** The variable that it seems to mean, such as `NODE_NAME`. */
  readonly name: string;
}

/** Describes the first reference to one of our variables that would not be replaced. */
function findMisspelledVariable(field: Field): Mistake | undefined {
  for (const word of field.words) {
    for (const reference of findReferences(word)) {
      const detail = judgeReference(reference, word, field);
      if (detail !== undefined) return [detail];
    }
  }
  return undefined;
}

/** Yields everything in a word that looks like one of our variables, spelled correctly or not. */
function* findReferences(word: Word): Generator<Reference> {
  for (const { pattern, upperCaseIn, anyCaseIn } of spellings) {
    const acceptsAnyCase = anyCaseIn.includes(word.place);
    if (!acceptsAnyCase && !upperCaseIn.includes(word.place)) continue;

    for (const [text, written = ''] of word.text.matchAll(pattern)) {
      const name = variablesBySimplifiedName.get(simplifyName(written));
      if (name === undefined) continue;

      const mayBeLowerCase = acceptsAnyCase && poolVariables.includes(name);
      if (isUpperCase(written) || mayBeLowerCase) yield { text, written, name };
    }
  }
}

/** Removes what spellings differ in, so that `node-name`, `NodeName` and `NODE` are all equal. */
const simplifyName = (name: string): string =>
  normalizeVariableName(name.toUpperCase()).replaceAll(/[_.-]/g, '');

const variablesBySimplifiedName = new Map(
  checkAndHookVariables.map((name) => [simplifyName(name), name]),
);

const isUpperCase = (name: string): boolean => name === name.toUpperCase();

/** Says what is wrong with a reference. Returns undefined if it works, or means something else. */
function judgeReference(reference: Reference, word: Word, field: Field): string | undefined {
  const { text, written, name } = reference;
  const isPlaceholder = text === `$(${written})` && normalizeVariableName(written) === name;

  if (field.isPoolCommand && !poolVariables.includes(name)) {
    return isPlaceholder ? `has ${text}, which only checks and hooks get` : undefined;
  }

  const isDefinedByField = !text.startsWith('$(') && field.defines(written);
  if (isDefinedByField || isMeantForShell(reference, word)) return undefined;

  switch (word.place) {
    case 'script':
      if (!field.isPoolCommand && replacedInScripts.includes(text)) return undefined;
      return `has ${text} in a script, where it is not replaced; write "$${name}"`;
    case 'program':
      return `has ${text} in its program, where it is not replaced; make it an argument`;
    default:
      return isPlaceholder ? undefined : `has ${text}, which is not replaced; write $(${name})`;
  }
}

/** As an exception, these two are replaced in the script of a check or hook. */
const replacedInScripts = ['$(NODE)', '$(POOL)'];

/**
 * Whether an argument reads an older name from the environment, as `./check "$INPLACE_NODE"` does.
 * Any program may pass such a command line to a shell, and the older names were never meant for
 * anything else.
 */
function isMeantForShell({ text, written }: Reference, word: Word): boolean {
  const isCommandLine = word.place === 'argument' && word.text.includes(' ');
  const hasShellSyntax = /^\$\{?\w/.test(text);
  return isCommandLine && hasShellSyntax && written.startsWith(olderPrefix);
}

/** Describes the first variable of another tool in a check or hook. Nothing would replace it. */
function findForeignVariable(field: Field): Mistake | undefined {
  for (const word of field.words) {
    if (word.isCode) continue;

    // Our own placeholders are masked, so that they are not reported as unknown.
    const masked = { ...word, text: replaceVariables(word.text, () => '-') };
    const mistake = findDollarVariable(masked, field) ?? findNodeTemplate(masked);
    if (mistake !== undefined) return mistake;
  }
  return undefined;
}

/**
 * Matches `$name`, `${name}` and `$(name)`, and captures the opening bracket and the name. It does
 * not match an escaped `\$`, a `$1`, or the `$` that ends a regular expression.
 */
const dollarVariable = /(?<!\\)\$(?:([{(]) *)?([A-Za-z_]\w{0,29})\w*(?: *[})](?<=[{(] *\w+ *.))?/g;

/** How to write a literal dollar sign, for the fields that have a way to do so. */
const literalDollarAdvice: Readonly<Record<string, string>> = {
  query: ', or [$] in a pattern',
  url: ', or %24 for a $',
};

/**
 * Describes the first variable with a dollar sign. A request must have none. A body or a command
 * may have its own, so only a name for the node in upper case is reported there.
 */
function findDollarVariable({ text, place }: Word, field: Field): Mistake | undefined {
  for (const match of text.matchAll(dollarVariable)) {
    const [variable, bracket, name = ''] = match;
    if (bracket !== '(' && field.defines(name)) continue;

    // A `$` or `$$` within a word is usually text, as in the Windows service `MSSQL$EXPRESS`.
    const precedingText = text.slice(Math.max(0, match.index - 2), match.index);
    const startsWord = !/\w\$?$/.test(precedingText);

    const mayMeanNode = isUpperCase(name)
      ? startsWord || name.startsWith('NODE')
      : startsWord && place === 'request';
    if (mayMeanNode && isNameForNode(name)) {
      return [`has ${variable}, which is not replaced; write $(NODE_NAME)`];
    }
    if (place !== 'request') continue;

    // Outside a query, a name in lower case is text too, as in OData's `$filter`.
    const hasVariableName = isUpperCase(name) || field.key === 'query';
    const isVariable = bracket !== undefined || (startsWord && hasVariableName);
    if (isVariable) {
      const advice = `write its value${literalDollarAdvice[field.key] ?? ''}`;
      return [
        `has ${variable}, which is unknown; ${advice}`,
        `has a variable, which is unknown; ${advice}`,
      ];
    }
  }
  return undefined;
}

/** Matches `{{ .Name }}` and the URL-encoded `%24%7BNAME%7D`. Each form captures its name. */
const templateVariable =
  /\{\{-? {0,9}[$.\w]{0,30}?\b(\w{1,30}) {0,9}-?\}\}|%24(?:%28|%7B)?(\w{1,30})(?:%29|%7D)?/g;

/**
 * Describes the first template in a request that asks for the node, such as `{{ .NodeID }}`. These
 * spellings also occur in ordinary text, so only names that begin with "node" count.
 */
function findNodeTemplate({ text, place }: Word): Mistake | undefined {
  if (place !== 'request') return undefined;

  for (const [template, templateName, encodedName] of text.matchAll(templateVariable)) {
    const name = templateName ?? encodedName ?? '';
    if (/^node/i.test(name) && isNameForNode(name)) {
      return [`has ${template}, which is not replaced; write $(NODE_NAME)`];
    }
  }
  return undefined;
}

/**
 * Whether other tools use this name for the node, as with kured's `$NODE_ID`, a shell's `$HOSTNAME`
 * and a dashboard's `$instance`.
 */
const isNameForNode = (name: string): boolean =>
  /^(?:(?:my|k8s|kube|kured)_?)?(?:node|host|instance|machine)(?:_?(?:id|name))?$/i.test(name);
