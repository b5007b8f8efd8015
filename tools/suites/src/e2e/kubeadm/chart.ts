import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { run as runPlugin } from '@gardener-inplace/cli';
import { parseAllDocuments } from 'yaml';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { run } from '../real-node/parts/run.js';

export const inRepository = (path: string): string => fileURLToPath(new URL(`../../../../../${path}`, import.meta.url));
export const chart = inRepository('charts/gardener-inplace');

const [image, namespace, version] = ['images.test/gardener-inplace:1', 'inplace', '1.34.3'];

/** The same installations as values of the chart, and as flags for the programs and for the agent. */
const installations = [
  { values: [], programs: [], agent: [] },
  { values: ['hostNetwork=true'], programs: ['--host-network'], agent: [] },
  {
    values: ['hostNetwork=true', 'apiServer=https://192.0.2.1:6443', 'agent.uninstall=true'],
    programs: ['--host-network', '--api-server=https://192.0.2.1:6443'],
    agent: ['--uninstall'],
  },
];

/** JSON in a string is compared by its content, and so its checksum is left out. Only Helm needs the annotation that keeps the CRD. */
function objectsIn(text: string): ReadonlyMap<string, unknown> {
  const plain = (key: string, value: unknown): unknown => {
    if (key === 'annotations' && /^(helm.sh\/resource-policy|inplace.gardener.cloud\/config)$/.test(Object.keys(value as object).join()))
      return undefined;
    return typeof value === 'string' && value.startsWith('{') ? JSON.parse(value) : value;
  };
  const objects = parseAllDocuments(text).flatMap((document) => JSON.parse(JSON.stringify(document.toJS()), plain) ?? []) as readonly {
    readonly kind: string;
    readonly metadata: { readonly namespace?: string; readonly name: string };
  }[];
  return new Map(objects.map((each) => [[each.kind, each.metadata.namespace, each.metadata.name].join(' '), each]));
}

async function printed(...args: string[]): Promise<string> {
  let text = '';
  const stdout = { write: (part: string) => (text += part) };
  await runPlugin(['manifests', ...args, '--in-place-pools', `--image=${image}`, `--namespace=${namespace}`], {
    stdout,
    stderr: process.stderr,
    env: {},
  });
  return `${text}\n---\n`;
}

/** Holds the chart equal to `kubectl inplace manifests`. */
export async function* chartChecks(helm: string, folder: string): AsyncIterable<Check> {
  const authority = join(folder, 'ca.crt');
  await writeFile(authority, rootCertificates[0]!);
  const render = (values: readonly string[]): Promise<string> => {
    const certificate = ['--set=webhook.tlsSecret=tls', `--set-file=webhook.authority=${authority}`];
    const args = [
      'template',
      'inplace',
      chart,
      `--namespace=${namespace}`,
      `--kube-version=${version}`,
      `--set=image=${image}`,
      ...certificate,
    ];
    return run(helm, [...args, ...values.map((value) => `--set=${value}`)], { HOME: folder });
  };
  for (const { values, programs, agent } of installations) {
    const webhook = [`--kubernetes-version=v${version}`, `--ca-file=${authority}`, '--tls-secret=tls'];
    const texts = [
      await printed('controller', ...programs),
      await printed('webhook', ...programs, ...webhook),
      await printed('agent', ...agent),
    ];
    const [ours, helms] = [objectsIn(texts.join('')), objectsIn(await render(values))];
    const differing = [...new Set([...ours.keys(), ...helms.keys()])].filter((key) => !isDeepStrictEqual(ours.get(key), helms.get(key)));
    yield {
      title: `chart: equals the plugin's manifests with ${values.join(', ') || 'its defaults'}`,
      figures: `${ours.size} objects`,
      problems: differing.map((key) => `${key}: ${JSON.stringify(helms.get(key))}, but the plugin prints ${JSON.stringify(ours.get(key))}`),
    };
  }
  for (const value of [
    'hostNetwok=true',
    'apiServer=http://192.0.2.1',
    'agent.config.nodeName=a',
    'agent.config.health.units=false',
    'image=',
  ]) {
    const isRefused = await render([value]).then(
      () => false,
      () => true,
    );
    yield { title: `chart: refuses ${value}`, problems: unless(isRefused, 'it was rendered') };
  }
}
