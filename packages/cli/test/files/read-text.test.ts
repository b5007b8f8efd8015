import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { readAllObjects } from '../../src/files/read-objects.js';
import { runCommand } from '../run-command.js';

const read = async (bytes: Uint8Array) =>
  (await readAllObjects({ stdin: input(bytes) }, '-'))[0].value;
async function* input(bytes: Uint8Array) {
  yield bytes;
}
const text = 'kind: Ä\r\n';
const bigEndian = (given: string) => Buffer.from(given, 'utf16le').swap16();

describe('text', () => {
  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte order mark, from Notepad', Buffer.from(`\uFEFF${text}`)],
    ['UTF-16, from Windows PowerShell', Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['UTF-16 the other way round', bigEndian(`\uFEFF${text}`)],
  ])('may be %s', async (_, bytes) => {
    expect(await read(bytes)).toEqual({ kind: 'Ä' });
  });

  it.each([
    [
      'Latin-1',
      Buffer.from(`a: 1\n${text}`, 'latin1'),
      /^error: the encoding is neither UTF-8 nor UTF-16 .*\(NOT_TEXT\)\n {2}where: stdin:2\n/,
    ],
    [
      'UTF-16 without a mark',
      Buffer.from(text, 'utf16le'),
      /\(NOT_TEXT\)\n {2}where: stdin:1\n {2}help: save the file as UTF-8/,
    ],
    [
      'UTF-16 with half a surrogate pair',
      Buffer.from('\uFEFFkind: \uD83Da', 'utf16le'),
      /\(NOT_TEXT\)\n {2}where: stdin\n/,
    ],
  ])('is refused with the cause: %s', async (_, bytes, expected) => {
    expect((await runCommand(['lint', '-f', '-'], { stdin: input(bytes) })).stderr).toMatch(
      expected,
    );
  });
});

it.each([
  'simulate metal -f /dev/null --policy -',
  'manifests controller --image a:1 -n a --config -',
])('"%s" stops reading after 1 MiB', async (line) => {
  async function* endless() {
    for (;;) yield '# a comment\n'.repeat(1000);
  }
  expect((await runCommand(line.split(' '), { stdin: endless() })).stderr).toMatch(
    /^error: the file is larger than 1 MiB \(TOO_LARGE\)\n {2}where: stdin\n/,
  );
});

describe('a folder', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'manifests-'));
    mkdirSync(join(folder, 'nested.yaml'));
    mkdirSync(join(folder, 'empty'));
    for (const [name, content] of Object.entries({
      'b.yml': 'kind: B',
      'a.yaml': 'kind: A',
      'c.JSON': '{"kind":"C"}',
      'notes.md': '{',
    })) {
      writeFileSync(join(folder, name), content);
    }
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('is read file by file, without the folders in it', async () => {
    const objects = await readAllObjects({}, folder);
    expect(objects.map(({ value, where }) => [where(), value['kind']])).toEqual([
      [`${join(folder, 'a.yaml')}:1`, 'A'],
      [`${join(folder, 'b.yml')}:1`, 'B'],
      [`${join(folder, 'c.JSON')}:1`, 'C'],
    ]);
  });

  it.each(['utf8', 'utf16le'] as const)(
    'may have a file with only the mark of %s',
    async (encoding) => {
      const withEmptyFile = mkdtempSync(join(folder, 'export-'));
      writeFileSync(join(withEmptyFile, 'a.yaml'), 'kind: Node\nmetadata: {name: a}');
      writeFileSync(join(withEmptyFile, 'b.yaml'), '\uFEFF', encoding);
      const { stderr } = await runCommand(['lint', '-f', withEmptyFile]);
      expect(stderr).toContain('b.yaml: the file is empty');
    },
  );

  it('without such files is named', async () => {
    expect((await runCommand(['lint', '-f', join(folder, 'empty')])).stderr).toMatch(
      /^error: the folder contains no file that ends in/,
    );
  });
});

describe('a file as users save or paste it', () => {
  const node = '# rack 7\nkind: Node\nmetadata:\n  name: a\n';

  it.each(['\r\n', '\r'])('may end its lines with %j', async (end) => {
    expect(
      (await runCommand(['validate', '-'], { stdin: node.replaceAll('\n', end) })).stdout,
    ).toBe('node/a valid\n');
  });

  it.each([
    [`\`\`\`yaml\n${node}\`\`\`\n`, 'Markdown code fence'],
    [`Our nodes\n\n${node}`, 'where: stdin:4:'],
    [node.replace('kind: ', 'kind:\u00A0'), 'non-breaking space'],
    [node + node, 'the key kind is given twice'],
    [node.replace('Node', 'NODE'), 'did you mean Node?'],
    [node.replace('Node', 'Ｎｏｄｅ'), 'did you mean Node?'],
    [node.replace('name: a', 'name:'), 'has no metadata.name'],
  ])('gets a message that names the cause: %j', async (stdin, cause) => {
    expect((await runCommand(['lint', '-f', '-'], { stdin })).stderr).toContain(cause);
  });
});
