// Declares the commands that show what an update would do, with their flags and help texts.
import type { CommandGroup } from '../command-line/command.js';
import { policyFlags } from '../command-line/flags.js';
import { gardenFlags, nodeFlags, poolFlags, ruleFlags } from './flag-sets.js';

export const previewCommands: CommandGroup = {
  title: 'Check before an update',
  commands: [
    {
      name: 'validate',
      positionals: '[FILE…]',
      summary: 'check manifests before they are created or updated',
      about: [
        'Checks field names and types, versions, pools, images, kubelet settings and rotations. Needs no cluster. Add --old to check an update. A Shoot needs its CloudProfile, in the same files or from --cloudprofile, unless the update changes nothing that a profile offers.',
        "Gardener's defaults are filled in first. Incomplete versions get the values that Gardener would choose today, so pass the stored Shoot as --old if you have it. The manifest is then merged into it, as in impact. An existing pool keeps its image if the manifest leaves it out.",
        'The plugin knows the fields of Gardener from 1.113 up to the supported version. A feature gate that the Kubernetes version lacks counts as an unknown field. An unknown field passes only if the old Shoot has the same value.',
        'If the files also contain nodes and pods, an InPlacePool is checked against them.',
      ],
      flags: ['filename', 'recursive', 'old', 'namespace', ...ruleFlags],
      example:
        'kubectl inplace validate -f new.yaml --old shoot.yaml --cloudprofile cloudprofile.yaml',
      exitCodes: { 1: 'an object is not valid' },
      load: () => import('../commands/validate.js'),
    },
    {
      name: 'drain-check',
      positionals: '[POOL|NODE]',
      summary: 'list the pods that a drain would disrupt or wait for',
      about: [
        'Finds pods without a controller, single replicas, running jobs, do-not-disturb annotations, blocking PodDisruptionBudgets, replacements that no node has room for, finalizers, long grace periods, local data, and pods that need a feature which no other node declares. During a rollout, only nodes that still need the update are checked. Changes nothing.',
        "Without a name, it checks all in-place pools, or else all nodes. Each node is checked as if no other were drained, and admission webhooks are not called. In a Shoot's manual pool, it assumes that you select the nodes, unless roll has begun a rollout.",
        'For each pool, it also counts how many nodes the cluster can spare at once, and reports a larger maxUnavailable. That does not change the exit code.',
      ],
      flags: [...poolFlags, 'kubernetes-version', 'fail-on'],
      example: 'kubectl inplace drain-check workers',
      exitCodes: { 1: 'a pod blocks the drain, or has the effect given with --fail-on' },
      load: () => import('../commands/drain-check.js'),
    },
    {
      name: 'simulate',
      positionals: '[POOL]',
      ignoresExtraArguments: true,
      summary: 'forecast a rollout: which nodes are updated when, and when it ends',
      about: [
        'Assumes that every update succeeds, and that pods leave unless their PodDisruptionBudget allows no disruption. Checks and hooks succeed, evicted pods are ready at once, and nodes that have failed or are down stay so. A node whose wait has no known end is listed as not updated. Changes nothing.',
        'If you name a manual pool, the forecast shows how roll would update it, with the last policy that roll used. An InPlacePool is forecast with its own policy. Flags change single keys of that policy, and --policy replaces it.',
        'Each pool is forecast separately, without the future updates of other pools on shared nodes. For a new kubernetesVersion, it names the pods that need a feature which the new kubelet does not declare.',
        'It names the PodDisruptionBudget or pod that costs most time, and counts spare nodes as drain-check does. The times do not allow for a lack of room.',
      ],
      flags: [...poolFlags, ...policyFlags, 'minutes-per-node'],
      example: 'kubectl inplace simulate -f objects.json --minutes-per-node 15',
      load: () => import('../commands/simulate.js'),
    },
    {
      name: 'features',
      summary: 'show the features that nodes declare, and where a pod can run',
      about: [
        'A kubelet lists the Kubernetes features that it supports in the status of its Node, and some pods need one of them. With --pod, lists the nodes that can run the pod and what the others lack. With --kubelet-version, lists the pods that a kubelet update would affect.',
      ],
      flags: [...nodeFlags, 'pod', 'kubelet-version', 'kubernetes-version'],
      example: 'kubectl inplace features --pod pod.yaml',
      exitCodes: { 1: 'no node can run the pod, or the update would leave pods without a node' },
      load: () => import('../commands/features.js'),
    },
  ],
};

