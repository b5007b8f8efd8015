// Declares the commands that follow and control a rollout, with their flags and help texts.
import type { CommandGroup } from '../command-line/command.js';
import { policyFlags } from '../command-line/flags.js';
import { clusterFlags, nodeFlags, poolFlags } from './flag-sets.js';

const nothingChangedExitCode = { 3: 'nothing was changed (with --exit-code)' };

export const followCommands: CommandGroup = {
  title: 'Follow a rollout',
  commands: [
    {
      name: 'status',
      positionals: '[POOL]',
      ignoresExtraArguments: true,
      summary: 'show the progress of pools and what each node is waiting for',
      about: [
        'Start here. Without a pool, it shows all pools. With -o wide, the row of each node also has its versions and its reason in full. The target versions come from updated nodes. Until there is one, they come from the Secret of the node agents, if you may read it.',
        'LIMIT is how many nodes may be unavailable at once. The cluster of a Shoot does not store the settings of its pools, so STRATEGY and LIMIT can be unknown there.',
        'For an InPlacePool, -o wide adds the last report of each AGENT: up-to-date, outdated, error if it could not tell, or superseded if the pool has changed since. The sentences above the tables are for people, and their wording may change.',
        'To work without a cluster, save its objects with "kubectl get nodes,pods,pdb -A -o json" and pass the file with -f. Add inplacepools to that list if you use them. The kubelets of the control plane nodes then stand in for the version of the API servers.',
      ],
      flags: [...poolFlags, 'watch', 'wait', 'timeout'],
      switches: ['wait'],
      flagHelp: {
        wait: 'wait until the pools are complete; exit with 1 if one needs manual action',
      },
      example: [
        'kubectl inplace status',
        'kubectl inplace status gpu -o wide -n shoot--dev--demo',
        'kubectl inplace status workers --wait --timeout 4h',
      ].join('\n'),
      exitCodes: { 3: 'only nodes that are set aside are left (with --wait)' },
      load: () => import('../commands/status.js'),
    },
    {
      name: 'explain',
      positionals: 'NODE|POOL',
      summary: 'explain the state of a node or pool, and what to do about it',
      flags: poolFlags,
      example: 'kubectl inplace explain gpu-1',
      load: () => import('../commands/explain.js'),
    },
    {
      name: 'plan',
      positionals: '[POOL]',
      ignoresExtraArguments: true,
      summary: 'show what the controller would do next, without changing anything',
      flags: poolFlags,
      example: 'kubectl inplace plan -n shoot--dev--demo -o wide',
      load: () => import('../commands/plan.js'),
    },
    {
      name: 'lint',
      summary: 'find stale or contradictory update labels and annotations on nodes',
      about: [
        'Changes nothing. Use it after nodes were edited by hand. To see why a rollout waits or has failed, use status.',
      ],
      flags: nodeFlags,
      example: 'kubectl inplace lint',
      exitCodes: { 1: 'problems were found' },
      load: () => import('../commands/lint.js'),
    },
  ],
};

export const recoveryCommands: CommandGroup = {
  title: 'Hold back or recover a node',
  commands: [
    {
      name: 'hold',
      positionals: 'NODE…',
      summary: 'leave nodes out of rollouts for a while, or cancel a drain',
      about: [
        'Rollouts skip a held node and continue with the others, until the hold ends or you run release. If roll is draining the node, any hold cancels that drain. Other drains continue after a plain hold. If a node has failed or is gone, use set-aside.',
        'With --cancel-drain, a node that is being drained is uncordoned. Evicted pods do not return. The command refuses if the update has been ordered, if the node may be half updated, or if Gardener drains it. All nodes are checked first.',
        "Gardener's machine-controller-manager ignores holds in automatic pools. The command warns if that may apply, and says what can stop the pool.",
      ],
      flags: [...clusterFlags, 'until', 'reason', 'cancel-drain', 'dry-run', 'exit-code'],
      example: 'kubectl inplace hold gpu-3 --until 3d --reason "training run"',
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/hold.js'),
    },
    {
      name: 'release',
      positionals: 'NODE…',
      summary: 'end the hold on nodes, or return failed nodes without a pool to service',
      about: [
        'With --failed, it instead returns a failed node to service after its InPlacePool was deleted or has stopped selecting it. While a pool selects the node, use retry.',
      ],
      flags: [...clusterFlags, 'failed', 'dry-run', 'exit-code'],
      example: 'kubectl inplace release gpu-3',
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/hold.js'),
    },
    {
      name: 'retry',
      positionals: 'NODE…',
      summary: 'retry the update of failed nodes',
      about: [
        'Drains the node again, then updates it to the current configuration of its pool. Fix the cause first; explain shows why the update failed. All nodes are checked first: if one cannot be retried, none is.',
        'Under runNodeRollout, it also takes over an update whose process is silent. Confirm that only if the process is gone.',
        'On a control plane node of a self-hosted Shoot, it asks gardenlet for the drain and the update.',
      ],
      flags: [...clusterFlags, 'yes', 'dry-run'],
      example: 'kubectl inplace retry gpu-2 --yes',
      load: () => import('../commands/retry.js'),
    },
    {
      name: 'set-aside',
      positionals: 'NODE',
      summary: 'let a rollout continue although a node has failed or is gone',
      about: [
        'A node that has failed, is degraded or has disappeared blocks the rollout of its pool. If retry cannot help, set the node aside: the rollout then leaves it as it is and continues with the other nodes. Say why with --because:',
        'Use gone for a node that will not come back. Its Node may already be deleted. This ends when a new node of the same name joins the pool.',
        'Use repair for a node that stays down or failed for a while. This lasts until you run the command with --undo.',
        'Use accepted for a node that is in service, although it is degraded since its update. This ends with the next update of the node.',
        'A rollout also stops if a workload fails on updated nodes. To continue anyway, pass the workload as NAMESPACE/NAME in place of the node, with --because accepted. The output of status has that command. To name a Machine, write Machine/NAME with a capital M.',
      ],
      flags: [...clusterFlags, 'because', 'reason', 'undo', 'pool', 'dry-run', 'exit-code'],
      flagHelp: {
        undo: 'include the node in the rollout again',
        pool: 'pool of the node, if it is in several pools or was the last node of its pool',
      },
      example: [
        'kubectl inplace set-aside gpu-3 --because repair --reason "waiting for a mainboard"',
        'kubectl inplace set-aside gpu-3 --undo',
      ].join('\n'),
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/set-aside.js'),
    },
  ],
};

