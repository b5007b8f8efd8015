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
class Step implements FieldPath {
  constructor(
    private readonly parent: FieldPath | undefined,
    private readonly step: number | string | readonly string[],
  ) {}

  child(...names: readonly string[]): FieldPath {
    return names.length === 0 ? this : new Step(this, names);
  }

  index(position: number): FieldPath {
    return new Step(this, position);
  }

  key(name: string): FieldPath {
    return new Step(this, `[${name}]`);
  }

  toString(): string {
    const above = this.parent?.toString() ?? '';
    if (typeof this.step === 'number') return `${above}[${this.step}]`;
    return typeof this.step === 'string' ? above + this.step : `${above}.${this.step.join('.')}`;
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
  new Step(undefined, first).child(...rest);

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
  /** First Gardener release with the rule. */
  readonly since?: string;
  /** If this rule fails, the remaining rules of its block are skipped. Default false. */
  readonly decisive?: boolean;
  /** Run this rule only with `strict: true`. Default false. */
  readonly strict?: boolean;
  /**
   * Its messages, keyed by `ID` or `ID/problem`. `{name}` is replaced by that parameter of a
   * finding. Default: its sentence.
   */
  readonly messages?: Readonly<Record<string, string>>;
  readonly check: (context: Context) => readonly Finding[];
}

const finding =
  (type: ErrorType) =>
  (path: FieldPath, value?: unknown, params: Params = {}): Finding =>
    value === undefined ? { type, path, params } : { type, path, value, params };

/** Reports an invalid value. */
export const invalid = finding('Invalid');
/**
 * Reports a well-formed value that is not allowed in this state or combination. Return it from the
 * `check` of a custom rule; `invalid`, `required`, `duplicate` and `notSupported` report the other
 * error types.
 */
export const forbidden = finding('Forbidden');
/** Reports a missing value. */
export const required = finding('Required');
/** Reports a value that is not among the supported ones. */
export const notSupported = finding('NotSupported');
/** Reports a repeated value. */
export const duplicate = finding('Duplicate');

type Words = Readonly<Record<string, string>>;

const maximumParamLength = 120;

const shorten = (text: string): string =>
  text.length > maximumParamLength ? `${text.slice(0, maximumParamLength)}…` : text;

const showOne = (value: unknown): string => {
  if (typeof value === 'string') return shorten(value);
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : 'that';
};

/** Strings, numbers and lists of them are shown; other values have no short form. */
const show = (value: unknown): string =>
  Array.isArray(value) ? shorten(value.slice(0, 40).map(showOne).join(', ')) : showOne(value);

/**
 * Messages split into text and, at the odd places, the names of parameters. A form fills the same
 * few in thousands of times.
 */
const templates = new Map<string, readonly string[]>();

function fill(template: string, params: Params): string {
  if (templates.size >= 1_000) templates.clear();
  let parts = templates.get(template);
  if (!parts) {
    parts = template.split(/\{([A-Za-z]+)\}/);
    templates.set(template, parts);
  }
  return parts.reduce((text, part, index) => {
    if (index % 2 === 0) return text + part;
    return text + (Object.hasOwn(params, part) ? show(params[part]) : 'none');
  });
}

/** Formats the message of a violation. A rule without messages uses its sentence. */
export function describe(
  rule: string,
  params: Params,
  sentence: string,
  words: Words = {},
): string {
  const key = typeof params['problem'] === 'string' ? `${rule}/${params['problem']}` : rule;
  const template = Object.hasOwn(words, key) ? words[key] : undefined;
  return template === undefined ? sentence : fill(template, params);
}

/** What running a rule takes. */
export type Runnable<Context> = Omit<Rule<Context>, 'condition' | 'source'> &
  Partial<Pick<Rule<Context>, 'condition' | 'source'>>;

/** Rules that run in order until a decisive one fails. */
export type Block<Context> = readonly Rule<Context>[];

function toFieldError<Context>(
  { id: rule, sentence, messages }: Runnable<Context>,
  { type, path, value, params }: Finding,
): FieldError {
  const field = path.toString();
  const detail = describe(rule, params, sentence, messages);
  return value === undefined
    ? { rule, type, field, detail, params }
    : { rule, type, field, value, detail, params };
}

/**
 * Runs built-in or custom rules against a context and returns their errors.
 *
 * To run only some of the built-in rules, import them from `@gardener-inplace/validation/rules`.
 *
 * ```ts
 * runRules([noMinorVersionSkip], shootUpdate(old, shoot, {}));
 * ```
 * @param strict also run the rules that are stricter than upstream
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
