import {
  nearMisses,
  requireOptions,
  requireTime,
  toPlain,
  type CloudProfile,
  type Input,
  type Shoot,
} from '@gardener-inplace/api';
import { type ShootRule, untyped } from './custom-rule.js';
import { completeShoot, completeStoredShoot } from './defaulting/complete-shoot.js';
import { buildAdmission, isTouched } from './model/admission.js';
import {
  isMembers,
  resolveSettings,
  textOf,
  type Settings,
  type ValidationOptions,
} from './model/input.js';
import { buildShootState, buildShootUpdate, type ShootUpdate } from './model/shoot-update.js';
import { readShoot, type ShootView } from './model/shoot.js';
import { runBlocks, runRules, type FieldError, type Rule, type Runnable } from './rule.js';
import { kindErrors, otherProfile, readProfile, readRequest } from './rules/kinds.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from './rules/shoot-rules.js';
import { knownFeatures } from './rules/shoot/kubernetes-minors.js';
import { providerRules } from './rules/shoot/providers.js';
import { checkShootStructure } from './rules/structure.js';

/**
 * A Shoot to create or, with `old`, to update. The objects may come straight from a parser or a
 * client.
 */
export interface ShootRequest {
  /** The Shoot to store, as a manifest or as a server would receive it. */
  readonly shoot: unknown;
  /** The stored Shoot, or the manifest it was made from. */
  readonly old?: unknown;
  /**
   * The profile that the Shoot names: a CloudProfile, or a NamespacedCloudProfile as the server
   * stores it. Without it, versions, images and machine types are not looked up.
   */
  readonly cloudProfile?: unknown;
}

/**
 * The defaults suit manifests. A webhook sets `{ causes: 'first', unknownFields: 'ignore',
 * defaults: false }`.
 */
export interface JudgeShootOptions<
  Custom extends ShootRule = Rule<ShootUpdate>,
> extends ValidationOptions {
  /** Decides which versions have expired: a `Date` or an RFC 3339 time. Required. */
  readonly now: string | Date;
  /**
   * `first` stops after the first step that finds errors, as an API server does. Default: `all`.
   */
  readonly causes?: 'all' | 'first';
  /**
   * `ignore` is for objects that a server has accepted: the fields and values of other Gardener
   * releases pass. Default: `error`.
   */
  readonly unknownFields?: 'error' | 'ignore';
  /**
   * Whether to fill in what the server would: versions, images, reserved resources, the stored
   * status. Default: true.
   */
  readonly defaults?: boolean;
  /**
   * Your own rules, which run after the built-in ones. For a new Shoot, `old.spec` and every
   * `before` are undefined. Default: none.
   */
  readonly rules?: readonly Custom[];
}

/** The verdict on a Shoot. */
export interface ShootJudgement {
  /** Whether there are no errors. */
  readonly allowed: boolean;
  /** Why the Shoot is refused. */
  readonly errors: readonly FieldError[];
  /** The first step that found an error. */
  readonly refusedBy: 'structure' | 'defaults' | 'rules' | 'cloudProfile' | undefined;
  /** The Shoot that was judged, with its defaults. */
  readonly shoot: Shoot;
  /** The stored Shoot that it was compared with. */
  readonly old: Shoot | undefined;
  /**
   * Fields that the server fills in from the CloudProfile. They were not checked, because no
   * profile was given.
   */
  readonly unresolved: readonly string[];
  /**
   * What may make the verdict wrong: a missing profile, an object of another name, an unknown key,
   * a mistyped option. Otherwise absent.
   */
  readonly warnings?: readonly string[];
}

interface Objects {
  readonly shoot: Shoot;
  readonly old: Shoot | undefined;
  readonly cloudProfile: CloudProfile | undefined;
}

/**
 * Decides whether a Shoot may be created or updated, in the API server's steps: structure,
 * defaults, rules, CloudProfile. `reviewShoot` in `@gardener-inplace/worker-pool` adds the effect
 * on each pool. For a verdict alone, this is the function to use.
 *
 * ```ts
 * const { allowed, errors } = judgeShoot({ old, shoot, cloudProfile }, { now: new Date() });
 * ```
 * @throws TypeError if `shoot` or `now` is missing, `now` is not a time, or the name of an option
 *   or a member of the request is misspelt. Other unknown keys get a warning. Malformed objects
 *   never throw: a promise, text, a list or another kind is an error of the structure.
 */