export const steeringCommands: CommandGroup = {
  title: 'Start or pause updates',
  commands: [
    {
      name: 'roll',
      positionals: 'POOL',
      summary: 'update all nodes of a manual pool, a few at a time',
      about: [
        "In a manual pool of a Shoot, no node is updated until it is selected. This command drains each node and then selects it. It starts no update while --max-unavailable nodes are unavailable for any reason. It needs access to the Shoot's cluster only.",
        'That cluster does not show whether a pool is manual, so check the Shoot first. Gardener updates an automatic pool regardless of roll.',
        'After Ctrl-C, drains are canceled and their nodes uncordoned, and running updates finish. Run the command again to continue with the same policy. A flag changes one setting of that policy, and --policy replaces it. Once a rollout is complete, its policy is not reused.',
        'After a crash, the next run continues an unfinished drain, even outside the window. If several processes roll one pool, each follows only its own policy.',
        'If requests to the API server fail, roll retries for ten minutes, or for two at its start. In that time, you can renew an expired kubeconfig. A wrong address or login at the start fails at once, unless you pass --follow.',
        'An InPlacePool needs no roll, because its controller selects the nodes.',
      ],
      flags: [
        ...clusterFlags,
        'policy',
        ...policyFlags,
        'wait',
        'follow',
        'probe-port',
        'yes',
        'dry-run',
      ],
      flagHelp: {
        wait: 'how long to wait for the first node that needs an update (default: 0s)',
        follow: 'keep running, and roll the pool whenever nodes need an update',
      },
      example: 'kubectl inplace roll gpu --max-unavailable 2 --order zone-by-zone --dry-run=client',
      exitCodes: {
        1: 'there was an error, or the rollout stopped and needs manual action',
        3: 'only nodes that are held or set aside are left',
      },
      load: () => import('../commands/roll.js'),
    },
    {
      name: 'select',
      positionals: 'NODE…',
      summary: 'start the update of nodes in a manual pool',
      about: [
        'In a manual pool, a node that needs an update waits until you select it. Without Gardener, selected nodes take turns, by default one at a time, and wait for protected pods. In a Shoot, they are all drained and updated at the same time; to update a few at a time, use roll. Nodes that are already selected stay unchanged.',
        'Windows and canaries do not apply to a node that you select. If roll is running, it skips the checks before that node, and calls the hooks before it although the drain has begun. The checks after the node still run.',
      ],
      flags: [...clusterFlags, 'all', 'pool', 'yes', 'dry-run', 'exit-code'],
      flagHelp: { all: 'select every node that waits for an update in a manual pool' },
      example: 'kubectl inplace select gpu-1 --yes',
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/select.js'),
    },
    {
      name: 'request',
      positionals: 'NODE…',
      summary: 'have an InPlacePool update nodes that are up to date',
      about: [
        "The pool treats the node as outdated, once: it drains the node, runs its commands, and reboots it unless the pool has reboot: Never. The pool's maxUnavailable, window, checks and hooks apply, and status shows what the request waits for.",
        'A request waits while the pool is paused, or stopped by a failing application. It waits while the node is not Ready, or has been unhealthy since its last update. It also waits while the node is still needed as a canary, and by default while it is cordoned.',
        'In a manual pool, also select the node. The node does not become a canary, and a stopped rollout stays stopped.',
      ],
      flags: [...clusterFlags, 'pool', 'reason', 'undo', 'yes', 'dry-run', 'exit-code'],
      flagHelp: {
        pool: 'pool that updates the node, if it is in several pools',
        undo: 'withdraw the request, unless the drain has ended',
      },
      example: [
        'kubectl inplace request metal-1 --reason "GPU error" --yes',
        'kubectl inplace request metal-1 --undo',
      ].join('\n'),
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/request.js'),
    },
    {
      name: 'pause',
      positionals: 'POOL…',
      summary: 'stop starting new updates in a pool; running updates finish',
      about: [
        'The pause lasts until you run resume. It sets spec.paused on the InPlacePool, or on the MachineDeployments of the pool. If a program updates the pool with the library function runNodeRollout, the pause is noted on its Lease.',
        "A pause does not stop roll. The MachineDeployments of a Shoot are in its seed, so the Shoot's kubeconfig is not enough to pause a pool.",
      ],
      flags: [...clusterFlags, 'dry-run', 'exit-code'],
      example: 'kubectl inplace pause workers -n shoot--dev--demo',
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/pause.js'),
    },
    {
      name: 'resume',
      positionals: 'POOL…',
      summary: 'let a paused pool start updates again',
      flags: [...clusterFlags, 'dry-run', 'exit-code'],
      example: 'kubectl inplace resume workers -n shoot--dev--demo',
      exitCodes: nothingChangedExitCode,
      load: () => import('../commands/pause.js'),
    },
  ],
};
