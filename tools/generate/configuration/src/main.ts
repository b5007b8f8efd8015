import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { admissionConfigSchema, admissionAccess } from '@gardener-inplace/admission';
import { controllerConfigSchema, controllerManifests } from '@gardener-inplace/controller';
import type { AccessRule, ConfigSchema, Manifest } from '@gardener-inplace/kube-runtime';
import { agentConfigSchema, agentManifests } from '@gardener-inplace/node-agent';

const command = 'pnpm --filter configuration generate';

/** A list item, wrapped at 120 characters. No line starts with a number, which Markdown might read as another list. */
function item(indent: string, text: string): string[] {
  const lines = [`${indent}-`];
  for (const word of text.split(/ (?!\d)/)) {
    if (`${lines.at(-1)} ${word}`.length > 120) lines.push(`${indent} `);
    lines[lines.length - 1] += ` ${word}`;
  }
  return lines;
}

function typeOf({ type, title, enum: values, items }: ConfigSchema): string {
  if (values) return values.map((value) => `\`${String(value)}\``).join(', ');
  if (items?.enum) return `a list of ${typeOf(items)}`;
  return title ?? (type === 'boolean' ? 'true or false' : type === 'array' ? 'a list' : 'an object');
}

const keysOf = ({ properties = {}, required = [] }: ConfigSchema, indent = ''): string[] =>
  Object.entries(properties).flatMap(([key, schema]) => {
    if (schema.description === undefined) throw new Error(`the key ${key} has no description`);
    const text = `\`${key}\` (${required.includes(key) ? 'required; ' : ''}${typeOf(schema)}): ${schema.description}`;
    return [...item(indent, text), ...keysOf(schema.items ?? schema, `${indent}  `)];
  });

const rulesOf = (place: string, rules: readonly AccessRule[]): string[] => [
  `- ${place}:`,
  ...rules.flatMap(({ resources, resourceNames, verbs }) => {
    const names = resourceNames ? ` named \`${resourceNames.join('`, `')}\`` : '';
    return item('  ', `${resources.join(', ')}${names}: ${verbs.join(', ')}`);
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

const page = [
  `<!-- Generated from the schemas and roles of the programs by \`${command}\`. Do not edit. -->\n`,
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
].join('\n');

const path = join(import.meta.dirname, '../../../../docs/configuration.md');
if (!process.argv.includes('--check')) writeFileSync(path, page);
if (existsSync(path) && readFileSync(path, 'utf8') === page) console.log('docs/configuration.md is up to date');
else {
  console.error(`docs/configuration.md is out of date: run \`${command}\``);
  process.exitCode = 1;
}
