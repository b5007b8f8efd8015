// The table of all flags, with their types and help texts. Each command lists the ones it accepts.

interface FlagDefinition {
  readonly type: 'string' | 'boolean';
  /** The letter of the short form, such as `o` for `-o`. */
  readonly short?: string;
  /** Whether the flag may be repeated to collect several values. */
  readonly multiple?: boolean;
  /** The placeholder for the value in help texts. */
  readonly value?: string;
  /** All allowed values, if the placeholder does not list them. */
  readonly values?: readonly string[];
  /** The help text. A command can replace it with `flagHelp`. */
  readonly about: string;
}

/** Formats that `-o` takes. */
export const formats = ['table', 'wide', 'json', 'yaml', 'html', 'name'] as const;

/**
 * Every flag of every command. Commands that use the same name share its entry, but a command can
 * replace the help text (`flagHelp`), or take the flag without a value (`switches`), as `status`
 * does with `--wait`.
 */
export const flags = {
  kubeconfig: {
    type: 'string',
    value: 'FILE',
    about: 'kubeconfig to use (default: KUBECONFIG, ~/.kube/config, then in-cluster)',
  },
  'target-kubeconfig': {
    type: 'string',
    value: 'FILE',
    about: 'kubeconfig for the nodes, if they are not in the cluster of the machines',
  },
  context: { type: 'string', value: 'NAME', about: 'kubeconfig context to use' },
  namespace: {
    type: 'string',
    short: 'n',
    value: 'NAMESPACE',
    about: 'namespace of the machines or the Shoot (default: from the context)',
  },
  'all-namespaces': { type: 'boolean', short: 'A', about: 'read machines from all namespaces' },
  'request-timeout': {
    type: 'string',
    value: 'DURATION',
    about: 'timeout for each request, or 0 for none (default: 30s)',
  },
  output: {
    type: 'string',
    short: 'o',
    value: 'FORMAT',
    values: formats,
    about: 'table, wide, json, yaml, html or name (default: table)',
  },
  policy: {
    type: 'string',
    value: 'FILE',
    about: 'rollout policy, or a controller configuration that contains one; flags override it',
  },
  'max-unavailable': {
    type: 'string',
    value: 'N',
    about: 'maximum number or percentage of unavailable nodes (default: 1 in manual pools)',
  },
  canary: {
    type: 'string',
    value: 'N',
    about: 'number of nodes to update first, as a test (default: 0, or 1 with --soak)',
  },
  soak: {
    type: 'string',
    value: 'DURATION',
    about:
      'how long the --canary nodes must stay healthy, such as 1h30m or 2d; 1m with --canary alone',
  },
  'pause-between-waves': {
    type: 'string',
    value: 'DURATION',
    about: 'pause after each group of nodes that are updated together, such as 10m',
  },
  order: {
    type: 'string',
    value: 'ORDER',
    values: ['zone-balanced', 'zone-by-zone', 'oldest', 'fewest-pods'],
    about: 'zone-balanced (default), zone-by-zone, oldest or fewest-pods',
  },
  'stop-after-failures': {
    type: 'string',
    value: 'N',
    about: 'start no update while this many nodes have failed',
  },
  'wait-for-pods': {
    type: 'boolean',
    about: 'update the next nodes only when the evicted pods are ready again',
  },
  window: {
    type: 'string',
    value: 'WINDOW',
    about: 'when to update: 22:00-04:00, "Mon-Fri 22:00-04:00" or shoot',
  },
  'time-zone': {
    type: 'string',
    value: 'ZONE',
    about: 'time zone of the window, a name such as Europe/London (default: UTC)',
  },
  filename: {
    type: 'string',
    short: 'f',
    multiple: true,
    value: 'FILE',
    about: 'YAML or JSON file, directory, or - for stdin; may be repeated',
  },
  recursive: {
    type: 'boolean',
    short: 'R',
    about: 'also read the directories inside a directory given with -f',
  },
  old: { type: 'string', value: 'FILE', about: 'the object before the change' },
  new: { type: 'string', value: 'FILE', about: 'the object after the change' },
  cloudprofile: {
    type: 'string',
    multiple: true,
    value: 'FILE',
    about: 'CloudProfiles and NamespacedCloudProfiles; may be repeated',
  },
  shoots: {
    type: 'string',
    multiple: true,
    value: 'FILE',
    about: 'the Shoots and NamespacedCloudProfiles that the garden stores; may be repeated',
  },
  'allow-missing-profile': {
    type: 'boolean',
    about: 'if a CloudProfile is missing, run only the other checks and list what was left out',
  },
  pod: {
    type: 'string',
    value: 'FILE',
    about: 'Pods, or workloads of any kind with pod templates',
  },
  'kubernetes-version': {
    type: 'string',
    value: 'VERSION',
    about: 'version of the control plane (default: that of the newest kubelet)',
  },
  'kubelet-version': {
    type: 'string',
    value: 'VERSION',
    about: 'show how updating every kubelet to this version would affect pods',
  },
  from: {
    type: 'string',
    value: 'KUBERNETES[,IMAGE:VERSION]',
    about: 'current versions of the pool (default: those of the Shoot in -f)',
  },
  to: {
    type: 'string',
    value: 'KUBERNETES,IMAGE:VERSION',
    about: 'target versions; one that is left out changes only if it must',
  },
  'fail-on': {
    type: 'string',
    value: 'blocks|disrupts|delays|none',
    about: 'mildest effect that causes exit code 1 (default: blocks)',
  },
  strict: { type: 'boolean', about: 'also reject risky changes that Gardener accepts' },
  vocabulary: {
    type: 'string',
    value: 'gep|shipped',
    about: 'use the field names of GEP-0031 or of Gardener releases (default: shipped)',
  },
  because: {
    type: 'string',
    value: 'gone|repair|accepted',
    about: 'gone for good, waiting for repair, or accepted as it is',
  },
  failed: {
    type: 'boolean',
    about:
      'uncordon a failed node that no InPlacePool selects, and remove the labels of its update',
  },
  undo: { type: 'boolean', about: 'let the node count again' },
  all: { type: 'boolean', about: 'select every candidate in manual pools' },
  pool: { type: 'string', value: 'POOL', about: 'limit the command to this pool' },
  'feature-gates': {
    type: 'string',
    value: 'NAME=BOOLEAN',
    about: 'Gardener feature gates to assume (default: InPlaceNodeUpdates=true)',
  },
  yes: { type: 'boolean', short: 'y', about: 'do not ask for confirmation' },
  'dry-run': {
    type: 'string',
    value: 'none|client|server',
    about: 'print changes (client), or submit them without saving (server)',
  },
  'exit-code': { type: 'boolean', about: 'exit with 3 when nothing was changed' },
  image: {
    type: 'string',
    value: 'IMAGE',
    about: "container image built from the project's Dockerfile",
  },
  config: {
    type: 'string',
    value: 'FILE',
    about: 'configuration of the controller, the webhook or, with --in-place-pools, the agent',
  },
  memory: {
    type: 'string',
    value: 'SIZE',
    about: 'memory of each container, such as 256Mi or 1Gi',
  },
  pools: {
    type: 'string',
    value: 'POOL,POOL',
    about: 'worker pools that the component needs RBAC permissions for',
  },
  secrets: {
    type: 'string',
    value: 'NAME,NAME',
    about: 'further Secrets in kube-system that agents may read',
  },
  'no-heartbeat': {
    type: 'boolean',
    about: "leave out the agents' permission to write Leases in kube-system",
  },
  'ca-file': { type: 'string', value: 'FILE', about: "CA that signed the webhook's certificate" },
  'tls-secret': {
    type: 'string',
    value: 'NAME',
    about: "the webhook's TLS Secret (default: gardener-inplace-admission-tls)",
  },
  'in-place-pools': {
    type: 'boolean',
    about: 'install for a cluster with InPlacePools, as the Helm chart does',
  },
  'host-network': { type: 'boolean', about: "run one pod in the node's network" },
  'api-server': {
    type: 'string',
    value: 'URL',
    about: 'where pods reach the API server (default: the Service kubernetes)',
  },
  uninstall: {
    type: 'boolean',
    about: 'make the DaemonSet of --in-place-pools remove the agent from its nodes',
  },
  'target-user': {
    type: 'string',
    value: 'USER',
    about: "the component's user in a second cluster that it works on",
  },
  'target-secret': {
    type: 'string',
    value: 'NAME',
    about: 'Secret with the kubeconfig of --target-user',
  },
  for: {
    type: 'string',
    value: 'control|target',
    about: 'which of the two clusters to print for (default: control)',
  },
  follow: { type: 'boolean', about: 'keep running, and roll the pool whenever it has candidates' },
  'probe-port': {
    type: 'string',
    value: 'PORT',
    about: 'serve probes and /metrics on this port, and record Events (default: none)',
  },
  wait: {
    type: 'string',
    value: 'DURATION',
    about: 'how long to wait for the first candidate (default: 0s)',
  },
  timeout: {
    type: 'string',
    value: 'DURATION',
    about: 'how long --wait waits, or 0 for no limit (default: 0)',
  },
  until: {
    type: 'string',
    value: 'TIME|DURATION',
    about: 'end of the hold: RFC 3339, or 8h or 3d (default: until released)',
  },
  'cancel-drain': {
    type: 'boolean',
    about: 'also cancel a running drain, so that the node is uncordoned without its update',
  },
  reason: { type: 'string', value: 'TEXT', about: 'a note that is shown with the node' },
  watch: { type: 'boolean', short: 'w', about: 'keep running and show every change' },
  'minutes-per-node': {
    type: 'string',
    value: 'MINUTES',
    about: 'assumed time to drain and update one node (default: as measured, or 10)',
  },
  format: { type: 'string', value: 'mermaid|dot|svg', about: 'diagram format (default: mermaid)' },
  markdown: { type: 'boolean', about: 'print the help for all commands as Markdown' },
  help: { type: 'boolean', short: 'h', about: 'show this help' },
} as const satisfies Record<string, FlagDefinition>;

