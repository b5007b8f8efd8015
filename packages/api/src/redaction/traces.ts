// Reduces the lines of a shell's trace, from `sh -x`, to their program.
import { programOf } from './commands.js';

/** A trace begins with plus signs. It may follow the prefix of a log or a message, also in JSON. */
const traceAtStart =
  /(?<=^|[\r\n])\++(?=[^\r\n+])|(?<=: |(?<!\[redacted)\] |\.\.\. ?|":"|\\n)\++(?= )/g;
/** Where there is one trace, others may follow output that did not end its line. */
const traceAnywhere = new RegExp(
  [
    traceAtStart.source,
    // Neither `5 MB + 20 MB`, nor `g++` or `libstdc++`.
    String.raw`(?<=[^\s+])(?!\+\+(?<=\b(?:[cg]|clang|lib\w{1,20})..))\++(?= )`,
    // What `printf` has printed may end in any way.
    String.raw`(?<!\+)(?=\++ )(?<=\+ (?:printf|echo -n) .{0,99}\n.{0,99})\++`,
  ].join('|'),
  'gi',
);
const hasTrace = /(?:^|[\r\n])\++ /;

/** Matches the rest of a line. bash quotes a word that has line breaks, so those do not end it. */
const restOfTrace = /(?:[^\n']+|(?<=[ =$'])'[^']*'(?=\s|\\'|$)|')*/y;
/** The prefix of a further trace, in a line that has one already. dash writes a single plus. */
const nextPrefix = /(?<=[^\s+]|\+ )\+ /g;
const assignment = /^(?:export |local |readonly )?\w+=/;

/**
 * Replaces each line of a shell's trace with the name of its program. The result does not look
 * like a trace, so what follows it survives if the lines are joined and cleaned again.
 */
export function reduceTraces(text: string): string {
  const prefixes = hasTrace.test(text) ? traceAnywhere : traceAtStart;
  function findPrefix(from: number): RegExpExecArray | null {
    prefixes.lastIndex = from;
    return prefixes.exec(text);
  }

  let result = '';
  let position = 0;
  for (let prefix = findPrefix(0); prefix !== null; prefix = findPrefix(position)) {
    const { end, isMixed } = readTrace(text, prefix.index);
    const command = text.slice(prefix.index + prefix[0].length, end).replace(/^ /, '');
    const program = isMixed ? undefined : programOf(command);
    result += text.slice(position, prefix.index);
    result += program === undefined ? '[trace]' : `[trace: ${program}]`;

    const next = findPrefix(end);
    position = end + measureRestOfValue(command, text.slice(end, next?.index), next === null);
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

/**
 * dash quotes nothing, so the further lines of a value look like output. Returns how much of the
 * output may be such lines: up to where the command's brackets and quotation marks close, or else
 * up to the next trace. The output of the last command is kept in doubt, because it has the error.
 */
function measureRestOfValue(command: string, output: string, isLast: boolean): number {
  const allLines = Math.max(output.lastIndexOf('\n'), 0);
  if (assignment.test(command) && !isLast) return allLines;

  const unquoted = command.replace(/'[^']*'|\n/g, '');
  let brackets = 0;
  let quotes = 0;
  let end = -1;
  for (const line of (unquoted + (isLast ? output : output.slice(0, allLines))).split('\n')) {
    brackets += line.split(/[[{]/).length - line.split(/[\]}]/).length;
    quotes += line.split('"').length - 1;
    end += 1 + line.length;
    if (brackets <= 0 && quotes % 2 === 0) return end - unquoted.length;
  }
  return isLast ? 0 : allLines;
}
