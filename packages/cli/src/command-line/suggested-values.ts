// Adds "did you mean" to a command's complaint about the value of a flag. Doing that here spares
// each command from making its own suggestions.
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';
import { allowedValues, type Command } from './command.js';
import type { FlagValues } from './flags.js';

/** Returns the error with a suggestion if it is about a mistyped flag value, or else unchanged. */
export function withSuggestedValue(error: unknown, command: Command, flags: FlagValues): unknown {
  if (!(error instanceof Problem)) return error;

  const { where, detail, help } = error.facts;
  const hasSuggestion = (detail + help).includes('did you mean');
  if (hasSuggestion) return error;

  for (const name of command.flags) {
    const typed = flags[name];
    if (typeof typed !== 'string') continue;

    const values = allowedValues(name, command);
    const isInvalid = values.length > 0 && !values.includes(typed);
    const isAboutFlag = where.endsWith(`--${name}`) || detail.includes(JSON.stringify(typed));
    if (isInvalid && isAboutFlag) {
      return new Problem(error.code, {
        where,
        detail,
        help: helpWithSuggestion(typed, values, help),
      });
    }
  }
  return error;
}
