import { admissionConfigSchema } from '@gardener-inplace/admission';
import { admissionAccess } from '@gardener-inplace/admission/internal';
import { controllerConfigSchema, controllerManifests } from '@gardener-inplace/controller';
import type { AccessRule, ConfigSchema, Manifest } from '@gardener-inplace/kube-runtime';
import { agentConfigSchema, agentManifests } from '@gardener-inplace/node-agent';
import { blocks, item, page, prose } from '../markdown.js';
import type { Generated } from '../output.js';
import { listFields, fieldTable } from './field-tables.js';

/** A policy has a page of its own. */
function renderKeys(schema: ConfigSchema): string[] {
  const fields = listFields(schema).filter(({ path }) => !path.startsWith('policy.'));
  return fieldTable(fields, ({ path }) =>
    path === 'policy' ? 'See [Policy fields](policy.md).' : '',
  );
}

const renderAccessRules = (place: string, rules: readonly AccessRule[]): string[] => [
  `- ${place}:`,
  ...rules.flatMap(({ resources, resourceNames, verbs }) => {
    const names = resourceNames ? ` named \`${resourceNames.join('`, `')}\`` : '';
    return item(`${resources.join(', ')}${names}: ${verbs.join(', ')}`, 1);
  }),
];

const renderRoles = (manifests: readonly Manifest[], cluster = ''): string[] =>
  manifests.flatMap(({ metadata, rules }) => {
    if (!rules) return [];
    const scope = metadata?.namespace ? `In \`${metadata.namespace}\`` : 'Cluster-wide';
    return renderAccessRules(`${scope}${cluster}`, rules as AccessRule[]);
  });

const samplePools = ['workers'];
const config = {
  namespace: 'shoot--dev--demo',
  policy: { window: 'shoot', hooks: [{ name: 'chat', secret: 'ops/chat' }] },
} as const;
const { control, target } = controllerManifests({
  image: 'image',
  config,
  pools: samplePools,
  target: { user: 'user', secret: 'secret' },
});

const sections = (): string[] =>
  blocks(
    ['# Configuration files'],
    prose(`The controller, the admission webhook and the node agent each read one configuration file at startup. This page lists the keys of
      these files, and the RBAC permissions of each program. If you install with Helm, the chart writes the files from its
      [values](chart-values.md).

      Pass the file with \`--config FILE\`. It may be YAML or JSON, and at most 1 MiB. The encoding must be UTF-8, or UTF-16 with
      a byte order mark. An unknown key is an error, and the program reports all errors at once. Add \`--check\` to check the file and exit. Write durations like \`90s\`, \`10m\` or \`1h30m\`.

      The packages export the JSON Schemas as \`controllerConfigSchema\`, \`admissionConfigSchema\` and \`agentConfigSchema\`.`),
    ['## Controller'],
    prose(
      'The controller selects the nodes to update, drains them, and uncordons them after the update.',
    ),
    renderKeys(controllerConfigSchema),
    ['## Webhook'],
    prose('The admission webhook refuses changes that break a [validation rule](rules.md).'),
    renderKeys(admissionConfigSchema),
    ['## Node agent'],
    prose(`The node agent runs on each host and carries out the update. In this table, "a config" is an OperatingSystemConfig, in which
      Gardener describes the files and systemd units of a node.`),
    renderKeys(agentConfigSchema),
    ['## Roles'],
    prose(`These are the RBAC permissions that \`kubectl inplace manifests\` grants for a Shoot's pool named \`workers\`, with every optional
      feature turned on. [Permissions and security](permissions.md) gives an overview.`),
    ['### Roles of the controller'],
    [
      ...renderRoles(control, ', where the machines are'),
      ...renderRoles(target, ', where the nodes are'),
    ],
    ['### Roles of the webhook'],
    renderAccessRules('Cluster-wide', admissionAccess()),
    ['### Roles of the node agent'],
    renderRoles(agentManifests({ pools: samplePools })),
  );

export const configuration = (): Generated => ({
  outputs: [
    page('docs/reference/configuration.md', 'the schemas and roles of the programs', sections()),
  ],
});
