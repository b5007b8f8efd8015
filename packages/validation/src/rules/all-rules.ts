import { imageFits, kubernetesVersionFits, machineSizeKnown } from '../defaulting/completion-errors.js';
import { ofRules } from '../messages.js';
import { structureMessages } from '../structure/check-structure.js';
import { pathRules } from '../path/path-rule-descriptions.js';
import type { Rule } from '../rule.js';
import { admissionRules } from './admission-rules.js';
import { cloudProfileRules, namespacedCloudProfileRules } from './profile-rules.js';
import { machineDeploymentRules } from './machine-deployment-rules.js';
import { operatingSystemConfigRules, workerRules } from './extension-rules.js';
import { shootCreateRules, shootUpdateRules } from './shoot-rules.js';
import { knownFeatures } from './shoot/kubernetes-minors.js';

/** A rule without its check: for tables, help texts and translations. */
export type RuleDescription = Omit<Rule<never>, 'check' | 'decisive' | 'messages'>;

const outsideOfRules: readonly RuleDescription[] = [
  {
    id: 'STRUCTURE-01',
    sentence: 'An object has the fields and types of its kind.',
    condition: 'Required, Invalid or NotSupported for what the JSON Schema of the kind refuses; unknown fields when asked.',
    source: 'JSON Schemas of @gardener-inplace/api; asked by checkStructure',
  },
];

const allRules = (): readonly Omit<Rule<never>, 'check'>[] =>
  [
    ...shootCreateRules,
    ...shootUpdateRules,
    [imageFits, kubernetesVersionFits, machineSizeKnown],
    [knownFeatures],
    ...admissionRules,
    ...cloudProfileRules,
    ...namespacedCloudProfileRules,
    ...workerRules,
    ...operatingSystemConfigRules,
    ...machineDeploymentRules,
  ].flat();

const describeAll = (): readonly RuleDescription[] => {
  const byId = new Map<string, RuleDescription>(
    [...allRules(), ...outsideOfRules, ...(pathRules as readonly RuleDescription[])].map(
      ({ id, sentence, condition, exceptions, source, since, strict }) => [
        id,
        {
          id,
          sentence,
          condition,
          source,
          ...(exceptions === undefined ? {} : { exceptions }),
          ...(since === undefined ? {} : { since }),
          ...(strict === undefined ? {} : { strict }),
        },
      ],
    ),
  );
  return [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
};

/** Every id that an error or a path may name, described once, in the order of ids. */
export const ruleDescriptions: readonly RuleDescription[] = /* @__PURE__ */ describeAll();

/**
 * Every message of this package, keyed by `ID`, or by `ID/problem` where a rule has several. `{name}` is a parameter.
 * To reword or translate an error, look up its `rule` and `params.problem` in a table like this one.
 */
export const messages: Readonly<Record<string, string>> = /* @__PURE__ */ (() =>
  Object.fromEntries(
    [ofRules, structureMessages, ...allRules().map((rule) => rule.messages ?? {})].flatMap((each) => Object.entries(each)),
  ))();
