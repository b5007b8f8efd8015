import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { readConfigFile } from '../../src/program/config-file.js';
import { configTypes } from '../../src/program/config-schema.js';
import { defineConfig } from '../../src/program/define-config.js';

const { object, string, port, logLevel } = configTypes;
const format = defineConfig(
  object(
    'Settings.',
    {
      name: string('A name.'),
      level: logLevel('A level.'),
      servers: { type: 'array', items: object('A server.', { port: port('A port.') }, ['port']) },
      token: { type: 'string', pattern: '^t-', title: 'a token', writeOnly: true },
    },
    ['name'],
  ),
  ({ name }) =>
    name === 'root' ? [{ path: 'name', detail: 'is reserved', help: 'choose another' }] : [],
);

describe('a configuration with a schema', () => {
  it.each<[unknown, readonly string[]]>([
    [{ name: 'a', level: undefined, other: undefined }, []],
    [{ nmae: 'a' }, ['nmae is not a known field', 'name is required']],
    [
      { name: 'root', level: 'loud' },
      ['level must be one of debug, info, warn, error, got "loud"', 'name is reserved'],
    ],
    [
      { name: 'a', servers: [{ port: -0.5 }, {}] },
      ['servers[0].port must be a port from 0 to 65535, got -0.5', 'servers[1].port is required'],
    ],
    [
      { name: { password: 'secret' }, token: 'secret' },
      ['name must be a non-empty string, got an object', 'token must be a token'],
    ],
    [{ name: 'a', 'two\nlines': 1 }, ['["two\\nlines"] is not a known field']],
  ])('%j has the problems %j', (value, problems) => {
    expect(format.problems(value).map(({ path, detail }) => `${path} ${detail}`)).toEqual(problems);
  });

  it('reports at most 100 problems', () => {
    expect(format.problems({ servers: Array.from({ length: 1000 }, () => 1) })).toHaveLength(100);
  });

  it.each([
    ['', 'a.yaml name: is required'],
    ['[]', 'a.yaml: must be an object, got an empty list'],
    ['name: a\n---\nname: b', 'a.yaml: the file has more than one YAML document'],
    [
      'name: a\nlevel:\u00a0info\nservers: []',
      'non-breaking space: replace it with a plain one at line 2',
    ],
    ['name: a\nservers: &loop [*loop]', 'a.yaml: an alias has no anchor before it'],
    [
      `name: &a ${'a'.repeat(30_000)}\nservers: [${'*a, '.repeat(200)}]`,
      'a.yaml: the aliases expand to more than 4 MB',
    ],
    ['['.repeat(200_000), 'a.yaml: the YAML is nested too deeply'],
    ['- '.repeat(100_000), 'a.yaml: the YAML is nested too deeply'],
    [
      `name: a\nservers: ${'['.repeat(150)}${']'.repeat(150)}`,
      'a.yaml servers[0]: must be an object',
    ],
  ])('refuses YAML %#', (text, message) => {
    expect(() => format.parse(text, 'a.yaml')).toThrow(message);
  });

  it.each([undefined, 5, Buffer.from('name: a')])('refuses %j in place of YAML', (content) => {
    expect(() => format.parse(content as never, 'a.yaml')).toThrow('a.yaml: is not a string');
  });

  it('says what to do when the file is missing', async () => {
    await expect(readConfigFile('/nowhere/a.yaml')).rejects.toMatchObject({
      code: 'CONFIG_UNREADABLE',
      message: "/nowhere/a.yaml: the file can't be read (ENOENT)",
      facts: { object: '/nowhere/a.yaml', help: 'name a readable YAML file with --config' },
    });
  });

  it('is read from UTF-16, but not from Windows-1252 or a file over 1 MiB', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'config-'));
    const file = join(folder, 'a.yaml');
    try {
      await writeFile(file, '\ufeffname: a', 'utf16le');
      expect(await readConfigFile(file)).toBe('name: a');
      await writeFile(file, 'name: Müller', 'latin1');
      await expect(readConfigFile(file)).rejects.toMatchObject({
        code: 'CONFIG_UNREADABLE',
        facts: {
          object: file,
          detail: 'the encoding is neither UTF-8 nor UTF-16 with a byte order mark (line 1)',
          help: 'save the file as UTF-8, or unpack it if it is compressed',
        },
      });
      await writeFile(file, '#'.repeat(2 ** 20 + 1));
      await expect(readConfigFile(file)).rejects.toThrow('larger than 1 MiB');
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});

describe('configTypes.serverUrl', () => {
  const withServer = defineConfig(
    configTypes.object('Settings.', { server: configTypes.serverUrl('The API server.') }),
  );

  it.each(['https://api.example.com', 'http://127.0.0.1:8080/prefix', 'HTTPS://[::1]:6443'])(
    'accepts %s',
    (server) => {
      expect(withServer.problems({ server })).toEqual([]);
    },
  );

  it.each([
    '',
    'api.example.com',
    'localhost:8080',
    'https://',
    'https://a b',
    'https://a:99999',
    'ftp://user:secret@a',
  ])('refuses "%s" without quoting it', (server) => {
    const detail = 'must be an http or https URL such as https://api.example.com';
    expect(withServer.problems({ server })).toEqual([
      { path: 'server', detail, help: 'The API server.' },
    ]);
  });
});
