import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import { parse, stringify } from 'yaml';
import { readAllObjects } from '../../src/files/read-objects.js';
import { visitObjects } from '../../src/files/visit-objects.js';
import { formatYaml } from '../../src/output/data.js';
import { runCommand } from '../run-command.js';

// Long enough to be read item by item. The note holds what a careless cut would take for the end of
// an item.
const note = `Ä "]}, {\\\n- a\n---\nitems:\n${'x'.repeat(2000)}\n`;
const bare = Array.from({ length: 200 }, (_, index) => ({
  metadata: { name: `pod-${index}`, annotations: { note } },
}));
const pods = bare.map((pod) => ({ apiVersion: 'v1', kind: 'Pod', ...pod }));
const list = { apiVersion: 'v1', items: pods, kind: 'List' };
const yaml = (value: unknown): string =>
  stringify(value, { indentSeq: false, lineWidth: 0, aliasDuplicateObjects: false });
const json = (value: unknown): string => `${JSON.stringify(value, null, 4)}\n`;

async function* chunksOf(text: string | Buffer, size = 4099): AsyncGenerator<Uint8Array> {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}
const read = (text: string | Buffer) => readAllObjects({ stdin: chunksOf(text) }, '-');
const errorOf = async (text: string): Promise<string> =>
  (await runCommand(['features', '-f', '-'], { stdin: chunksOf(text) })).stderr;
const lineOf = (text: string, part: string): number =>
  text.slice(0, text.indexOf(part)).split('\n').length;

const log = `==== START logs for container a of pod b/c ====\n{"kind": "Pod"}\n---\n${'no end of line '.repeat(20_000)}==== END logs for container a of pod b/c ====\n`;
const withShared = (pod: (typeof pods)[number]) => ({
  ...pod,
  metadata: { ...pod.metadata, annotations: bare[0]?.metadata.annotations },
});
const half = (from: number) => ({
  kind: 'PodList',
  apiVersion: 'v1',
  items: bare.slice(from, from + 100),
});

