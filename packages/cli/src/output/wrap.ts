/** The columns that tables and help are laid out for. */
export const textWidth = 100;

/** Breaks text into lines, preferably of at most `width` characters, at the separator. */
export function wrap(text: string, width: number, separator: string | RegExp = ' '): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(separator)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Where a sentence may be wrapped: not within a command, which ends with a comma, a semicolon or the sentence. */
const outsideCommands = /(?<!\b(?:kubectl|journalctl)[^;,]*) /;

/** Wraps sentences for a view that would otherwise cut them. Further lines are indented, and commands stay whole. */
export const wrapLines = (lines: readonly string[], width: number): readonly string[] =>
  lines.flatMap((line) => {
    if (line.length <= width) return line;
    const parts = wrap(line.trimStart(), width - 2, outsideCommands);
    return parts.map((part, index) => (index === 0 && !line.startsWith(' ') ? part : `  ${part}`));
  });
