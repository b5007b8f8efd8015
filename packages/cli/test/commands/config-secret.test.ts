import { describe, expect, it } from '@jest/globals';
import type { Secret } from '@gardener-inplace/api';
import { createMemoryNode, runNodeAgent } from '@gardener-inplace/node-agent';
import { parse } from 'yaml';
import { lines, runCommand } from '../run-command.js';

const head = lines(
  'apiVersion: extensions.gardener.cloud/v1alpha1',
  'kind: OperatingSystemConfig',
  'metadata: { name: workers }',
  'spec:',
);
const withFile = ({ path = '/opt/a', mode = '0755', data = 'a' } = {}): string =>
  head +
  lines(
    '  files:',
    `    - path: ${path}`,
    `      permissions: ${mode}`,
    '      content:',
    '        inline:',
    `          data: ${data}`,
  );
const withKubelet = (data: string): string =>
  withFile({ path: '/var/lib/kubelet/config/kubelet', data }) +
  lines('  inPlaceUpdates: { operatingSystemVersion: "", kubelet: 1.36.2 }');

const convert = (stdin: string, ...flags: readonly string[]) =>
  runCommand(['config-secret', '-f', '-', ...flags], { stdin });

/** The files of a node whose agent has read the Secret. */
async function filesFrom(secret: Secret) {
  const { ports, files } = createMemoryNode({
    node: { metadata: { name: 'node-1' } },
    secrets: [secret],
  });
  const stop = new AbortController();
  const logger = {
    info: (_: object, message: string) => {
      if (message === 'waiting') stop.abort();
    },
    error: () => stop.abort(),
  };
  await runNodeAgent({
    ports: { ...ports, logger },
    nodeName: 'node-1',
    secretName: 'workers',
    signal: stop.signal,
  });
  return files;
}

