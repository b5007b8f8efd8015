import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { describe, expect, it } from '@jest/globals';
import { commands } from '../src/commands.js';
import { kubeconfig } from './kubeconfig.js';
import { lines, runCommand } from './run-command.js';

describe('the program', () => {
  it('tells what it offers', async () => {
    const { code, stdout, stderr } = await runCommand([]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(
      /^ {2}impact +show what a change of Shoots or a CloudProfile does to each pool$/m,
    );
    expect((await runCommand(['--help'])).stdout).toBe(stdout);
    expect((await runCommand(['help'])).stdout).toBe(stdout);
  });

  it('lists the commands in the same groups in its help and in the manual', async () => {
    const help = (await runCommand(['--help'])).stdout.match(
      /^[A-Z].*(?=:$)|(?<=^ {2})[a-z-]+(?= {2})/gm,
    );
    const manual = (await runCommand(['help', '--markdown'])).stdout.match(
      /(?<=^\*\*).*(?=\*\*$)|(?<=^- \[)[a-z-]+/gm,
    );
    expect(help?.slice(0, 7)).toEqual([
      'Follow a rollout',
      'status',
      'explain',
      'plan',
      'lint',
      'Hold back or recover a node',
      'hold',
    ]);
    expect(manual).toEqual(help);
  });

  it('tells its version', async () => {
    expect((await runCommand(['--version'], { version: '1.2.3' })).stdout).toBe(
      'kubectl-inplace 1.2.3\n',
    );
  });

  it.each(commands.map(({ name }) => name))(
    'has help for %s that names each of its flags',
    async (name) => {
      const { code, stdout } = await runCommand([name, '--help']);
      expect(code).toBe(0);
      expect(stdout).toContain(`usage: kubectl inplace ${name}`);
      for (const flag of commands.find((command) => command.name === name)?.flags ?? []) {
        expect(stdout).toContain(`--${flag}`);
      }
      expect((await runCommand(['help', name])).stdout).toBe(stdout);
    },
  );

  it.each([
    [['frobnicate'], 'unknown command "frobnicate"', 'kubectl inplace'],
    [['help', 'frobnicate'], 'unknown command "frobnicate"', 'kubectl inplace'],
    [['status', '--frobnicate'], "unknown option '--frobnicate'", 'kubectl inplace status'],
    [
      ['status', '--namespace'],
      "option '-n, --namespace <value>' argument missing",
      'kubectl inplace status',
    ],
    [['diagram', 'extra'], "unexpected argument 'extra'", 'kubectl inplace diagram'],
    [['roll', 'gpu', 'cpu'], "unexpected argument 'cpu'", 'kubectl inplace roll'],
    [['explain', 'gpu', 'cpu'], "unexpected argument 'cpu'", 'kubectl inplace explain'],
    [
      ['roll', 'gpu', '--window', 'Sat 8:00-9:00', '--window=shoot'],
      '--window can be given only once',
      'kubectl inplace roll',
    ],
    [
      ['manifests', 'agent', '--pools', 'gpu', '--pools', 'cpu'],
      '--pools can be given only once',
      'kubectl inplace manifests',
    ],
    [['status', '--watch=yes'], '"yes" is not a valid value for --watch', 'kubectl inplace status'],
  ])('says what is wrong with %j', async (words, detail, where) => {
    const { code, stdout, stderr } = await runCommand(words);
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr.split('\n').slice(0, 2)).toEqual([
      `error: ${detail} (USAGE)`,
      `  where: ${where}`,
    ]);
  });

  it('says when no cluster answers', async () => {
    const folder = await mkdtemp(`${tmpdir()}/cli-`);
    const stopped = await startTestCluster();
    await writeFile(`${folder}/config`, kubeconfig(stopped.url));
    await stopped.stop();
    expect(await runCommand(['lint', '--kubeconfig', `${folder}/config`])).toMatchObject({
      code: 1,
      stdout: '',
    });
    const { stderr } = await runCommand(['lint'], { env: { KUBECONFIG: `${folder}/config` } });
    expect(stderr).toMatch(
      /\(ClientNetwork\)\n {2}where: API server\n {2}help: check that the server in the kubeconfig is reachable\n$/,
    );
    await writeFile(`${folder}/far`, kubeconfig('https://api.test'));
    for (const HTTPS_PROXY of [stopped.url, 'ftp://a']) {
      expect(
        (await runCommand(['lint'], { env: { KUBECONFIG: `${folder}/far`, HTTPS_PROXY } })).stderr,
      ).toContain('help: check the proxy');
    }
    expect((await runCommand(['lint', '--kubeconfig', `${folder}/none`])).stderr).toMatch(
      /\(ClientConfiguration\)/,
    );
    expect(
      (await runCommand(['lint', '--kubeconfig', `${folder}/config`, '--request-timeout', 'soon']))
        .stderr,
    ).toBe(
      lines(
        'error: "soon" is not a valid duration (USAGE)',
        '  where: kubectl inplace lint --request-timeout',
        '  help: for example 10s or 1m',
      ),
    );
    await rm(folder, { recursive: true });
  });
});

it('the last --policy wins, so that a script can override its default', async () => {
  const { stderr } = await runCommand([
    'manifests',
    'conductor',
    '--policy',
    '/nowhere/first.yaml',
    '--policy',
    '/nowhere/last.yaml',
    '--image',
    'a',
    '-n',
    'b',
    '--pools',
    'gpu',
  ]);
  expect(stderr).toContain('/nowhere/last.yaml');
});