export type FlagName = keyof typeof flags;

export const flagNames = Object.keys(flags) as readonly FlagName[];

/**
 * A shell alias may put these flags before any command. In that position, a command that does not
 * accept them ignores them.
 */
export const globalFlags: readonly FlagName[] = [
  'kubeconfig',
  'context',
  'namespace',
  'request-timeout',
];

/** Flags that set the policy key of the same name. */
export const policyFlags = [
  'max-unavailable',
  'canary',
  'soak',
  'pause-between-waves',
  'order',
  'stop-after-failures',
  'wait-for-pods',
  'window',
  'time-zone',
] as const satisfies readonly FlagName[];

type ValueOf<Definition extends FlagDefinition> = Definition extends { readonly type: 'boolean' }
  ? boolean
  : Definition extends { readonly multiple: true }
    ? readonly string[]
    : string;

/** The flags on a command line, each with a value of its own type. */
export type FlagValues = {
  readonly [Name in FlagName]?: ValueOf<(typeof flags)[Name]> | undefined;
};

/** The part of a command's declaration that changes how flags are parsed. */
export interface Switches {
  /**
   * Flags that usually take a value, but take none in this command, such as `status --wait`. The
   * command sees such a flag as the string `'true'`, or as absent.
   */
  readonly switches?: readonly FlagName[];
}

/** Returns the definition of a flag, as it applies to the command if one is given. */
export function flagDefinition(name: FlagName, command?: Switches): FlagDefinition {
  if (command?.switches?.includes(name)) return { type: 'boolean', about: flags[name].about };
  return flags[name];
}

/**
 * Formats a flag for the help, such as `-o, --output FORMAT`. A flag without a short form is
 * indented, so that the long forms line up.
 */
export function flagUsage(name: FlagName, command?: Switches): string {
  const { short, value: placeholder } = flagDefinition(name, command);
  const spellings = short === undefined ? `    --${name}` : `-${short}, --${name}`;
  return placeholder === undefined ? spellings : `${spellings} ${placeholder}`;
}
