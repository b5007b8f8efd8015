#!/usr/bin/env node
import { createRequire } from 'node:module';
import { runProgram } from '@gardener-inplace/kube-runtime';
import { agentProgram } from './agent-program.js';

const { version } = createRequire(import.meta.url)('../package.json') as {
  readonly version: string;
};

await runProgram(agentProgram(version));
