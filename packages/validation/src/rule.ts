// Defines what a validation rule is, and runs rules: each check returns findings, which become
// errors with a field path and a message.

/** Error types, as in the Kubernetes API. */
export type ErrorType = 'Invalid' | 'Forbidden' | 'Required' | 'NotSupported' | 'Duplicate';

/** Machine-readable details of an error. `problem` selects among the messages of a rule. */
export type Params = Readonly<Record<string, unknown>>;

/** A validation error for one field. */
export interface FieldError {
  /** Id of the violated rule, for example `V-SHOOT-07`. */
  readonly rule: string;
  /** The kind of error, as the Kubernetes API classifies it. */
  readonly type: ErrorType;
  /** Path of the field, for example `spec.provider.workers[1].machine.type`. */
  readonly field: string;
  /** The value that was refused, if the rule reports one. */
  readonly value?: unknown;
  /** Human-readable description. */
  readonly detail: string;
  /** The values in `detail` as data, to reword or translate it with `messages`. */
  readonly params: Params;
}

/**
 * Names one field the way the Kubernetes API does: `spec.provider.workers[1].machine.type`,
 * `metadata.annotations[gardener.cloud/operation]`.
 */
export interface FieldPath {
  /** The field `names` below this one, one step each. */
  child(...names: readonly string[]): FieldPath;
  /** Entry `position` of this list. */
  index(position: number): FieldPath;
  /** Entry `name` of this map. */
  key(name: string): FieldPath;
  /** The path as it appears in a `FieldError`. */
  toString(): string;
}

/**
 * Path steps are joined only when they are printed, so a rule may build paths it never reports. A
 * class, because rules build thousands: objects of one class share their functions.
 */
class PathStep implements FieldPath {
  constructor(
    private readonly parent: FieldPath | undefined,
    /** A list index, a string that is appended as it is, or names that are joined by dots. */
    private readonly step: number | string | readonly string[],
  ) {}

  child(...names: readonly string[]): FieldPath {
    return names.length === 0 ? this : new PathStep(this, names);
  }

  index(position: number): FieldPath {
    return new PathStep(this, position);
  }

  key(name: string): FieldPath {
    return new PathStep(this, `[${name}]`);
  }

  toString(): string {
    const parentPath = this.parent?.toString() ?? '';
    if (typeof this.step === 'number') return `${parentPath}[${this.step}]`;
    return typeof this.step === 'string'
      ? parentPath + this.step
      : `${parentPath}.${this.step.join('.')}`;
  }
}

/**
 * Starts a path at the top of an object.
 *
 * ```ts
 * `${fieldPath('spec', 'provider').child('workers').index(1).child('machine', 'type')}`;
 * // spec.provider.workers[1].machine.type
 * ```
 */
export const fieldPath = (first: string, ...rest: readonly string[]): FieldPath =>
  new PathStep(undefined, first).child(...rest);

/**
 * A violation found by a check. The runner adds the rule id and message to make it a
 * {@link FieldError}.
 */
export interface Finding {
  /** The kind of error, as the Kubernetes API classifies it. */
  readonly type: ErrorType;
  /** The field that is wrong. */
  readonly path: FieldPath;
  /** The value that was refused, if any. */
  readonly value?: unknown;
  /** Values for the `{name}` placeholders of the rule's message. */
  readonly params: Params;
}

/** A validation rule. Its check is pure and must not throw, whatever the objects contain. */
export interface Rule<Context> {
  readonly id: string;
  /** What must hold, in one sentence. */
  readonly sentence: string;
  /** When the rule reports an error, and of which type. */
  readonly condition: string;
  /** Cases that the rule does not apply to. */
  readonly exceptions?: string;
  /** The upstream function or document that the rule follows. */
  readonly source: string;
  /** First Gardener release with the rule, such as `'1.124'`. It does not limit when it runs. */
  readonly since?: string;
  /** If this rule fails, the remaining rules of its block are skipped. Default false. */
  readonly decisive?: boolean;
  /** Run this rule only with `strict: true`. Default false. */
  readonly strict?: boolean;
  /**
   * Its messages, keyed by `ID` or `ID/problem`. `{name}` is replaced by that parameter of a
   * finding. Default: its sentence, filled in likewise.
   */
  readonly messages?: Readonly<Record<string, string>>;
  readonly check: (context: Context) => readonly Finding[];
}

/** Creates the function that reports findings of one error type. */
const createReporter =
  (type: ErrorType) =>
  (path: FieldPath, value?: unknown, params: Params = {}): Finding =>
    value === undefined ? { type, path, params } : { type, path, value, params };

