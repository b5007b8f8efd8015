import type { Vocabulary } from '@gardener-inplace/api';
import type { JudgeShootOptions } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import type { FlagName } from '../command-line/flags.js';
import { nowOf } from '../run-options.js';
import { Problem } from '../problem/problem.js';

/** How the rules are to be applied, from the flags. */
export function ruleOptions(call: Call): JudgeShootOptions {
  return {
    featureGates: { InPlaceNodeUpdates: inPlaceGate(call) },
    vocabulary: parseVocabulary(call),
    now: nowOf(call),
    strict: call.flags.strict ?? false,
  };
}

/** Gardener leaves the gate off by default, but a user of this program is assumed to have it on. */
function inPlaceGate(call: Call): boolean {
  const text = call.flags['feature-gates'] ?? 'InPlaceNodeUpdates=true';
  const [, value] = /^InPlaceNodeUpdates=(true|false)$/.exec(text) ?? [];
  if (value === undefined) {
    throw invalidFlagValue(
      call,
      'feature-gates',
      text,
      'InPlaceNodeUpdates=true or InPlaceNodeUpdates=false',
    );
  }
  return value === 'true';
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
