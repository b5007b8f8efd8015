// The format in which a message on a Node ends with the output of a host's command. The node agent
// writes it, and the controller keeps that output out of Events.

/** Stored messages have this marker, so it must not change. */
const marker = ', output: ';

/** Formats a command's output as the last part of a message. */
export const quoteOutput = (output: string): string => `${marker}${output}`;

/** Replaces what `quoteOutput` has added to a message, if anything. */
export function replaceQuotedOutput(message: string, replacement: string): string {
  const start = message.indexOf(marker);
  return start === -1 ? message : message.slice(0, start) + replacement;
}
