import type { Command } from './command-line/command.js';
import type { FlagName } from './command-line/flags.js';
import { Problem } from './problem/problem.js';
import { policyFlags } from './command-line/flags.js';

type Flags = readonly FlagName[];

const cluster = ['kubeconfig', 'target-kubeconfig', 'context', 'namespace', 'all-namespaces', 'request-timeout'] as const satisfies Flags;
const garden = ['kubeconfig', 'context', 'namespace', 'request-timeout'] as const satisfies Flags;
const pools = [...cluster, 'filename', 'output', 'policy'] as const satisfies Flags;
const nodes = [...cluster, 'filename', 'output'] as const satisfies Flags;
const rules = ['cloudprofile', 'strict', 'vocabulary', 'feature-gates', 'output'] as const satisfies Flags;

/** Every command: what `--help`, `docs/cli.md` and completions are printed from. */
export const commands: readonly Command[] = [
  {
    name: 'validate',
    positionals: '[FILE…]',
    summary: 'check manifests before they are created or updated',
    about:
      'Checks field names and types, versions, pools, images, kubelet settings and rotations, offline. Add --old to check an update, and --cloudprofile to check that the versions are offered.',
    flags: ['filename', 'old', 'namespace', ...rules],
    example: 'kubectl inplace validate -f new.yaml --old shoot.yaml --cloudprofile cloudprofile.yaml',
    exitCodes: { 1: 'an object is not valid' },
    load: () => import('./commands/validate.js'),
  },
  {
    name: 'path',
    positionals: '[PROFILE]',
    summary: 'find the shortest allowed upgrade path between two sets of versions',
    flags: ['cloudprofile', 'from', 'to', 'output'],
    example: 'kubectl inplace path --cloudprofile cloudprofile.yaml --from 1.34.8,gardenlinux:1443.8.0 --to 1.36.2,gardenlinux:1592.4.0',
    exitCodes: { 1: 'there is no allowed upgrade path' },
    load: () => import('./commands/path.js'),
  },
  {
    name: 'impact',
    positionals: '[SHOOT]',
    summary: 'show what a Shoot change does to the nodes of each pool',
    about: 'With -f, the garden cluster defaults and validates the manifest in a dry run. With --old and --new, only files are read.',
    flags: ['filename', 'old', 'new', ...rules, ...garden],
    example: 'kubectl inplace impact --old shoot.yaml --new new.yaml --cloudprofile cloudprofile.yaml',
    exitCodes: { 1: 'the change is not allowed' },
    load: () => import('./commands/impact.js'),
  },
  {
    name: 'next',
    positionals: '[SHOOT]',
    summary: "show which versions Gardener's maintenance will apply, and when",
    about: 'Reads the Shoot and its CloudProfile from the garden, or from files with -f and --cloudprofile.',
    flags: ['filename', 'cloudprofile', 'output', ...garden],
    example: 'kubectl inplace next demo -n garden-dev',
    load: () => import('./commands/next.js'),
  },
  {
    name: 'status',
    positionals: '[POOL]',
    summary: 'show the progress of pools and what each node is waiting for',
    flags: [...pools, 'watch'],
    example: 'kubectl inplace status -n shoot--dev--demo --watch',
    load: () => import('./commands/status.js'),
  },
  {
    name: 'explain',
    positionals: 'NODE|POOL',
    summary: 'explain the state of a node or pool, and what to do about it',
    flags: pools,
    example: 'kubectl inplace explain worker-1 -n shoot--dev--demo',
    load: () => import('./commands/explain.js'),
  },
  {
    name: 'drain-check',
    positionals: '[POOL|NODE]',
    summary: 'list the pods that a drain would disrupt or wait for',
    about:
      'Finds bare pods, single replicas, do-not-disturb annotations, blocking disruption budgets, finalizers, long grace periods, local data, and features that no other node declares. During a rollout, only nodes that still need the update are checked. Changes nothing.',
    flags: [...pools, 'kubernetes-version', 'fail-on'],
    example: 'kubectl inplace drain-check workers',
    exitCodes: { 1: 'a pod blocks the drain, or has the effect given with --fail-on' },
    load: () => import('./commands/drain-check.js'),
  },
  {
    name: 'plan',
    positionals: '[POOL]',
    summary: 'show what the controller would do next, without changing anything',
    flags: pools,
    example: 'kubectl inplace plan -n shoot--dev--demo -o wide',
    load: () => import('./commands/plan.js'),
  },
  {
    name: 'simulate',
    positionals: '[POOL]',
    summary: 'forecast a rollout: which nodes are updated when, and when it ends',
    about:
      'Assumes that every update succeeds and that pods leave when they are evicted. Changes nothing. A manual pool that you name is forecast as roll would update it.',
    flags: [...pools, ...policyFlags, 'minutes-per-node'],
    example: 'kubectl inplace simulate -f objects.yaml --minutes-per-node 15',
    load: () => import('./commands/simulate.js'),
  },
  {
    name: 'roll',
    positionals: 'POOL',
    summary: 'update all nodes of a manual pool, a few at a time',
    about:
      'Needs access to the nodes only. No node starts while --max-unavailable nodes are away for any reason. After Ctrl-C, running updates finish, and the next call continues with the same policy.',
    flags: [...cluster, 'policy', ...policyFlags, 'wait', 'follow', 'yes', 'dry-run'],
    example: 'kubectl inplace roll gpu --canary 1 --soak 1h --dry-run=client',
    exitCodes: { 1: 'the rollout stopped and needs attention', 3: 'only held nodes are left' },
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
    name: 'select',
    positionals: 'NODE…',
    summary: 'start the update of nodes in a manual pool',
    about:
      'Labels candidates as selected. All selected nodes are drained and updated at the same time. Nodes that are already selected stay unchanged.',
    flags: [...cluster, 'all', 'pool', 'yes', 'dry-run', 'exit-code'],
    example: 'kubectl inplace select worker-1 worker-2 -n shoot--dev--demo',
    exitCodes: { 3: 'nothing was changed (with --exit-code)' },
    load: () => import('./commands/select.js'),
  },
  {
    name: 'retry',
    positionals: 'NODE…',
    summary: 'retry the update of failed nodes',
    about: 'Drains the node again, then updates it to the current configuration of its pool.',
    flags: [...cluster, 'yes', 'dry-run'],
    example: 'kubectl inplace retry worker-1 -n shoot--dev--demo',
    load: () => import('./commands/retry.js'),
  },
  {
    name: 'pause',
    positionals: 'POOL…',
    summary: 'stop starting new updates in a pool; running updates finish',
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
      'Pipe the output to kubectl apply. The controller needs --image and -n. The webhook also needs --kubernetes-version and --ca-file. The agent needs --pools; it runs as a systemd unit, so only its roles are printed. The conductor needs --image, -n and --pools, and takes a policy.',
    flags: [
      'image',
      'namespace',
      'config',
      'memory',
      'pools',
      'secrets',
      'kubernetes-version',
      'ca-file',
      'tls-secret',
      'target-user',
      'target-secret',
      'for',
      'policy',
      ...policyFlags,
      'output',
    ],
    example: 'kubectl inplace manifests controller --image registry.example/gardener-inplace:1 -n shoot--dev--demo',
    load: () => import('./commands/manifests.js'),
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
    summary: 'print a shell completion script',
    about: 'To complete "kubectl inplace", save the script for kubectl as an executable named kubectl_complete-inplace on your PATH.',
    flags: [],
    example: 'eval "$(kubectl-inplace completion bash)"',
    load: () => import('./commands/completion.js'),
  },
  {
    name: 'help',
    positionals: '[COMMAND]',
    summary: 'show help for a command',
    flags: ['markdown'],
    example: 'kubectl inplace help select',
    load: () => import('./commands/help.js'),
  },
];

/** The command of that name; a `Problem` where there is none. */
export function commandNamed(name: string): Command {
  const command = commands.find((row) => row.name === name);
  if (command !== undefined) return command;
  throw new Problem('USAGE', {
    where: 'kubectl inplace',
    detail: `unknown command ${JSON.stringify(name)}`,
    help: `commands: ${commands.map((row) => row.name).join(', ')}`,
  });
}