/** Reports an invalid value. */
export const invalid = createReporter('Invalid');
/**
 * Reports a well-formed value that is not allowed in this state or combination. Return it from the
 * `check` of a custom rule; `invalid`, `required`, `duplicate` and `notSupported` report the other
 * error types.
 *
 * @example
 * const rule: ShootRule = {
 *   id: 'OURS-01',
 *   sentence: 'pool {pool} must be updated in place',
 *   check: ({ pairs }) =>
 *     pairs
 *       .filter(({ pool }) => !pool.isInPlace)
 *       .map(({ pool }) => forbidden(pool.path, undefined, { pool: pool.name })),
 * };
 */
export const forbidden = createReporter('Forbidden');
/** Reports a missing value. */
export const required = createReporter('Required');
/** Reports a value that is not among the supported ones. */
export const notSupported = createReporter('NotSupported');
/** Reports a repeated value. */
export const duplicate = createReporter('Duplicate');

type MessageTemplates = Readonly<Record<string, string>>;

const maximumParamLength = 120;
const maximumListEntries = 40;
const maximumCachedTemplates = 1_000;

const shorten = (text: string): string =>
  text.length > maximumParamLength ? `${text.slice(0, maximumParamLength)}…` : text;

const formatScalar = (value: unknown): string => {
  if (typeof value === 'string') return shorten(value);
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : 'that';
};

/** Formats a value for a message. An object has no short form, and becomes the word "that". */
const formatParam = (value: unknown): string =>
  Array.isArray(value)
    ? shorten(value.slice(0, maximumListEntries).map(formatScalar).join(', '))
    : formatScalar(value);

/**
 * Caches split templates: literal text at the even indexes, parameter names at the odd ones. A form
 * that checks every version on offer fills in the same few templates thousands of times.
 */
const templateCache = new Map<string, readonly string[]>();

/** @param absent what replaces a placeholder without a parameter. Default: it stays. */
function fillTemplate(template: string, params: Params, absent?: string): string {
  if (templateCache.size >= maximumCachedTemplates) templateCache.clear();
  let parts = templateCache.get(template);
  if (!parts) {
    parts = template.split(/\{([A-Za-z]\w*)\}/);
    templateCache.set(template, parts);
  }
  return parts.reduce((text, part, index) => {
    if (index % 2 === 0) return text + part;
    if (Object.hasOwn(params, part)) return text + formatParam(params[part]);
    return text + (absent ?? `{${part}}`);
  });
}

/** Formats the message of a violation. A rule without messages uses its sentence. */
export function formatMessage(
  rule: string,
  params: Params,
  sentence: string,
  messages: MessageTemplates = {},
): string {
  const key = typeof params['problem'] === 'string' ? `${rule}/${params['problem']}` : rule;
  const template = Object.hasOwn(messages, key) ? messages[key] : undefined;
  return template === undefined
    ? fillTemplate(sentence, params)
    : fillTemplate(template, params, 'none');
}

/** A rule for which the fields that only document it are optional. */
export type Runnable<Context> = Omit<Rule<Context>, 'condition' | 'source'> &
  Partial<Pick<Rule<Context>, 'condition' | 'source'>>;

/** Rules that run in order until a decisive one fails. */
export type Block<Context> = readonly Rule<Context>[];

function toFieldError<Context>(
  { id: rule, sentence, messages }: Runnable<Context>,
  { type, path, value, params }: Finding,
): FieldError {
  const field = path.toString();
  const detail = formatMessage(rule, params, sentence, messages);
  return value === undefined
    ? { rule, type, field, detail, params }
    : { rule, type, field, value, detail, params };
}

/**
 * Runs built-in or custom rules against a context and returns their errors.
 *
 * ```ts
 * runRules([noMinorVersionSkip], shootUpdate(old, shoot, {}));
 * ```
 * @param strict also run the rules that are stricter than upstream. Default true.
 */
export function runRules<Context>(
  rules: readonly Runnable<Context>[],
  context: Context,
  strict = true,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const rule of rules) {
    if (rule.strict && !strict) continue;
    const findings = rule.check(context);
    // A custom check may return anything, so its result is checked before it is used.
    if (findings?.length === 0) continue;
    if (!Array.isArray(findings as unknown)) {
      throw new TypeError(`the check of rule ${rule.id} must return a list of findings`);
    }
    for (const ruleFinding of findings) errors.push(toFieldError(rule, ruleFinding));
    if (rule.decisive) break;
  }
  return errors;
}

/** Runs several blocks. A decisive violation ends only its own block. */
export function runBlocks<Context>(
  blocks: readonly Block<Context>[],
  context: Context,
  strict: boolean,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  for (const rules of blocks) {
    for (const error of runRules(rules, context, strict)) errors.push(error);
  }
  return errors;
}