export const shootCommands: CommandGroup = {
  title: 'Plan the upgrade of a Gardener Shoot',
  commands: [
    {
      name: 'impact',
      positionals: '[SHOOT|PROFILE]',
      summary: 'show what a change of Shoots or a CloudProfile does to each pool',
      about: [
        'With -f, the garden cluster validates the manifests in a dry run. With --old and --new, only files or folders are read. Labels, annotations other than operations, and settings of the control plane and add-ons are not compared. An operation in the maintenance annotation counts in the table, although it waits for the next window.',
        'With -f, or if --old is the output of kubectl get, your manifest is merged into the stored Shoot as by kubectl apply. To check a kubectl replace, pass an edited copy of that output as --new, and keep its last-applied-configuration annotation. Such a copy is not merged.',
        'For a CloudProfile, the answer covers every Shoot that uses it: those of the garden, or those of the files and --shoots. It opens with the drains that the change causes on each day. -o wide lists them by project.',
        'For a pull request, pass the folders of its two branches. With --shoots, each change is applied to the stored Shoot. -o markdown prints a comment.',
      ],
      flags: ['filename', 'recursive', 'old', 'new', 'shoots', ...ruleFlags, ...gardenFlags],
      flagHelp: {
        recursive: 'has no effect, because subfolders are always read',
        old: 'the Shoots and profiles before the change; a folder may be empty',
        new: 'the Shoots and profiles after the change',
        output: 'table, wide, json, yaml, html or markdown (default: table)',
      },
      formats: ['table', 'wide', 'json', 'yaml', 'html', 'markdown'],
      example:
        'kubectl inplace impact --old shoot.yaml --new new.yaml --cloudprofile cloudprofile.yaml',
      exitCodes: {
        1: 'the change is not allowed, strands a pool or makes a maintenance fail, or a Shoot could not be checked',
      },
      load: () => import('../commands/impact.js'),
    },
    {
      name: 'path',
      positionals: '[PROFILE|SHOOT]',
      summary: 'find the shortest allowed upgrade path between two sets of versions',
      about: [
        'Starts at the versions of a Shoot (-f), or at those in --from. If the files contain several Shoots, name one as the argument. Without -f, the argument names one of several CloudProfiles.',
        'Each step is checked as by validate. If something else must change first, such as the image of another pool, the output names that field.',
      ],
      flags: ['filename', 'recursive', 'namespace', 'pool', 'cloudprofile', 'from', 'to', 'output'],
      flagHelp: {
        namespace: 'namespace of the Shoot, if the files contain several with the same name',
        pool: 'pool of the Shoot, if its pools differ in their versions',
      },
      example: [
        'kubectl inplace path -f shoot.yaml --cloudprofile cloudprofile.yaml --to 1.36',
        'kubectl inplace path --cloudprofile cloudprofile.yaml --from 1.34.8,gardenlinux:1443.8.0 --to 1.36.2,gardenlinux:1592.4.0',
      ].join('\n'),
      exitCodes: { 1: 'there is no allowed upgrade path' },
      load: () => import('../commands/path.js'),
    },
    {
      name: 'next',
      positionals: '[SHOOT]',
      summary: "show which versions Gardener's maintenance will apply, and when",
      about: [
        'Reads the Shoot and its CloudProfile from the garden, or from files or folders with -f and --cloudprofile. Assumes that neither changes.',
        'Also lists the operations in the annotation maintenance.gardener.cloud/operation. If Gardener refuses one of them, it updates no version in that window either. That depends on the status, so pass the stored Shoot. With -o json or yaml, the operations go to stderr.',
      ],
      flags: ['filename', 'recursive', 'cloudprofile', 'output', ...gardenFlags],
      example: 'kubectl inplace next demo -n garden-dev',
      exitCodes: { 1: 'one of several Shoots could not be checked' },
      load: () => import('../commands/next.js'),
    },
  ],
};
