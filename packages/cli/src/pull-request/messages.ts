// Keeps a copy of the warnings and notes that go to stderr, for the JSON and the comment.
import type { Call } from '../command-line/command.js';
import type { RecordingOutput } from '../output/sanitize.js';

/** Lines without their label. */
export interface Messages {
  readonly warnings: string[];
  readonly notes: string[];
}

/** Returns a call that prints as before, and adds each warning and note to `messages`. */
export function recordMessages(call: Call): { readonly call: Call; readonly messages: Messages } {
  const messages: Messages = { warnings: [], notes: [] };
  const { isTTY, columns, rows } = call.stderr;
  const stderr: RecordingOutput = {
    isTTY,
    columns,
    rows,
    write: (text) => call.stderr.write(text),
    record(line) {
      const list = line.startsWith('note: ') ? messages.notes : messages.warnings;
      list.push(line.replace(/^(note|warning): /, ''));
    },
  };
  return { call: { ...call, stderr }, messages };
}

/** Joins messages, and drops repetitions. */
export const joinMessages = (all: readonly Messages[]): Messages => ({
  warnings: [...new Set(all.flatMap(({ warnings }) => warnings))],
  notes: [...new Set(all.flatMap(({ notes }) => notes))],
});
