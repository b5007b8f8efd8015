// Declares the commands that install the components and those about the plugin itself, with their
// flags and help texts.
import type { CommandGroup } from '../command-line/command.js';
import { policyFlags } from '../command-line/flags.js';

export const installCommands: CommandGroup = {
  title: 'Install and configure',
  commands: [
    {
      name: 'manifests',
      positionals: 'controller|webhook|agent|conductor',
      summary: 'print the objects that install a component',
      about: [
        'Pipe the output to kubectl apply.',
        'The controller needs --image and -n. The webhook also needs --kubernetes-version and --ca-file. The agent needs --pools. It runs as a systemd unit, so only its roles are printed. The component "conductor" runs "kubectl inplace roll" as a Deployment. It needs --image, -n and --pools, and takes a policy. Its pod has 512Mi by default, and may run on the pool that it updates.',
        'For a cluster without Gardener, add --in-place-pools. The controller then comes with the CRD, and the webhook can make its own certificate. The agent comes with a DaemonSet that installs it, which needs --image and -n.',
      ],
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
        'in-place-pools',
        'host-network',
        'api-server',
        'uninstall',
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
      example:
        'kubectl inplace manifests controller --image registry.example/gardener-inplace:1 -n shoot--dev--demo',
      load: () => import('../commands/manifests.js'),
    },
    {
      name: 'config-secret',
      positionals: '[FILE]',
      summary: 'check a node config and print the Secret that node agents read',
      about: [
        'In a Shoot, gardenlet writes this Secret. Use this command in a cluster without gardenlet, and pipe the output to kubectl apply. It reads only the file.',
        'The file contains one OperatingSystemConfig, and the Secret gets its name. As in Gardener, the file mode 0755 is octal and 755 is decimal. A mode such as 755 is refused.',
      ],
      flags: ['filename', 'recursive', 'pool', 'output'],
      flagHelp: {
        filename: 'YAML or JSON file, or - for stdin',
        pool: 'worker pool, for the label of the Secret, and for its name if the config has none',
        output: 'yaml or json (default: yaml)',
      },
      formats: ['yaml', 'json'],
      example: 'kubectl inplace config-secret -f workers.yaml --pool workers',
      exitCodes: { 1: 'the config is not valid' },
      load: () => import('../commands/config-secret.js'),
    },
  ],
};

export const otherCommands: CommandGroup = {
  title: 'Other commands',
  commands: [
    {
      name: 'diagram',
      summary: 'print the phases of a node update as a diagram',
      flags: ['format'],
      example: 'kubectl inplace diagram --format svg > node.svg',
      load: () => import('../commands/diagram.js'),
    },
    {
      name: 'completion',
      positionals: 'bash|zsh|fish|kubectl',
      ignoresExtraArguments: true,
      summary: 'print a shell completion script',
      about: [
        'Completes commands, flags and their values, pools, nodes, contexts and namespaces. To complete "kubectl inplace", set up the completion of kubectl itself, and save the script for kubectl as an executable named kubectl_complete-inplace on your PATH. The scripts for the shells complete "kubectl-inplace".',
      ],
      flags: [],
      example: [
        'kubectl inplace completion kubectl > ~/.local/bin/kubectl_complete-inplace',
        'chmod +x ~/.local/bin/kubectl_complete-inplace',
        'eval "$(kubectl-inplace completion bash)"',
      ].join('\n'),
      load: () => import('../commands/completion.js'),
    },
    {
      name: 'version',
      summary: 'print the version of the plugin',
      flags: [],
      example: 'kubectl inplace version',
      load: async () => ({
        execute: async ({ stdout, version = 'unknown' }) => {
          stdout.write(`kubectl-inplace ${version}\n`);
        },
      }),
    },
    {
      name: 'help',
      positionals: '[COMMAND]',
      ignoresExtraArguments: true,
      summary: 'show help for a command',
      about: [
        'Flags work as in kubectl, before or after the command. A command that needs no cluster ignores connection flags before its name, so a shell alias may contain them. --dry-run alone means --dry-run=client. The output is never colored.',
        'You can write names as kubectl prints them, such as node/NAME or inplacepool/NAME. machine/NAME means the node of that Machine, and machinedeployment/NAME or machineset/NAME means the whole pool. A plain name that fits both a pool and a node means the pool. NAMESPACE/POOL sets the namespace for all arguments, except in roll and set-aside.',
        'A flag that reads objects takes files, folders, or - for stdin, separated by commas. Files contain JSON or YAML, with any number of documents and Lists. If an object is in two files, the first copy counts, but validate checks both. Two different copies of the Shoot in question are an error. Render Helm charts and kustomizations first. YAML is read as by kubectl, so yes and no are booleans, but a repeated key is an error.',
      ],
      flags: ['markdown'],
      example: 'kubectl inplace help select',
      load: () => import('../commands/help.js'),
    },
  ],
};
