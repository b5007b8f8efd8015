import { createWriteStream, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { stringify } from 'yaml';
import type { Row } from '../row.js';
import { budgets, node, podsPerNode, podTemplate, podText } from './cluster.js';
import { memoryLimit, rowOf, runPlugin, type Usage } from './run-plugin.js';

export const dumpRows = {
  cpu: 'plugin: processor time for a YAML dump',
  memory: 'plugin: peak memory for a YAML dump',
  limit: 'plugin: peak memory for the largest dump',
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

/** A dump as YAML against the same dump as JSON. */
export async function* dumps(isSmoke: boolean): AsyncGenerator<Row> {
  for (const nodes of isSmoke ? [50] : [500, 5000]) {
    const json = await checkDump('json', nodes);
    const yaml = await checkDump('yaml', nodes);
    yield rowOf(
      dumpRows.cpu,
      `${yaml.input}, against JSON`,
      's',
      yaml.cpuSeconds,
      json.cpuSeconds,
      3,
    );
    yield rowOf(
      dumpRows.memory,
      `${yaml.input}, against JSON`,
      'MB',
      yaml.peakBytes,
      json.peakBytes,
      2,
    );
    if (nodes < 5000) continue;
    for (const { input, peakBytes } of [json, yaml]) {
      yield rowOf(dumpRows.limit, `${input}, against 512 MiB`, 'MB', peakBytes, memoryLimit, 1);
    }
  }
}
