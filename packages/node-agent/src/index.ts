/**
 * The agent that applies an OperatingSystemConfig to a node and updates the node in place. The
 * program runs it on a real machine; the library runs it with any ports, such as those of a node in
 * memory.
 *
 * - Run the agent: {@link runNodeAgent}, {@link createMemoryNode}
 * - Deploy it: {@link readAgentConfig}, {@link agentManifests}
 *
 * @packageDocumentation
 */

export {
  type CertificateRequester,
  type CertificateSubject,
  type ClientCertificate,
  type Clock,
  type CommandRequest,
  type CommandResult,
  type CommandRunner,
  type CommandTrace,
  type ContainerdProgram,
  createMemoryNode,
  decideNext,
  type Facts,
  type Failure,
  type FailureCode,
  type FileSystem,
  type HostInfo,
  type ImageExtractor,
  type ImageFile,
  type Journal,
  type KubeconfigAccess,
  type KubeletProbe,
  type MemoryFile,
  type MemoryNode,
  type MemoryNodeOptions,
  type Next,
  type NodeAgentEnd,
  type NodeAgentOptions,
  type NodeApi,
  type OsUpdateRecord,
  type Plan,
  planChange,
  type PlanFacts,
  type PlanProblem,
  type PodReference,
  type Ports,
  type ProblemReporter,
  type RegistryProbe,
  type Run,
  runNodeAgent,
  type ServiceManager,
  type Settings,
  type Timeouts,
  type TokenFile,
  type TokenSync,
  type TouchedUnit,
  type UnitCommand,
  type UnitProcess,
  type UnitState,
  type WaitReason,
} from '@gardener-inplace/node-update';
export type { Order } from '@gardener-inplace/node-state/agent';
export { createRootedFiles } from './adapters/rooted-files.js';
export { createSystemctl, type SystemctlOptions } from './adapters/systemctl.js';
export { createCommandRunner, type CommandRunnerOptions } from './adapters/command-runner.js';
export { createHostInfo, type HostInfoOptions } from './adapters/host-info.js';
export { createKubeletProbe } from './adapters/kubelet-probe.js';
export { createNodeApi, type NodeApiOptions } from './adapters/kube-node-api.js';
export {
  createContainerdImages,
  type ContainerdImagesOptions,
} from './adapters/containerd-images.js';
export { createCertificateRequester } from './adapters/certificate-requests.js';
export {
  createKubeconfigAccess,
  type KubeconfigAccessOptions,
} from './adapters/kubeconfig-access.js';
export { systemClock } from './adapters/system-clock.js';
export type { AgentConfig } from './config/agent-config.js';
export { agentConfigSchema } from './config/config-schema.js';
export { readAgentConfig, type ConfigReading } from './config/read-agent-config.js';
export { agentManifests, type AgentManifestOptions } from './agent-manifests.js';
export type { InstallerOptions } from './installer-manifests.js';
