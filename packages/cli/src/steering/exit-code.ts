// The flag `--exit-code`, with which a script can tell whether a command has changed anything.
import type { Call } from '../command-line/command.js';

const unchangedExitCode = 3;

/** Returns 3 if `--exit-code` is set and nothing was changed, and otherwise 0. */
export const exitCodeFor = ({ flags }: Call, isChanged: boolean): number =>
  flags['exit-code'] && !isChanged ? unchangedExitCode : 0;
