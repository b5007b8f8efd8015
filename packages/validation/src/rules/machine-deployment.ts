// Rules for a MachineDeployment. They follow the validation of machine-controller-manager, which
// also reports some malformed values as Required rather than Invalid.
import {
  createReader,
  memberAt,
  membersOf,
  resolveSettings,
  type InputProblems,
  type Members,
  type Settings,
  type ValidationOptions,
} from '../model/input.js';
import {
  fieldPath,
  invalid,
  required,
  type Block,
  type FieldPath,
  type Finding,
  type Rule,
} from '../rule.js';
import { readable } from './structure.js';

/** A MachineDeployment as the rules see it. */
export interface MachineDeploymentState extends InputProblems {
  readonly settings: Settings;
  readonly replicas: unknown;
  /** The value of `spec.strategy.type`, or an empty string if that is absent. */
  readonly strategy: string;
  readonly isInPlace: boolean;
  /**
   * Whether the strategy's own section, `rollingUpdate` or `inPlaceUpdate`, is absent. That section
   * holds the two bounds, `maxSurge` and `maxUnavailable`.
   */
  readonly lacksSection?: boolean;
  readonly maxSurge: unknown;
  readonly maxUnavailable: unknown;
  readonly orchestrationType: unknown;
  readonly matchLabels: Members;
  readonly templateLabels: Members;
  readonly classKind: string;
  readonly className: string;
}

const specPath = fieldPath('spec');
const strategyPath: FieldPath = specPath.child('strategy', 'type');
const inPlacePath: FieldPath = specPath.child('strategy', 'inPlaceUpdate');

/** Builds what the rules look at, from an unchecked MachineDeployment. */
export function readMachineDeploymentState(
  machineDeployment: unknown,
  options: ValidationOptions,
): MachineDeploymentState {
  const read = createReader();
  const spec = read.object(memberAt(membersOf(machineDeployment), 'spec'), specPath);
  const strategy = read.text(spec, specPath, 'strategy', 'type') ?? '';
  const section = read.members(
    spec,
    specPath,
    'strategy',
    strategy === 'RollingUpdate' ? 'rollingUpdate' : 'inPlaceUpdate',
  );
  const readClassField = (...names: readonly string[]): string =>
    read.text(spec, specPath, 'template', 'spec', 'class', ...names) ?? '';
  return {
    settings: resolveSettings(options),
    replicas: memberAt(spec, 'replicas'),
    strategy,
    isInPlace: strategy === 'InPlaceUpdate',
    lacksSection: section === undefined,
    maxSurge: memberAt(section, 'maxSurge'),
    maxUnavailable: memberAt(section, 'maxUnavailable'),
    orchestrationType: memberAt(section, 'orchestrationType'),
    matchLabels: membersOf(read.members(spec, specPath, 'selector', 'matchLabels')),
    templateLabels: membersOf(read.members(spec, specPath, 'template', 'metadata', 'labels')),
    classKind: readClassField('kind'),
    className: readClassField('name'),
    defects: read.defects(),
    contradictions: [],
  };
}

/** machine-controller-manager does not reconcile a deployment with an invalid replica count. */
const replicas: Rule<MachineDeploymentState> = {
  id: 'V-MD-06',
  sentence: 'The replicas of a MachineDeployment are a non-negative integer.',
  condition: 'Required at spec.replicas when it is negative or not an integer.',
  source: 'machine-controller-manager ValidateMachineDeployment',
  messages: { 'V-MD-06': 'must be a non-negative integer' },
  check({ replicas: count }) {
    if (count === undefined) return [];
    const isValid = typeof count === 'number' && Number.isSafeInteger(count) && count >= 0;
    return isValid ? [] : [required(fieldPath('spec', 'replicas'), count, { replicas: count })];
  },
};

/** machine-controller-manager does not reconcile a deployment with an unknown strategy. */
const knownStrategy: Rule<MachineDeploymentState> = {
  id: 'V-MD-01',
  sentence: 'A MachineDeployment names the strategy Recreate, RollingUpdate or InPlaceUpdate.',
  condition: 'Invalid at spec.strategy.type for anything else, empty included.',
  source: 'machine-controller-manager ValidateMachineDeployment',
  messages: {
    'V-MD-01': '"{strategy}" is not a strategy: use Recreate, RollingUpdate or InPlaceUpdate',
  },
  check: ({ strategy }) =>
    ['Recreate', 'RollingUpdate', 'InPlaceUpdate'].includes(strategy)
      ? []
      : [invalid(strategyPath, strategy, { strategy })],
};

/** Resolves a bound to a number of machines. Returns NaN unless it is a number or a percentage. */
function countMachines(bound: unknown, total: unknown): number {
  if (typeof bound === 'number') return bound;
  const isPercentage = typeof bound === 'string' && /^[+-]?\d{1,1000}%$/.test(bound);
  if (!isPercentage) return Number.NaN;

  const totalMachines = typeof total === 'number' ? total : 0;
  return Math.ceil((Number.parseFloat(bound) * totalMachines) / 100);
}

const isInt32 = (value: number): boolean =>
  Number.isInteger(value) && value >= -(2 ** 31) && value < 2 ** 31;

function checkBound(
  section: FieldPath,
  name: string,
  value: unknown,
  total: unknown,
): readonly Finding[] {
  if (isInt32(countMachines(value, total))) return [];
  const problem = value === undefined ? 'missing' : 'form';
  return [required(section.child(name), value, { problem, bound: name })];
}

