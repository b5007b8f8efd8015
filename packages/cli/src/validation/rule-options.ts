// Reads the flags that say how Gardener's validation rules are applied.
import type { Vocabulary } from '@gardener-inplace/api';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FlagName } from '../command-line/flags.js';
import { Problem } from '../problem/problem.js';
import { nowOf } from '../run-options.js';

/**
 * Builds the options of the validators.
 *
 * @throws Problem `USAGE` for an invalid `--feature-gates` or `--vocabulary`.
 */
export function ruleOptions(call: Call): JudgeShootOptions {
  return {
    featureGates: { InPlaceNodeUpdates: parseInPlaceGate(call) },
    vocabulary: parseVocabulary(call),
    now: nowOf(call),
    strict: call.flags.strict ?? false,
    allowMissingProfile: call.flags['allow-missing-profile'] ?? false,
  };
}

function parseInPlaceGate(call: Call): boolean {
  // Gardener leaves the gate off by default, but a user of this plugin is assumed to have it on.
  const { 'feature-gates': gates = 'InPlaceNodeUpdates=true' } = call.flags;
  if (gates === 'InPlaceNodeUpdates=true') return true;
  if (gates === 'InPlaceNodeUpdates=false') return false;

  const help = 'InPlaceNodeUpdates=true or InPlaceNodeUpdates=false';
  throw invalidFlagValue(call, 'feature-gates', gates, help);
}

function parseVocabulary(call: Call): Vocabulary {
  const { vocabulary = 'shipped' } = call.flags;
  if (vocabulary === 'gep' || vocabulary === 'shipped') return vocabulary;
  throw invalidFlagValue(call, 'vocabulary', vocabulary, 'gep or shipped');
}

const invalidFlagValue = ({ command }: Call, flag: FlagName, text: string, help: string): Problem =>
  new Problem('USAGE', {
    where: `kubectl inplace ${command} --${flag}`,
    detail: `${JSON.stringify(text)} is not a valid value`,
    help,
  });
