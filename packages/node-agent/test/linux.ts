import { existsSync } from 'node:fs';
import { describe } from '@jest/globals';

/** For the tests of what the agent reads in /proc. Other systems skip them. */
export const describeOnLinux: typeof describe.skip = existsSync('/proc/sys')
  ? describe
  : describe.skip;
