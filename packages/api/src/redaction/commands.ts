// Reduces command lines to their program. Any argument can be a secret, so none is kept.
import { causeWord, hidden } from './credentials.js';

/** Matches the first word of a command, unless that is an assignment such as `TOKEN=abc`. */
const firstWord = /^['"[]{0,2}([\w./-]{1,200})(?=['"\s]|$)/;

/** Returns the program that a command line begins with, if it begins with one. */
export const programOf = (command: string): string | undefined => firstWord.exec(command)?.[1];

/** `disk is full`, `disk busy, retry` or `exit status 100`, with no flag and nothing of a shell. */
const statement = String.raw`(?:(?:[a-z]{1,20} ){1,2}(?:is|are|was|has|[a-z]{1,20},)|\d+|exit (?:status|code)) (?!.{0,500}(?:[;&|=]| -))`;
/** What follows in `Command failed: No such device` is a cause, and not a command. */
const sentence = String.raw`[A-Z][A-Za-z]+ [a-z]|${causeWord} (?![\d-])|${statement}`;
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
/** The fields of an error that is printed as JSON, with a string or a list of strings. */
const commandField =
  /(\b(?:cmd|command|escapedCommand|spawnargs)\\?["']?: ?)(?:(\\?["'`])(.*?)(?:(?<!\\)\2|$)|\[\s*\\?["'][^]*?(?:["']\s*\]|(?![^])))/gm;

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
    .replace(failedSpawn, '$1 $2')
    .replace(
      commandField,
      (_, field: string, quote: string = '', command: string = '') =>
        field + quote + (programOf(command) ?? hidden) + quote,
    );
}
