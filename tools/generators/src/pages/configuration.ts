import { admissionConfigSchema, admissionAccess } from '@gardener-inplace/admission';
import { controllerConfigSchema, controllerManifests } from '@gardener-inplace/controller';
import type { AccessRule, ConfigSchema, Manifest } from '@gardener-inplace/kube-runtime';
import { agentConfigSchema, agentManifests } from '@gardener-inplace/node-agent';
import { item, page } from '../markdown.js';
import type { Generated } from '../output.js';

function typeOf({ type, title, enum: values, items }: ConfigSchema): string {
  if (values) return values.map((value) => `\`${String(value)}\``).join(', ');
  if (items?.enum) return `a list of ${typeOf(items)}`;
  return title ?? (type === 'boolean' ? 'true or false' : type === 'array' ? 'a list' : 'an object');
}

const keysOf = ({ properties = {}, required = [] }: ConfigSchema, level = 0, siblings: ConfigSchema['properties'] = {}): string[] =>
  Object.entries(properties).flatMap(([key, schema]) => {
    if (Object.hasOwn(siblings, key)) return [];
    if (schema.description === undefined) throw new Error(`the key ${key} has no description`);
    const text = `\`${key}\` (${required.includes(key) ? 'required; ' : ''}${typeOf(schema)}): ${schema.description}`;
    const checks = key === 'hooks' ? properties['checks']?.items?.properties : undefined;
    return [
      ...item(`${text}${checks ? ' A hook has the keys of a check but `query`, and these:' : ''}`, level),
      ...keysOf(schema.items ?? schema, level + 1, checks),
    ];
  });

const rulesOf = (place: string, rules: readonly AccessRule[]): string[] => [
  `- ${place}:`,
  ...rules.flatMap(({ resources, resourceNames, verbs }) => {
    const names = resourceNames ? ` named \`${resourceNames.join('`, `')}\`` : '';
    return item(`${resources.join(', ')}${names}: ${verbs.join(', ')}`, 1);
  }),
];

const rolesOf = (manifests: readonly Manifest[], cluster = ''): string[] =>
  manifests.flatMap(({ metadata, rules }) =>
    rules ? rulesOf(`${metadata?.namespace ? `In \`${metadata.namespace}\`` : 'Cluster-wide'}${cluster}`, rules as AccessRule[]) : [],
  );

const pools = ['workers'];
const config = { namespace: 'shoot--dev--demo', policy: { window: 'shoot', hooks: [{ name: 'chat', secret: 'ops/chat' }] } } as const;
const { control, target } = controllerManifests({ image: 'image', config, pools, target: { user: 'user', secret: 'secret' } });

const section = (title: string, lines: readonly string[]): string => `${title}\n\n${lines.join('\n')}\n`;

const sections = (): string[] => [
  section('# Configuration', [
    'Each program reads one YAML or JSON file of at most 1 MiB at startup: `--config FILE`. Unknown keys are errors, and all',
    'errors are reported at once. `--check` checks the file and exits. Durations are written like `90s`, `10m` or `1h30m`.',
    '',
    'The packages export the JSON Schemas as `controllerConfigSchema`, `admissionConfigSchema` and `agentConfigSchema`.',
  ]),
  section('## Controller', keysOf(controllerConfigSchema)),
  section('## Webhook', keysOf(admissionConfigSchema)),
  section('## Node agent', keysOf(agentConfigSchema)),
  section('## Roles', ['What `kubectl inplace manifests` grants for the pool `workers`, with every optional feature turned on.']),
  section('### Roles of the controller', [...rolesOf(control, ', where the machines are'), ...rolesOf(target, ', where the nodes are')]),
  section('### Roles of the webhook', rulesOf('Cluster-wide', admissionAccess())),
  section('### Roles of the node agent', rolesOf(agentManifests({ pools }))),
];

export const configuration = (): Generated => ({
  outputs: [page('docs/reference/configuration.md', 'the schemas and roles of the programs', sections())],
});