export function judgeShoot(
  request: ShootRequest,
  options: JudgeShootOptions<ShootRule>,
): ShootJudgement {
  if (request?.shoot === undefined) {
    throw new TypeError('"shoot" is required: pass { shoot, old, cloudProfile }');
  }
  refuseMisspelt(request);
  const settings = checkOptions(options);
  if ('rules' in request && !('rules' in options)) {
    throw new TypeError('"rules" is an option: pass it in the second argument');
  }
  const { causes = 'all', unknownFields = 'error' } = options;
  const profile = readProfile(request.cloudProfile);
  const given = {
    shoot: toPlain(request.shoot),
    old: toPlain(request.old) ?? undefined,
    cloudProfile: profile.cloudProfile,
  } as Objects;
  const {
    shoot,
    old,
    unresolved,
    view,
    steps: laterSteps,
  } = prepareSteps(given, options, settings);
  const structure = () => [
    ...checkShootStructure(given.shoot, { unknownFields }).filter((error) => !isNewInStatus(error)),
    ...kindErrors('Shoot', { old: request.old }),
    ...profile.errors,
  ];
  const steps = [['structure', structure], ...laterSteps] as const;

  let errors: readonly FieldError[] = [];
  let refusedBy: ShootJudgement['refusedBy'];
  for (const [step, check] of steps) {
    errors = errors.concat(check());
    if (errors.length === 0) continue;
    refusedBy ??= step;
    // Rules read a misspelt or mistyped field as absent, so their errors would mislead.
    if (causes === 'first' || step === 'structure') break;
  }
  const warnings = [
    ...unknownKeys(request, ['shoot', 'old', 'cloudProfile'], 'key'),
    ...unknownKeys(options, optionNames, 'option'),
    ...optionWarnings(options),
    ...oldWarnings(given),
    ...(profile.errors.length === 0 ? profileWarnings(view, given.cloudProfile) : []),
  ];
  return {
    allowed: errors.length === 0,
    errors,
    refusedBy,
    shoot,
    old,
    unresolved,
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Fills in the defaults, and returns the steps that follow the check of the structure. */
function prepareSteps(given: Objects, options: JudgeShootOptions<ShootRule>, settings: Settings) {
  const { unknownFields = 'error', defaults = true } = options;
  const custom = untyped(options.rules ?? []);
  const {
    shoot,
    old,
    unresolved,
    errors: unfilled,
  } = defaults
    ? defaultShoots(given, options)
    : { shoot: given.shoot, old: given.old, unresolved: [], errors: [] };
  const checks = createChecks({ shoot, old, cloudProfile: given.cloudProfile }, settings);
  // A field that could not be filled in would fail every rule about it, for the same cause.
  const open = [
    ...unresolved,
    ...unfilled.map(({ rule, field }) => (rule === 'M-01' ? `${field}.machine.image` : field)),
  ];
  const isKnown = ({ field }: FieldError): boolean =>
    !open.some((path) => field === path || field.startsWith(`${path}.`));
  const stored = () =>
    old === undefined ? [] : createChecks({ ...given, shoot: old, old }, settings).rules();
  const rules = () =>
    unknownFields === 'error'
      ? [...checks.rules(), ...checks.unknownNames()]
      : forAnyRelease(checks.rules(), stored);
  const steps = [
    ['defaults', () => unfilled],
    ['rules', () => [...rules().filter(isKnown), ...checks.added(custom)]],
    ['cloudProfile', () => checks.cloudProfile().filter(isKnown)],
  ] as const;
  return { shoot, old, unresolved, view: checks.shoot, steps };
}

/**
 * The errors of `judgeShoot` with `{ unknownFields: 'ignore' }` for a new Shoot. It skips the check
 * of the structure, so that the bundle of a form needs no schemas.
 */
export function creationErrors(
  shoot: unknown,
  cloudProfile: unknown,
  options: JudgeShootOptions<ShootRule>,
): readonly FieldError[] {
  const given = { shoot, old: undefined, cloudProfile } as Objects;
  const { steps } = prepareSteps(
    given,
    { ...options, unknownFields: 'ignore', defaults: true },
    resolveSettings(options),
  );
  return steps.flatMap(([, check]) => check());
}

const optionNames: readonly (keyof JudgeShootOptions)[] = [
  'now',
  'featureGates',
  'vocabulary',
  'strict',
  'causes',
  'unknownFields',
  'defaults',
  'rules',
];

/** Such a key may have been meant to add a check. */
const unknownKeys = (object: object, known: readonly string[], noun: string): readonly string[] =>
  Object.entries(object)
    .filter(([key, value]) => value !== undefined && !known.includes(key))
    .map(([key]) => `the ${noun} "${key}" is unknown, and has no effect`);

function oldWarnings({ old, shoot }: Objects): readonly string[] {
  if (old === undefined) return [];
  if (!old.spec) return ['"old" has no spec, so it counts as a Shoot without workers'];
  const before = textOf(old.metadata?.name);
  const after = textOf(shoot?.metadata?.name);
  return before && after && before !== after
    ? [`"old" is another Shoot: ${before}, not ${after}`]
    : [];
}

function profileWarnings(
  shoot: ShootView,
  cloudProfile: CloudProfile | undefined,
): readonly string[] {
  if (cloudProfile === undefined) {
    return ['no CloudProfile was given: versions, images and machine types were not looked up'];
  }
  if (!cloudProfile.spec) {
    return ['the CloudProfile has no spec: versions and machine types were not looked up'];
  }
  const other = otherProfile(shoot, cloudProfile);
  return other === undefined ? [] : [other];
}

/** These values count as the default, which is hardly what was meant. */
function optionWarnings({
  featureGates,
  strict,
  vocabulary,
}: ValidationOptions): readonly string[] {
  const isOdd = (flag: unknown): boolean => Boolean(flag) && flag !== true;
  const ignored = [
    isOdd(strict) && 'the option "strict" is ignored: it must be true or false',
    Boolean(vocabulary) &&
      vocabulary !== 'gep' &&
      vocabulary !== 'shipped' &&
      'the option "vocabulary" is ignored: it must be shipped or gep',
    (isOdd(featureGates?.InPlaceNodeUpdates) ||
      (Boolean(featureGates) && !isMembers(featureGates))) &&
      'the option "featureGates" is ignored: write it like { InPlaceNodeUpdates: true }',
  ];
  return [
    ...nearMisses(featureGates, ['InPlaceNodeUpdates'], 'feature gate'),
    ...ignored.filter((warning) => warning !== false),
  ];
}

const isRule = (rule: Partial<Runnable<never>> | undefined): boolean =>
  typeof rule?.id === 'string' &&
  typeof rule.sentence === 'string' &&
  typeof rule.check === 'function';

/** Reads the options, and throws a TypeError for a caller's mistake in them. */
export function checkOptions(options: JudgeShootOptions<ShootRule>): Settings {
  const [misspelt] = nearMisses(options, optionNames, 'option');
  if (misspelt !== undefined) throw new TypeError(misspelt);
  const now = requireTime(options?.now, 'options.now');
  const rules = options.rules ?? [];
  if (!Array.isArray(rules as unknown) || !rules.every(isRule)) {
    throw new TypeError(
      'the option "rules" must be a list of rules: pass [{ id, sentence, check }]',
    );
  }
  return resolveSettings(options, now);
}

const misspelledKeyPatterns = {
  old: /(?:^|[^a-z])(?:old|prev(?!iew|ent)|before|stored|current)/i,
  cloudProfile: /prof/i,
};

const splitCamelCase = (key: string): string => key.replace(/(?<=[a-z])[A-Z]/g, ' $&');

/**
 * Both are optional, so a misspelt name would turn their rules off and allow a forbidden change.
 */
function refuseMisspelt(request: ShootRequest): void {
  for (const name of ['old', 'cloudProfile'] as const) {
    const given =
      name in request
        ? undefined
        : Object.keys(request).find((key) => misspelledKeyPatterns[name].test(splitCamelCase(key)));
    if (given !== undefined) throw new TypeError(`unknown key "${given}": did you mean "${name}"?`);
  }
}

/** Users don't write a status, so an unknown field there comes from a newer server. */
const isNewInStatus = ({ field, params }: FieldError): boolean =>
  field.startsWith('status.') && params['name'] !== undefined;

function defaultShoots(
  { shoot, old: manifest, cloudProfile }: Objects,
  options: ValidationOptions,
) {
  const old = manifest && completeStoredShoot(manifest, cloudProfile, options);
  return { old, ...completeShoot({ shoot, old, cloudProfile }, options) };
}

/** Every kind of rule over one reading of the objects. */
function createChecks({ old, shoot, cloudProfile }: Objects, settings: Settings) {
  const { strict, vocabulary } = settings;
  const compared = buildShootUpdate(
    readShoot(old ?? {}, vocabulary),
    readShoot(shoot, vocabulary),
    settings,
  );
  const update = old === undefined ? undefined : compared;
  const state = update ?? { ...buildShootState(compared.shoot, settings), old: undefined };
  return {
    shoot: compared.shoot,
    rules: () =>
      update
        ? runBlocks(shootUpdateRules, update, strict)
        : runBlocks(shootCreateRules, state, strict),
    /** Rules of others than Gardener's API server. They hold for any release of it. */
    added: (custom: readonly Runnable<ShootUpdate>[]) => [
      ...(update ? runRules(providerRules, update) : []),
      ...(custom.length > 0 ? runRules(custom, compared, strict) : []),
    ],
    unknownNames: () => runRules([knownFeatures], state),
    cloudProfile: () => {
      const errors =
        cloudProfile === undefined
          ? []
          : runBlocks(admissionRules, buildAdmission(state, cloudProfile), strict);
      // Comparing whole Shoots is slow, and only a refusal depends on it.
      return errors.length > 0 && (old === undefined || isTouched(old, shoot)) ? errors : [];
    },
  };
}

/**
 * The errors of the static rules or, if there are none, those of the CloudProfile.
 *
 * @deprecated Use {@link judgeShoot}, which also checks the structure and the provider's rules, and
 *   fills in defaults.
 */
export function shootVerdict(
  request: {
    readonly old?: Input<Shoot>;
    readonly shoot: Input<Shoot>;
    readonly cloudProfile: Input<CloudProfile>;
  },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('shootVerdict', request, [], ['shoot', 'cloudProfile']);
  const { cloudProfile = {}, errors: wrongKinds } = readRequest(request);
  if (wrongKinds.length > 0) return wrongKinds;
  const checks = createChecks(
    { old: request.old ?? undefined, shoot: request.shoot, cloudProfile } as Objects,
    resolveSettings(options),
  );
  const errors = checks.rules();
  return errors.length > 0 ? errors : checks.cloudProfile();
}

const errorKey = ({ rule, field, detail }: FieldError): string => `${rule} ${field} ${detail}`;

/**
 * The errors that hold for any Gardener release. The rules follow one release, but a newer server
 * knows more values, and an older one has stored settings that are refused today. Blocking those
 * would stop every write to such a Shoot, even the removal of a finalizer. An unknown update
 * strategy stays an error, since every rule about in-place updates depends on it.
 *
 * @param stored the errors that the stored Shoot has without any change
 */
export function forAnyRelease<Found extends FieldError>(
  errors: readonly Found[],
  stored: () => readonly FieldError[],
): readonly Found[] {
  if (errors.length === 0) return errors;
  const accepted = new Set(
    stored()
      .filter(({ field }) => field.startsWith('spec.'))
      .map(errorKey),
  );
  const isNew = (error: FieldError): boolean =>
    accepted.size === 0 || !accepted.has(errorKey(error));
  return errors.filter(
    (error) => isNew(error) && (error.type !== 'NotSupported' || error.rule === 'V-SHOOT-01'),
  );
}
