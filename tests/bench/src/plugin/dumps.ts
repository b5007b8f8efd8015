import { createWriteStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { stringify } from 'yaml';
import { type Ceiling, toMebibytes } from '../row.js';
import { budgets, node, podsPerNode, podTemplate, podText } from './cluster.js';
import { peakMemoryRow, runPlugin, type Usage } from './run-plugin.js';

export const dumpRows = {
  cpu: 'plugin: processor time for a YAML dump',
  memory: 'plugin: peak memory for a dump',
} as const;

/** As kubectl prints a List: without managed fields, and with `kind` after the items. */
const formats = {
  json: {
    start: '{\n    "apiVersion": "v1",\n    "items": [\n',
    item: (object: object) => JSON.stringify(object, null, 4).replace(/^/gm, '        '),
    between: ',\n',
    end: '\n    ],\n    "kind": "List"\n}\n',
  },
  yaml: {
    start: 'apiVersion: v1\nitems:\n',
    item: (object: object) =>
      stringify([object], { indentSeq: false, lineWidth: 0, version: '1.1' }),
    between: '',
    end: 'kind: List\n',
  },
};

const printed = (object: object): object =>
  JSON.parse(JSON.stringify(object, (key, value) => (key === 'managedFields' ? undefined : value)));

function* dumpText(
  { start, item, between, end }: (typeof formats)['json'],
  nodes: number,
): Generator<string> {
  yield start;
  for (let index = 0; index < nodes; index += 1) yield item(printed(node(index, false))) + between;
  const template = item(printed(podTemplate));
  for (let index = 0; index < nodes * podsPerNode; index += 1) {
    yield podText(template, index, nodes) + between;
  }
  yield budgets(nodes).map(item).join(between) + end;
}

async function checkDump(
  format: keyof typeof formats,
  nodes: number,
): Promise<Usage & { readonly input: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  const file = join(folder, `dump.${format}`);
  try {
    await pipeline(dumpText(formats[format], nodes), createWriteStream(file));
    const input = `drain-check, ${nodes * podsPerNode} pods in ${Math.round(statSync(file).size / 1e6)} MB of ${format.toUpperCase()}`;
    return { ...(await runPlugin(`drain-check -f ${file}`)), input };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The dump of the largest cluster that Kubernetes supports, as JSON and as YAML. */
export async function* dumps(): AsyncGenerator<Ceiling> {
  const nodes = 5000;
  const json = await checkDump('json', nodes);
  const yaml = await checkDump('yaml', nodes);
  yield peakMemoryRow(dumpRows.memory, json.input, json);
  yield peakMemoryRow(dumpRows.memory, yaml.input, yaml);
  yield {
    name: dumpRows.memory,
    input: yaml.input,
    unit: 'MiB',
    ours: toMebibytes(yaml.peakBytes),
    baseline: { name: 'the same dump as JSON', value: toMebibytes(json.peakBytes) },
    limit: 2,
  };
  yield {
    name: dumpRows.cpu,
    input: yaml.input,
    unit: 's',
    ours: yaml.cpuSeconds,
    baseline: { name: 'the same dump as JSON', value: json.cpuSeconds },
    limit: 3,
  };
}
