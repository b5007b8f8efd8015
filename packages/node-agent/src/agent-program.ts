// Describes the agent as a program for `runProgram`, which handles flags, logging and signals.
import type { Program } from '@gardener-inplace/kube-runtime';
import { programName } from './adapters/kubeconfig-access.js';
import type { AgentConfig } from './config/agent-config.js';
import { readAgentConfigFile } from './config/read-agent-config.js';
import { runFromConfig } from './config/run-from-config.js';

/** The program that the npm package and the single executable both run. */
export const agentProgram = (version: string): Program<AgentConfig> => ({
  name: programName,
  version,
  summary:
    "Applies the pool's OperatingSystemConfig to this node, and updates the node in place once it is drained.",
  readConfig: readAgentConfigFile,
  logFields: ({ nodeName }) => ({ component: 'node-agent', node: nodeName }),
  // gardener-node-agent has the same limit. If a systemd job takes longer, the next process picks
  // up its result.
  shutdownMilliseconds: 5000,
  run: runFromConfig,
});
