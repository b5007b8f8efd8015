#!/usr/bin/env node
// The entry point of the npm package. That of the single executable is install/executable.ts.
import { createRequire } from 'node:module';
import { runProgram } from '@gardener-inplace/kube-runtime';
import { agentProgram } from './agent-program.js';

const { version } = createRequire(import.meta.url)('../package.json') as {
  readonly version: string;
};

await runProgram(agentProgram(version));
