/**
 * The agent that applies an OperatingSystemConfig to a node and updates the node in place. The program runs it on a real machine; the
 * library runs it with any ports, such as those of a node in memory.
 *
 * - Run the agent: {@link runNodeAgent}, {@link createMemoryNode}
 * - Deploy it: {@link readAgentConfig}, {@link agentManifests}
 *
 * @packageDocumentation
 */

export { runNodeAgent, type NodeAgentEnd, type NodeAgentOptions } from './run-node-agent.js';
export { defaultTimeouts, type Settings, type Timeouts } from './settings.js';
export { agentAccess, agentLeaseAccess, agentSecretAccess, agentSecretAccessTo } from './access.js';
export type * from './ports.js';
export { decideNext, type Facts, type Next, type WaitReason } from './decide/next.js';
export { decideOsUpdate, type OsUpdateDecision, type OsUpdateFacts } from './decide/os-update.js';
export { classifyCommand, type CommandVerdict } from './decide/command-output.js';
export { planChange, type PlanFacts } from './plan/plan-change.js';
export type { Plan, PlanProblem, TouchedUnit, UnitCommand } from './plan/plan.js';
export type { Order } from '@gardener-inplace/node-state/agent';
export type { Failure, FailureCode, Journal, OsUpdateRecord, Run } from './journal/journal.js';
export { podsToRestart } from './steps/restart-pods.js';
export { paths } from './paths.js';
export { createMemoryNode, type MemoryNode, type MemoryNodeOptions } from './memory/memory-node.js';
export type { MemoryFile } from './memory/memory-files.js';
export { createRootedFiles } from './adapters/rooted-files.js';
export { createSystemctl, type SystemctlOptions } from './adapters/systemctl.js';
export { createCommandRunner, type CommandRunnerOptions } from './adapters/command-runner.js';
export { createHostInfo, type HostInfoOptions } from './adapters/host-info.js';
export { createKubeletProbe } from './adapters/kubelet-probe.js';
export { createNodeApi, type NodeApiOptions } from './adapters/kube-node-api.js';
export { createTokenSync, type TokenFile } from './adapters/secret-tokens.js';
export { createContainerdImages, type ContainerdImagesOptions } from './adapters/containerd-images.js';
export { createCertificateRequester } from './adapters/certificate-requests.js';
export { createKubeconfigAccess, type KubeconfigAccessOptions } from './adapters/kubeconfig-access.js';
export { systemClock } from './adapters/system-clock.js';
export type { AgentConfig } from './config/agent-config.js';
export { agentConfigSchema, readAgentConfig, type ConfigReading } from './config/read-agent-config.js';
export { agentManifests, type AgentManifestOptions } from './agent-manifests.js';
export type { InstallerOptions } from './installer-manifests.js';
