// Collects the descriptions and messages of all rules, for documentation and translations.
import { kubernetesVersionFits } from '../defaulting/kubernetes-versions.js';
import { imageFits } from '../defaulting/machine-images.js';
import { machineSizeKnown } from '../defaulting/reserved-resources.js';
import { pathRules } from '../planning/path-rules.js';
import type { Rule } from '../rule.js';
import { cloudProfileRules, namespacedCloudProfileRules } from './cloud-profile.js';
import { operatingSystemConfigRules, workerRules } from './extensions.js';
import { nodeVersionRules } from './in-place-pool/node-versions.js';
import { inPlacePoolRules } from './in-place-pool/pool.js';
import { machineDeploymentRules } from './machine-deployment.js';
import {
  childProfileRules,
  shootInUseRules,
  usersReadable,
  versionsKnown,
} from './profile-in-use.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from './shoot-rules.js';
import { knownFeatures } from './shoot/kubernetes-minors.js';
import { namedParent, namedProfile } from './shoot/named-profile.js';
import { providerRules } from './shoot/providers.js';
import { placeGiven } from './shoot/whole-shoot.js';
import { knownStructure } from './structure.js';

/** A rule without its check: for tables, help strings and translations. */
export type RuleDescription = Omit<Rule<never>, 'check' | 'decisive' | 'messages'>;

const listRules = (): readonly Omit<Rule<never>, 'check'>[] =>
  [
    ...shootCreateRules,
    ...shootUpdateRules,
    [imageFits, kubernetesVersionFits, machineSizeKnown],
    [knownFeatures, knownStructure],
    [placeGiven, namedProfile, namedParent],
    providerRules,
    ...admissionRules,
    ...cloudProfileRules,
    ...namespacedCloudProfileRules,
    shootInUseRules,
    childProfileRules,
    [usersReadable, versionsKnown],
    ...workerRules,
    ...operatingSystemConfigRules,
    ...machineDeploymentRules,
    inPlacePoolRules,
    nodeVersionRules,
  ].flat();

const describeRules = (): readonly RuleDescription[] => {
  const rules: readonly RuleDescription[] = [...listRules(), ...pathRules];

  // A rule can be in several lists, and is described once.
  const byId = new Map<string, RuleDescription>(
    rules.map(({ id, sentence, condition, exceptions, source, since, strict }) => [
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
    ]),
  );
  return [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
};

/** Describes every rule id that an error or update path can contain, sorted by id. */
export const ruleDescriptions: readonly RuleDescription[] = describeRules();

/**
 * Every message of this package, keyed by `ID`, or by `ID/problem` where a rule has several.
 * `{name}` is a parameter. To reword or translate an error, look up its `rule` and `params.problem`
 * in a table like this one.
 *
 * The `PATH` rules are not included. They have no templates, because their checks write the text.
 */
export const messages: Readonly<Record<string, string>> = Object.fromEntries(
  listRules().flatMap((rule) => Object.entries(rule.messages ?? {})),
);
