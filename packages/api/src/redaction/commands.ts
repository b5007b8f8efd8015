// Reduces command lines to their program. Any argument can be a secret, so none is kept.

/** Matches the first word of a command, unless that is an assignment such as `TOKEN=abc`. */
const firstWord = /^['"[]{0,2}([\w./-]{1,200})(?=['"\s]|$)/;

/** Returns the program that a command line begins with, if it begins with one. */
export const programOf = (command: string): string | undefined => firstWord.exec(command)?.[1];

/** What follows in `Command failed: No such device` is a cause, and not a command. */
const sentence = String.raw`[A-Z][a-z]+ [a-z]|(?:no|not|cannot|could|unable|the|permission) `;
/** Matches how Node.js and execa quote a command, up to the end of the line. */
const failedCommand = new RegExp(
  String.raw`\bCommand (failed|timed out|was killed|was canceled)((?: with| after) [\w ()]{1,60})?: (?!${sentence})([^\r\n]*)`,
  'g',
);
/** Python's subprocess module. */
const failedPythonCommand = /\bCommand '([^\r\n]*)/g;
const pythonStatus = /' (returned non-zero exit status \d+|timed out|died)/;
/** Node.js takes a whole command line for the program if it is not told to use a shell. */
const failedSpawn = /\b(spawn(?:Sync)? \S{1,200}) [^\r\n]{1,1000} (E[A-Z]{4,12})$/gm;

/** Returns where the first line that quotes a failed command ends, or else the text's length. */
export function findEndOfQuotedCommand(text: string): number {
  const [match] = text.matchAll(failedCommand);
  return match === undefined ? text.length : match.index + match[0].length;
}

export function reduceQuotedCommands(text: string): string {
  const nameProgram = (command: string): string => programOf(command) ?? 'a command';
  return text
    .replace(
      failedCommand,
      (_, ending: string, status: string | undefined, command: string) =>
        `${nameProgram(command)} ${ending}${status ?? ''}`,
    )
    .replace(failedPythonCommand, (line, command: string) => {
      const status = pythonStatus.exec(command)?.[1];
      return status === undefined ? line : `${nameProgram(command)} ${status}`;
    })
    .replace(failedSpawn, '$1 $2');
}

/** `sh -x` begins a trace with plus signs. It may follow the prefix of a log or of a message. */
const traceAtStart = /(?<=^|[\r\n])\++(?=[^\r\n+])|(?<=[:\]] |\.\.\. ?)\++(?= )/g;
/** Where there is one trace, others may follow output that did not end its line. */
const traceAnywhere = /(?<=^|[\r\n])\++(?=[^\r\n+])|(?<!\+)\++(?= )/g;
const hasTrace = /(?:^|[\r\n])\++ /;

/** Matches the rest of a line. bash quotes a word that has line breaks, so those do not end it. */
const restOfTrace = /(?:[^\n']+|(?<=[ =$'])'[^']*'|')*/y;
/** The prefix of a further trace, in a line that has one already. */
const nextPrefix = /(?<=[^\s+]|\+ )\++ /g;

/**
 * Replaces each line of a shell's trace with the name of its program. The result does not look
 * like a trace, so what follows it survives if the lines are joined and cleaned again.
 */
export function reduceTraces(text: string): string {
  let result = '';
  let position = 0;
  for (const { index, 0: prefix } of text.matchAll(
    hasTrace.test(text) ? traceAnywhere : traceAtStart,
  )) {
    if (index < position) continue;

    const { end, isMixed } = readTrace(text, index);
    const command = text.slice(index + prefix.length, end);
    const program = isMixed ? undefined : programOf(command.replace(/^ /, ''));
    result += text.slice(position, index);
    result += program === undefined ? '[trace]' : `[trace: ${program}]`;
    position = end;
  }
  return result + text.slice(position);
}

/**
 * Finds the end of a trace. dash writes the traces of a pipeline word by word, so they can mix.
 * Each of them still has one prefix and one line break.
 */
function readTrace(text: string, start: number): { end: number; isMixed: boolean } {
  let end = start - 1;
  let traces = 1;
  for (let lines = 0; lines < traces && end < text.length; lines += 1) {
    restOfTrace.lastIndex = end + 1;
    const line = restOfTrace.exec(text)?.[0] ?? '';
    const beginsWithPrefix = lines > 0 && line.startsWith('+');
    traces += (line.match(nextPrefix)?.length ?? 0) + Number(beginsWithPrefix);
    end += 1 + line.length;
  }
  return { end, isMixed: traces > 1 };
}