describe('config-secret', () => {
  it.each(['0755', '0o755', '493'])(
    'makes an agent write permissions: %s as rwxr-xr-x',
    async (mode) => {
      const { code, stdout, stderr } = await convert(withFile({ mode }));
      expect([code, stderr]).toEqual([0, '']);
      expect((await filesFrom(parse(stdout) as Secret)).get('/opt/a')).toMatchObject({
        mode: 0o755,
        content: 'a',
      });
    },
  );

  it('names the Secret after the pool if the config has no name', async () => {
    const { stdout } = await runCommand(['config-secret', '-', '--pool', 'gpu', '-o', 'json'], {
      stdin: 'spec: {}',
    });
    expect(JSON.parse(stdout)).toMatchObject({
      kind: 'Secret',
      metadata: {
        name: 'gardener-node-agent-gpu',
        namespace: 'kube-system',
        labels: { 'worker.gardener.cloud/pool': 'gpu' },
      },
    });
  });

  it('lists all errors in the order of lines', async () => {
    expect(await convert(withFile({ mode: '755' }) + lines('  units: [{ name: a b }]'))).toEqual({
      code: 1,
      stdout: '',
      stderr: lines(
        'error: 755 is read as decimal and gives mode 01363, which makes the file world-writable (FILE_MODE_UNSAFE)',
        '  where: stdin:7 spec.files[0].permissions',
        '  help: for mode 0755, write 0o755, or 493 in JSON',
        'error: must be the name of a systemd unit, such as kubelet.service (CONFIG_INVALID)',
        '  where: stdin:11 spec.units[0].name',
        '  help: correct the value',
      ),
    });
  });

  it.each([
    [
      'a quoted mode',
      withFile({ mode: '"0755"' }),
      /\(STRUCTURE\)\n.*stdin:7 .*\n.*without quotes/,
    ],
    ['a mode without its zero', withFile({ mode: '700' }), /\(FILE_MODE_DECIMAL\)/],
    ['a repeated key', `${head}  units: [{ name: a, name: b }]`, /the key name is given twice/],
    [
      'a repeated key after an empty one',
      `${head}  units:\n  files:\n  units:`,
      /the key units is given twice.*\n.*stdin:7:3\n/,
    ],
    [
      'a repeated key in JSON',
      '{"spec": {"units": [{"name": "a"}],\n"units": []}}',
      /the key units is given twice.*\n.*stdin:2\n/,
    ],
    ['another kind', 'kind: Secret', /\(WRONG_KIND\)/],
    ['two documents', `${withFile()}---\n${withFile()}`, /\(SEVERAL_OBJECTS\)/],
    ['no input', '# nothing', /\(NO_OBJECT\)/],
    ['no name', 'spec: {}', /set metadata.name, or pass --pool/],
    ['an invalid name', 'metadata: { name: Workers }\nspec: {}', /must be the name of a Secret/],
    [
      'an invalid pool',
      'metadata: { labels: { worker.gardener.cloud/pool: a b } }\nspec: {}',
      /must be the name of a pool/,
    ],
    ['more than 1 MiB', withFile({ data: 'ä'.repeat(524_288) }), /\(SECRET_TOO_LARGE\)/],
  ])('refuses %s', async (_, text, message) => {
    expect(await convert(text)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(message),
    });
  });

  it.each([
    [[], 'no file specified'],
    [['a.yaml', '-f', 'b.yaml'], 'a Secret holds only one config'],
    [['-', '-o', 'table'], 'a Secret cannot be printed as "table"'],
    [['-', '--pool', ''], '"" is not the name of a pool'],
  ])('refuses the arguments %j', async (words, message) => {
    expect(await runCommand(['config-secret', ...words])).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(`${message} (USAGE)`),
    });
  });

  it.each([
    ['SECRET_NAME_UNUSUAL', withFile(), ['--pool', 'gpu']],
    ['SECRET_LARGE', withFile({ data: 'a'.repeat(200_000) }), []],
  ])('prints the Secret and the one warning %s', async (code, text, flags) => {
    expect(await convert(text, ...flags)).toEqual({
      code: 0,
      stdout: expect.stringContaining('kind: Secret'),
      stderr: expect.stringMatching(new RegExp(`^warning: stdin:\\d+: .*\\(${code}\\)\n$`)),
    });
  });

  it.each([
    ['an alias', withFile({ data: '*hunter2' })],
    ['a block header', withFile({ data: '|hunter2' })],
    ['a tag', withFile({ data: '!!int hunter2' })],
    ['base64', `${withFile({ data: 'hunter2' })}          encoding: b64`],
    ["the kubelet's config", withKubelet('"a: |hunter2"')],
  ])('does not quote the content of a file for a mistake in %s', async (_, text) => {
    expect(await convert(text)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.not.stringContaining('hunter2'),
    });
  });

  it("reads the kubelet's config as YAML", async () => {
    expect(await convert(withKubelet('"maxPods: 110"'))).toMatchObject({ code: 0, stderr: '' });
  });
});

describe('validate', () => {
  it.each([
    ['644', 'FILE_MODE_DECIMAL'],
    ['755', 'FILE_MODE_UNSAFE'],
  ])('refuses the mode %s with %s', async (mode, rule) => {
    const stdin = withFile({ mode });
    const { code, stdout } = await runCommand(['validate', '-', '-o', 'json'], { stdin });
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      objects: [{ errors: [{ rule, field: 'spec.files[0].permissions', line: 7 }] }],
    });
  });

  it.each([
    [{ mode: '0755' }, /^$/],
    [{ path: 'opt/a' }, /^warning: .*\(CONFIG_INVALID\)\n$/],
  ])('accepts a node config with %j and prints %s', async (file, warning) => {
    expect(await runCommand(['validate', '-'], { stdin: withFile(file) })).toEqual({
      code: 0,
      stdout: 'operatingsystemconfig/workers valid\n',
      stderr: expect.stringMatching(warning),
    });
  });
});
