// Defines the schema of the agent's config file. Its descriptions become the manual's reference.
import { durationText } from '@gardener-inplace/api/internal';
import type { ConfigSchema } from '@gardener-inplace/kube-runtime';
import { configTypes } from '@gardener-inplace/kube-runtime/internal';
import type { Timeouts } from '@gardener-inplace/node-update';
import { defaultSettings, defaultTimeouts } from '@gardener-inplace/node-update/internal';
import type { AgentConfig } from './agent-config.js';

/** A part of the file whose values have not been checked or converted. */
export type Section = Readonly<Record<string, unknown>>;

/** The config as the user writes it: without defaults, and with durations such as `10m`. */
export type AgentConfigFile = Omit<
  AgentConfig,
  'nodeName' | 'findByHostName' | 'root' | 'tokens' | 'timeouts' | 'health'
> &
  Partial<Pick<AgentConfig, 'nodeName' | 'root' | 'tokens'>> & {
    readonly timeouts?: Section;
    readonly health?: Section;
  };

const { string, boolean, serverUrl, port, logLevel, object } = configTypes;

const commandSchema = (description: string): ConfigSchema => ({
  type: 'array',
  minItems: 1,
  items: { type: 'string' },
  title: 'a list of a program and its arguments',
  description,
});

const duration = (description: string): ConfigSchema => ({
  type: ['string', 'number'],
  title: 'a duration such as 10m',
  description,
});

const timeoutSchema = (name: keyof Timeouts, meaning: string): ConfigSchema =>
  duration(`${meaning} Default: ${durationText(defaultTimeouts[name])}.`);

const timeouts: Readonly<Record<keyof Timeouts, ConfigSchema>> = {
  osCommand: timeoutSchema(
    'osCommand',
    'Limit for one run of the OS update command. It then gets SIGTERM, and SIGKILL ten seconds later.',
  ),
  osRetryPause: timeoutSchema(
    'osRetryPause',
    'Pause before the command is retried after a network problem.',
  ),
  osRetryWindow: timeoutSchema(
    'osRetryWindow',
    'How long after its first run the command may be retried.',
  ),
  reboot: timeoutSchema('reboot', 'How long to wait for the reboot after the command succeeded.'),
  kubeletHealth: timeoutSchema(
    'kubeletHealth',
    'How long to wait for a healthy kubelet after a restart or reboot.',
  ),
  step: timeoutSchema(
    'step',
    "How long any other step may keep failing before the update fails. In a CA rotation, the kubelet's certificate must be signed within this time.",
  ),
  poll: timeoutSchema('poll', 'Interval between checks while the agent waits for something.'),
  resync: timeoutSchema('resync', 'Interval between reconciliations when nothing changes.'),
};