describe('a long file', () => {
  it.each<[string, string]>([
    ['a List in YAML', yaml(list)],
    ['a List in JSON', json(list)],
    ['a List on one line', JSON.stringify(list)],
    [
      'indented items with comments',
      `# dump\n---\n${stringify(list).replaceAll('\n  - api', '\n# next\n\n  - api')}`,
    ],
    ['lines that end in CRLF', yaml(list).replaceAll('\n', '\r\n')],
    [
      'items that share anchors',
      stringify({ ...list, items: pods.map((pod, index) => (index % 2 ? pod : withShared(pod))) }),
    ],
    [
      'a PodList in YAML whose kind comes last',
      yaml({ apiVersion: 'v1', items: bare, kind: 'PodList' }),
    ],
    [
      'a PodList in JSON whose kind comes last',
      json({ items: bare, kind: 'PodList', apiVersion: 'v1' }),
    ],
    ['KYAML', `---\n${json(list).replaceAll(/^( *)"(\w+)":/gm, '$1$2:')}`],
    [
      'comments between items in brackets',
      json(list).replaceAll('\n        },\n', '\n        }, # "next [one\n'),
    ],
    ['many documents', pods.map(yaml).join('---\n')],
    ['many JSON values', pods.map((pod) => JSON.stringify(pod)).join('\n')],
    ['cluster-info dump', json(half(0)) + log + json(half(100)) + log],
    ['cluster-info dump in YAML', `${yaml(half(0))}${log}---\n${yaml(half(100))}`],
  ])('gives the objects and their lines: %s', async (_, text) => {
    const objects = await read(text);
    expect(objects.map(({ value }) => value)).toEqual(pods);
    expect(objects[177]?.where('metadata.name')).toBe(`stdin:${lineOf(text, 'pod-177')}`);
  });

  it('may have a separator of lines before the indentation, as kubectl writes it', async () => {
    const text = yaml(list).replace(
      'name: pod-177\n',
      'name: pod-177\n    generateName: |-\n      a\n\u2028      b\n',
    );
    expect(await read(text)).toHaveLength(200);
  });

  it('may be UTF-16, or have binary logs', async () => {
    expect(await read(Buffer.from(`\uFEFF${yaml(list)}`, 'utf16le'))).toHaveLength(200);
    expect(
      await read(
        Buffer.concat([
          Buffer.from(log.replace('---', '\0\xFF'), 'latin1'),
          Buffer.from(json(list)),
        ]),
      ),
    ).toHaveLength(200);
  });

  it('is one object if it is not a List, whatever its fields are called', async () => {
    const values = [
      { kind: 'Basket', items: pods },
      { spec: { items: pods }, kind: 'Basket' },
    ];
    for (const text of values.flatMap((value) => [yaml(value), json(value)])) {
      expect(await read(text)).toHaveLength(1);
    }
  });

  it('keeps its items if a later document has items too', async () => {
    const text = `kind: List\nitems: ${JSON.stringify(pods)}\n---\n${yaml(list)}`;
    expect(await readAllObjects({ stdin: chunksOf(text, text.length * 2) }, '-')).toHaveLength(400);
  });

  it.each([yaml, json])('yields its first object before its end is read (%#)', async (format) => {
    let sent = 0;
    let sentAtFirst = 0;
    async function* stdin() {
      for await (const chunk of chunksOf(format(list))) {
        sent += chunk.length;
        yield chunk;
      }
    }
    await visitObjects({ stdin: stdin() }, ['-'], {
      visit: () => {
        sentAtFirst ||= sent;
      },
    });
    expect(sentAtFirst).toBeLessThan(sent / 2);
  });

  it.each<[string, string]>([
    ['YAML between two items', yaml(list).replace('kind: List\n', '')],
    ['a short YAML list', yaml({ apiVersion: 'v1', items: pods.slice(0, 2) })],
    ['JSON within an item', json(list).slice(0, 300_000)],
    ['JSON after an item', JSON.stringify(list).replace('],"kind":"List"}', '')],
    ['a log', json(list) + log.slice(0, 1000)],
  ])('is refused if it is cut off: %s', async (_, text) => {
    expect(await errorOf(text)).toMatch(/^error: .* seems to be cut off \(NOT_YAML\)/);
  });

  it('is refused if it ends within a character of UTF-16', async () => {
    await expect(
      read(Buffer.from(`\uFEFF${yaml(list)}x`, 'utf16le').subarray(0, -1)),
    ).rejects.toMatchObject({ code: 'NOT_TEXT' });
  });

  it('counts lines that end in a carriage return', async () => {
    expect(await errorOf('a: 1\r---\rb: 2\r---\rc: d: e\r')).toContain('where: stdin:5:');
  });

  it("refuses kubectl's warning before JSON", async () => {
    expect(await errorOf(`Warning: deprecated\n${json(list)}`)).toMatch(
      /\(NOT_YAML\)\n.*stdin:\d+:/,
    );
  });

  it('names the line of a mistake', async () => {
    const text = yaml(list).replace('name: pod-177', 'name: pod-177: a');
    expect(await errorOf(text)).toContain(`where: stdin:${lineOf(text, 'pod-177')}:`);
    expect(await errorOf(yaml(list) + yaml(list))).toMatch(
      /^error: the key items is given twice: remove one, or put ---/,
    );
  });
});

describe('under a small heap', () => {
  const bin = fileURLToPath(new URL('../../dist/bin.js', import.meta.url));
  const run = (input: string) =>
    spawnSync(process.execPath, ['--max-old-space-size=64', bin, 'features', '-f', '-'], {
      input,
      encoding: 'utf8',
    });
  const nodes = (annotation: string, images: string): string =>
    Array.from({ length: 1000 }, (_, index) =>
      JSON.stringify({
        kind: 'Node',
        metadata: { name: `n${index}`, annotations: { annotation } },
        status: { images: [{ names: [images] }] },
      }),
    ).join('\n');

  it('a dump may be larger than the heap', () => {
    expect(run(nodes('', 'x'.repeat(80_000))).status).toBe(0);
  });

  it.each<[string, () => string]>([
    ['too much to keep', () => nodes('x'.repeat(80_000), '')],
    ['too much to parse', () => `a: [${'1,'.repeat(2_000_000)}]`],
  ])('%s is refused with advice', (_, input) => {
    expect(run(input())).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/\(TOO_LARGE\)[^]*--max-old-space-size=1024/),
    });
  });
});

it('-o yaml writes a long list as one', () => {
  const data = {
    first: 'on',
    left: undefined,
    objects: Array.from({ length: 1001 }, (_, index) => ({ index, text: 'a\n\n' })),
    last: [],
  };
  expect(parse(formatYaml(data), { version: '1.1' })).toEqual(data);
});
