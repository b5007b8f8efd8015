import type { Command } from './command-line/command.js';
import type { FlagName } from './command-line/flags.js';
import { policyFlags } from './command-line/flags.js';

type Flags = readonly FlagName[];

const cluster = ['kubeconfig', 'target-kubeconfig', 'context', 'namespace', 'all-namespaces', 'request-timeout'] as const satisfies Flags;
const garden = ['kubeconfig', 'context', 'namespace', 'request-timeout'] as const satisfies Flags;
const pools = [...cluster, 'filename', 'recursive', 'output', 'policy'] as const satisfies Flags;
const nodes = [...cluster, 'filename', 'recursive', 'output'] as const satisfies Flags;
const rules = ['cloudprofile', 'strict', 'vocabulary', 'feature-gates', 'output'] as const satisfies Flags;

/** Every command: what `--help`, the manual and completions are printed from. */
export const commands: readonly Command[] = [
  {
    name: 'validate',
    positionals: '[FILE…]',
    summary: 'check manifests before they are created or updated',
    about:
      'Checks field names and types, versions, pools, images, kubelet settings and rotations, offline. Add --old to check an update, and --cloudprofile to check that the versions are offered. An InPlacePool is compared with the nodes and pods that follow it.',
    flags: ['filename', 'recursive', 'old', 'namespace', ...rules],
    example: 'kubectl inplace validate -f new.yaml --old shoot.yaml --cloudprofile cloudprofile.yaml',
    exitCodes: { 1: 'an object is not valid' },
    load: () => import('./commands/validate.js'),
  },
  {
    name: 'path',
    positionals: '[PROFILE|SHOOT]',
    summary: 'find the shortest allowed upgrade path between two sets of versions',
    about:
      'Starts at the versions of a Shoot (-f), or at those in --from. If the files hold several Shoots, or without -f several profiles, name one.',
    flags: ['filename', 'recursive', 'namespace', 'pool', 'cloudprofile', 'from', 'to', 'output'],
    flagHelp: {
      namespace: 'namespace of the Shoot, if the files hold several of one name',
      pool: 'pool of the Shoot, if its pools differ in their versions',
    },
    example:
      'kubectl inplace path -f shoot.yaml --cloudprofile cloudprofile.yaml --to 1.36\nkubectl inplace path --cloudprofile cloudprofile.yaml --from 1.34.8,gardenlinux:1443.8.0 --to 1.36.2,gardenlinux:1592.4.0',
    exitCodes: { 1: 'there is no allowed upgrade path' },
    load: () => import('./commands/path.js'),
  },
  {
    name: 'impact',
    positionals: '[SHOOT]',
    summary: 'show what a Shoot change does to the nodes of each pool',
    about: 'With -f, the garden cluster defaults and validates the manifest in a dry run. With --old and --new, only files are read.',
    flags: ['filename', 'recursive', 'old', 'new', ...rules, ...garden],
    example: 'kubectl inplace impact --old shoot.yaml --new new.yaml --cloudprofile cloudprofile.yaml',
    exitCodes: { 1: 'the change is not allowed' },
    load: () => import('./commands/impact.js'),
  },
  {
    name: 'next',
    positionals: '[SHOOT]',
    summary: "show which versions Gardener's maintenance will apply, and when",
    about: 'Reads the Shoot and its CloudProfile from the garden, or from files with -f and --cloudprofile.',
    flags: ['filename', 'recursive', 'cloudprofile', 'output', ...garden],
    example: 'kubectl inplace next demo -n garden-dev',
    load: () => import('./commands/next.js'),
  },
  {
    name: 'status',
    positionals: '[POOL]',
    ignoresExtraArguments: true,
    summary: 'show the progress of pools and what each node is waiting for',
    about:
      'Target versions come from updated nodes or, until there is one, from the Secret of the node agents if you may read it. To work without a cluster, save it with "kubectl get nodes,pods,pdb -A -o json" and pass the file with -f; add inplacepools if you use them.',
    flags: [...pools, 'watch'],
    example: 'kubectl inplace status gpu -n shoot--dev--demo',
    load: () => import('./commands/status.js'),
  },
  {
    name: 'explain',
    positionals: 'NODE|POOL',
    summary: 'explain the state of a node or pool, and what to do about it',
    flags: pools,
    example: 'kubectl inplace explain gpu-1',
    load: () => import('./commands/explain.js'),
  },
  {
    name: 'drain-check',
    positionals: '[POOL|NODE]',
    summary: 'list the pods that a drain would disrupt or wait for',
    about:
      'Finds bare pods, single replicas, running jobs, do-not-disturb annotations, blocking disruption budgets, finalizers, long grace periods, local data, and features that no other node declares. During a rollout, only nodes that still need the update are checked. Changes nothing.',
    flags: [...pools, 'kubernetes-version', 'fail-on'],
    example: 'kubectl inplace drain-check workers',
    exitCodes: { 1: 'a pod blocks the drain, or has the effect given with --fail-on' },
    load: () => import('./commands/drain-check.js'),
  },
  {
    name: 'plan',
    positionals: '[POOL]',
    ignoresExtraArguments: true,
    summary: 'show what the controller would do next, without changing anything',
    flags: pools,
    example: 'kubectl inplace plan -n shoot--dev--demo -o wide',
    load: () => import('./commands/plan.js'),
  },
  {
    name: 'simulate',
    positionals: '[POOL]',
    ignoresExtraArguments: true,
    summary: 'forecast a rollout: which nodes are updated when, and when it ends',
    about:
      'Assumes that every update succeeds and that pods leave when they are evicted. Changes nothing. A manual pool that you name is forecast as roll would update it. An InPlacePool is forecast with its own policy, which flags change and --policy replaces.',
    flags: [...pools, ...policyFlags, 'minutes-per-node'],
    example: 'kubectl inplace simulate -f objects.json --minutes-per-node 15',
    load: () => import('./commands/simulate.js'),
  },
  {
    name: 'roll',
    positionals: 'POOL',
    summary: 'update all nodes of a manual pool, a few at a time',
    about:
      'Needs access to the nodes only. No node starts while --max-unavailable nodes are away for any reason. After Ctrl-C, running updates finish, and the next call continues with the same policy. An InPlacePool needs no roll, because its controller selects the nodes.',
    flags: [...cluster, 'policy', ...policyFlags, 'wait', 'follow', 'probe-port', 'yes', 'dry-run'],
    example: 'kubectl inplace roll gpu --max-unavailable 2 --order zone-by-zone --dry-run=client',
    exitCodes: { 1: 'the rollout stopped and needs attention', 3: 'only nodes that are held or set aside are left' },
    load: () => import('./commands/roll.js'),
  },
  {
    name: 'hold',
    positionals: 'NODE…',
    summary: 'leave nodes out of rollouts for a while',
    about:
      'The conductor and our controller skip a held node, and it takes no slot. machine-controller-manager ignores holds in automatic pools. A hold does not stop an update that has begun.',
    flags: [...cluster, 'until', 'reason', 'dry-run', 'exit-code'],
    example: 'kubectl inplace hold gpu-3 --until 3d --reason "training run"',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/hold.js'),
  },
  {
    name: 'release',
    positionals: 'NODE…',
    summary: 'end the hold on nodes',
    flags: [...cluster, 'dry-run', 'exit-code'],
    example: 'kubectl inplace release gpu-3',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/hold.js'),
  },
  {
    name: 'set-aside',
    positionals: 'NODE',
    summary: 'let rollouts go on without a node',
    about:
      'The node is not updated, takes no slot, and is neither a failure nor a canary. It need not exist any more. gone ends when another node of that name registers, accepted with its next update, and repair with --undo.',
    flags: [...cluster, 'because', 'reason', 'undo', 'pool', 'dry-run', 'exit-code'],
    example: 'kubectl inplace set-aside gpu-3 --because repair --reason "waiting for a mainboard"',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/set-aside.js'),
  },
  {
    name: 'select',
    positionals: 'NODE…',
    summary: 'start the update of nodes in a manual pool',
    about:
      'Labels candidates as selected. All selected nodes are drained and updated at the same time. Nodes that are already selected stay unchanged.',
    flags: [...cluster, 'all', 'pool', 'yes', 'dry-run', 'exit-code'],
    example: 'kubectl inplace select gpu-1 --yes',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/select.js'),
  },
  {
    name: 'retry',
    positionals: 'NODE…',
    summary: 'retry the update of failed nodes',
    about: 'Drains the node again, then updates it to the current configuration of its pool.',
    flags: [...cluster, 'yes', 'dry-run'],
    example: 'kubectl inplace retry gpu-2 --yes',
    load: () => import('./commands/retry.js'),
  },
  {
    name: 'pause',
    positionals: 'POOL…',
    summary: 'stop starting new updates in a pool; running updates finish',
    about: 'Sets spec.paused on the InPlacePool, or on the MachineDeployments of the pool.',
    flags: [...cluster, 'dry-run', 'exit-code'],
    example: 'kubectl inplace pause workers -n shoot--dev--demo',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/pause.js'),
  },
  {
    name: 'resume',
    positionals: 'POOL…',
    summary: 'resume a paused pool',
    flags: [...cluster, 'dry-run', 'exit-code'],
    example: 'kubectl inplace resume workers -n shoot--dev--demo',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/pause.js'),
  },
  {
    name: 'features',
    summary: 'show the features that nodes declare, and where a pod can run',
    about:
      'With --pod, lists the nodes that can run the pod and what the others lack. With --kubelet-version, lists the pods that a kubelet update would affect.',
    flags: [...nodes, 'pod', 'kubelet-version', 'kubernetes-version'],
    example: 'kubectl inplace features --pod pod.yaml',
    exitCodes: { 1: 'no node can run the pod, or the update would strand pods' },
    load: () => import('./commands/features.js'),
  },
  {
    name: 'lint',
    summary: 'find stale or contradictory update labels and annotations on nodes',
    flags: nodes,
    example: 'kubectl inplace lint',
    exitCodes: { 1: 'problems were found' },
    load: () => import('./commands/lint.js'),
  },
  {
    name: 'manifests',
    positionals: 'controller|webhook|agent|conductor',
    summary: 'print the objects that install a component',
    about:
      'Pipe the output to kubectl apply. The controller needs --image and -n. The webhook also needs --kubernetes-version and --ca-file. The agent needs --pools; it runs as a systemd unit, so only its roles are printed. The conductor needs --image, -n and --pools, and takes a policy. With --in-place-pools, the controller comes with the CRD, and the agent with a DaemonSet that installs it, which needs --image and -n.',
    flags: [
      'image',
      'namespace',
      'config',
      'memory',
      'pools',
      'secrets',
      'no-heartbeat',
      'kubernetes-version',
      'ca-file',
      'tls-secret',
      ...(['in-place-pools', 'host-network', 'api-server', 'uninstall'] as const),
      'target-user',
      'target-secret',
      'for',
      'policy',
      ...policyFlags,
      'output',
    ],
    flagHelp: {
      namespace: "namespace to install in; the controller's may come from --config instead",
      'kubernetes-version': 'version of the API server that calls the webhook',
      output: 'yaml or json (default: yaml)',
    },
    formats: ['yaml', 'json'],
    example: 'kubectl inplace manifests controller --image registry.example/gardener-inplace:1 -n shoot--dev--demo',
    load: () => import('./commands/manifests.js'),
  },
  {
    name: 'config-secret',
    positionals: '[FILE]',
    summary: 'check a node config and print the Secret that node agents read',
    about:
      'For clusters without gardenlet. Pipe the output to kubectl apply. The file holds one OperatingSystemConfig, and the Secret gets its name. As in Gardener, the file mode 0755 is octal and 755 is decimal. Needs no cluster.',
    flags: ['filename', 'recursive', 'pool', 'output'],
    flagHelp: {
      filename: 'YAML or JSON file, or - for stdin',
      pool: 'worker pool, for the label of the Secret, and for its name if the config has none',
      output: 'yaml or json (default: yaml)',
    },
    formats: ['yaml', 'json'],
    example: 'kubectl inplace config-secret -f workers.yaml --pool workers',
    exitCodes: { 1: 'the config is not valid' },
    load: () => import('./commands/config-secret.js'),
  },
  {
    name: 'diagram',
    summary: 'print the phases of a node update as a diagram',
    flags: ['format'],
    example: 'kubectl inplace diagram --format svg > node.svg',
    load: () => import('./commands/diagram.js'),
  },
  {
    name: 'completion',
    positionals: 'bash|zsh|fish|kubectl',
    ignoresExtraArguments: true,
    summary: 'print a shell completion script',
    about:
      'Completes commands, flags and their values, pools, nodes, contexts and namespaces. To complete "kubectl inplace", set up the completion of kubectl itself, and save the script for kubectl as an executable named kubectl_complete-inplace on your PATH. The scripts for the shells complete "kubectl-inplace".',
    flags: [],
    example: [
      'kubectl inplace completion kubectl > ~/.local/bin/kubectl_complete-inplace',
      'chmod +x ~/.local/bin/kubectl_complete-inplace',
      'eval "$(kubectl-inplace completion bash)"',
    ].join('\n'),
    load: () => import('./commands/completion.js'),
  },
  {
    name: 'version',
    summary: 'print the version of the plugin',
    flags: [],
    example: 'kubectl inplace version',
    load: async () => ({ execute: async ({ stdout, version = 'unknown' }) => void stdout.write(`kubectl-inplace ${version}\n`) }),
  },
  {
    name: 'help',
    positionals: '[COMMAND]',
    ignoresExtraArguments: true,
    summary: 'show help for a command',
    flags: ['markdown'],
    example: 'kubectl inplace help select',
    load: () => import('./commands/help.js'),
  },
];
