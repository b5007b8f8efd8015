#!/usr/bin/env node
import { createRequire } from 'node:module';
import { runProgram } from '@gardener-inplace/kube-runtime';
import { program } from './adapters/kubeconfig-access.js';
import { readAgentConfigFile } from './config/read-agent-config.js';
import { runFromConfig } from './config/run-from-config.js';

const { version } = createRequire(import.meta.url)('../package.json') as { readonly version: string };

await runProgram({
  name: program,
  version,
  summary: "Applies the pool's OperatingSystemConfig to this node, and updates the node in place once it is drained.",
  readConfig: readAgentConfigFile,
  logFields: ({ nodeName }) => ({ component: 'node-agent', node: nodeName }),
  // As in gardener-node-agent. A systemd job may take longer; the next process picks up its result.
  shutdownMilliseconds: 5000,
  run: runFromConfig,
});