const fields: Readonly<Record<keyof AgentConfigFile, ConfigSchema>> = {
  nodeName: configTypes.name(
    "Name of this machine's Node. Default: the Node whose label kubernetes.io/hostname is the host name.",
  ),
  kubeconfig: string(
    "Path of the agent's kubeconfig on the node. Set either this or `server`. On a Shoot's node, no other key is required. The agent notices a replaced file without a restart. With `inPlacePools`, /etc/kubernetes/kubelet.conf also finds the kubelet's file on k3s, RKE2, k0s and EKS. Other credentials than the kubelet's then need `get` on the node's Lease in `kube-node-lease`.",
  ),
  server: serverUrl('URL of an API server that needs no credentials.'),
  inPlacePools: boolean(
    'Follow InPlacePools instead of an OperatingSystemConfig. Their commands run as root. Default: false.',
  ),
  secretName: configTypes.name(
    "Secret in kube-system with the pool's OperatingSystemConfig. Used until the Node's label names one. Default: that in Gardener's config file.",
  ),
  apiServer: string(
    "URL of the API server in kubeconfigs that the agent writes. Default: that of the replaced kubeconfig, or on a new machine that in Gardener's config file.",
  ),
  clusterCA: string(
    `Path of the cluster's CA bundle on the node. It can be replaced without a restart. Default: that in Gardener's config file, or else ${defaultSettings.clusterCA}.`,
  ),
  ownUnit: string(
    `The agent's own systemd unit. When it changes, the agent exits to be restarted. Default: ${defaultSettings.ownUnit}.`,
  ),
  unmanagedUnits: {
    type: 'array',
    items: string('Name of a unit.'),
    description:
      'Units of a config that are never written or removed, in addition to gardener-node-agent.service.',
  },
  unmanagedFiles: {
    type: 'array',
    items: { type: 'string', pattern: '^/', title: 'an absolute path' },
    description:
      'Files of a config that are never written or removed, in addition to /opt/bin/gardener-node-agent.',
  },
  osVersionField: {
    type: 'string',
    pattern: '^[A-Za-z_][A-Za-z0-9_]*$',
    title: 'the name of a field, such as IMAGE_VERSION',
    description:
      'The only field of /etc/os-release that gives the OS version. Default: PRETTY_NAME and VERSION_ID.',
  },
  osStageCommand: commandSchema(
    'Downloads an OS version before the drain. The agent adds the version as the last argument. The command must not change what the next boot runs. `commandPrefix` and `timeouts.osCommand` apply to it. Default: none.',
  ),
  commandPrefix: commandSchema(
    "A command that wraps the OS update command, or the commands of an InPlacePool. `[systemd-run, --scope, --quiet]` lets the update outlive the agent's unit, and is left out for `upToDate`.",
  ),
  tokens: {
    type: 'array',
    description:
      "Tokens to copy from Secrets to files, in addition to those that Gardener's config file names. The agent refreshes all tokens every `syncPeriod` of that file, which Gardener sets to 12 hours. If you list any here, it refreshes them at least every hour. Default: none.",
    // A user may paste the tokens themselves here, so errors must not quote the value.
    writeOnly: true,
    // Further keys have always been ignored here, and refusing them would stop an agent after its
    // upgrade.
    items: {
      type: 'object',
      writeOnly: true,
      required: ['secretName', 'path'],
      properties: {
        secretName: string('Secret in kube-system.'),
        dataKey: string('Key in the Secret. Default: token.'),
        path: string('File to write.'),
      },
    },
  },
  timeouts: object('Time limits, each from 1ms to 596h. A plain number means seconds.', timeouts),
  health: object('Health checks and heartbeats of the agent.', {
    heartbeat: boolean(
      'Renew the Lease gardener-node-agent-NODE in kube-system every 10 seconds. Default: true.',
    ),
    units: boolean('Report the Node condition SystemdUnitsReady. Default: true.'),
    supervision: boolean(
      'Restart an unhealthy kubelet or containerd, and services on request. Default: true.',
    ),
    interval: duration('Interval between checks. Default: 30s.'),
    restartAfter: duration(
      'How long the kubelet or containerd may be unhealthy before it is restarted. Default: 1m.',
    ),
  }),
  logLevel: logLevel('Lowest level that is logged. Default: info.'),
  probePort: port(
    'Port of /healthz, /readyz and /metrics, in plain HTTP on all addresses. Default: no port is opened.',
  ),
  root: string("Directory that holds the node's files. Default: /."),
  systemctl: commandSchema('Command to run instead of systemctl. Required if `root` is not /.'),
  ctr: commandSchema('Command to run instead of ctr, which extracts files from images.'),
  containerd: commandSchema(
    'Command to run instead of containerd, to print its version and default config. No default if `root` is not /.',
  ),
  probeRegistries: boolean(
    'Whether registry mirrors with a `readinessProbe` are probed. Default: only if `root` is /.',
  ),
  kubeletHealthURL: serverUrl(
    "The kubelet's health endpoint. Default: http://127.0.0.1:10248/healthz.",
  ),
  bootIdPath: string(
    'File with the boot id. Default: that of the kernel, or run/boot-id if `root` is not /.',
  ),
};

/** JSON Schema of the node agent's configuration file. */
export const agentConfigSchema: ConfigSchema = object('Configuration of the node agent.', fields);