/** The bounds have no default. They are required even for manual updates, which ignore them. */
const inPlaceBounds: Rule<MachineDeploymentState> = {
  id: 'V-MD-02',
  sentence:
    'A MachineDeployment of type InPlaceUpdate or RollingUpdate gives maxSurge and maxUnavailable.',
  condition:
    'Required for a missing section, and for each bound that is missing or does not resolve to a 32-bit integer.',
  exceptions:
    'Both bounds may be zero or above 100%. Upstream also accepts negative bounds; STRICT-06 does not.',
  source: 'machine-controller-manager ValidateMachineDeployment',
  since: 'machine-controller-manager 0.58',
  messages: {
    'V-MD-02/missing':
      'must be set to an integer or a percentage, even when nodes are selected by hand',
    'V-MD-02/form': 'must be an integer or a percentage such as 25%, and stay below 2^31 machines',
    'V-MD-02/section': 'must be set for the strategy {strategy}, with maxSurge and maxUnavailable',
  },
  check: ({ strategy, isInPlace, lacksSection, maxSurge, maxUnavailable, replicas: total }) => {
    if (!isInPlace && strategy !== 'RollingUpdate') return [];
    const path = isInPlace ? inPlacePath : fieldPath('spec', 'strategy', 'rollingUpdate');
    if (lacksSection) return [required(path, undefined, { problem: 'section', strategy })];
    return [
      ...checkBound(path, 'maxUnavailable', maxUnavailable, total),
      ...checkBound(path, 'maxSurge', maxSurge, total),
    ];
  },
};

/** There is no default: neither value is a safe guess. */
const orchestrationType: Rule<MachineDeploymentState> = {
  id: 'V-MD-03',
  sentence: 'A MachineDeployment of type InPlaceUpdate says who selects nodes.',
  condition:
    'Invalid unless orchestrationType is exactly Auto or Manual; in the GEP-0031 vocabulary auto and manual will do as well.',
  source: 'machine-controller-manager ValidateMachineDeployment',
  since: 'machine-controller-manager 0.58',
  messages: {
    'V-MD-03': 'must be Auto or Manual',
    'V-MD-03/vocabulary':
      'must be Auto or Manual: {value} is the spelling of GEP-0031, which counts only if the option vocabulary is gep',
  },
  check({ isInPlace, lacksSection, orchestrationType: type, settings }) {
    if (!isInPlace || lacksSection) return [];
    if (type === 'Auto' || type === 'Manual') return [];
    const isGepSpelling = type === 'auto' || type === 'manual';
    if (isGepSpelling && settings.vocabulary === 'gep') return [];

    const value = type ?? '';
    const params = isGepSpelling ? { value, problem: 'vocabulary' } : { value };
    return [invalid(inPlacePath.child('orchestrationType'), value, params)];
  },
};

/** Machines that the deployment does not select would be created forever. */
const selectorMatchesTemplate: Rule<MachineDeploymentState> = {
  id: 'V-MD-04',
  sentence: 'The selector of a MachineDeployment selects the machines of its template.',
  condition:
    'Required at spec.selector.matchLabels when a label of it is missing in the template or has another value.',
  source: 'machine-controller-manager ValidateMachineDeployment',
  messages: {
    'V-MD-04':
      'label {label} is missing or different in spec.template.metadata.labels: make both agree',
  },
  check: ({ matchLabels, templateLabels }) => {
    const label = Object.keys(matchLabels).find(
      (name) => (matchLabels[name] ?? '') !== (memberAt(templateLabels, name) ?? ''),
    );
    return label === undefined
      ? []
      : [required(fieldPath('spec', 'selector', 'matchLabels'), undefined, { label })];
  },
};

/** Machines are created from the class, and a new class name starts an update. */
const machineClass: Rule<MachineDeploymentState> = {
  id: 'V-MD-05',
  sentence: 'A MachineDeployment names the kind and name of its machine class.',
  condition: 'Required for each of class.kind and class.name that is empty.',
  source: 'machine-controller-manager ValidateMachineDeployment',
  messages: { 'V-MD-05': 'must be set' },
  check: ({ classKind, className }) => {
    const path = fieldPath('spec', 'template', 'spec', 'class');
    const findings: Finding[] = [];
    if (classKind === '') findings.push(required(path.child('kind')));
    if (className === '') findings.push(required(path.child('name')));
    return findings;
  },
};

/**
 * machine-controller-manager accepts a negative bound, and then selects no node. Two zeros and more
 * than 100% are valid: Gardener writes both when it distributes a pool's bounds over its zones.
 */
const boundsMakeSense: Rule<MachineDeploymentState> = {
  id: 'STRICT-06',
  sentence: 'The bounds of an in-place MachineDeployment are not negative.',
  condition: 'Invalid for each of maxUnavailable and maxSurge that is negative.',
  source: 'this project; closes a gap of the machine-controller-manager validation',
  strict: true,
  messages: { 'STRICT-06/negative': 'must not be negative' },
  check({ isInPlace, maxSurge, maxUnavailable }) {
    if (!isInPlace) return [];
    // A total of 100 keeps the sign of a percentage, even in a deployment without replicas.
    return Object.entries({ maxUnavailable, maxSurge })
      .filter(([, value]) => countMachines(value, 100) < 0)
      .map(([bound, value]) =>
        invalid(inPlacePath.child(bound), value, { problem: 'negative', bound }),
      );
  },
};

export const machineDeploymentRules: readonly Block<MachineDeploymentState>[] = [
  [readable],
  [
    replicas,
    knownStrategy,
    inPlaceBounds,
    orchestrationType,
    selectorMatchesTemplate,
    machineClass,
    boundsMakeSense,
  ],
];
