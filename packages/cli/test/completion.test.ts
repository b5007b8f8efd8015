import { spawnSync } from 'node:child_process';
import { marks, resources } from '@gardener-inplace/api';
import { policySchema } from '@gardener-inplace/rollout/policy';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from './landscape/landscape.js';
import { namespace, poolFixture } from './landscape/pools.js';
import { lines, runCommand } from './run-command.js';

let landscape: Landscape;

/** The choices for the last word of a line, without their descriptions. */
async function complete(line: string): Promise<string> {
  const words = line.replace('$CONFIG', landscape.kubeconfig).split(' ');
  const { code, stdout, stderr } = await runCommand(['__complete', ...words], {
    env: { KUBECONFIG: '/nowhere' },
  });
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return stdout.replaceAll(/\t.*/g, '').trimEnd().replaceAll('\n', ' ');
}

beforeAll(async () => {
  landscape = await startLandscape([
    poolFixture('auto', 'Auto', 2),
    poolFixture('hand', 'Manual', 1),
  ]);
  landscape.cluster.store.put(resources.nodes, {
    metadata: { name: 'gpu-1', labels: { [marks.pool]: 'gpu' } },
  });
  landscape.cluster.store.put(resources.namespaces, { metadata: { name: namespace } });
});

afterAll(() => landscape.stop());

describe('completion', () => {
  it.each([
    ['re', 'release retry request resume :4'],
    ['-n foo sta', 'status :4'],
    ['help sel', 'select :4'],
    ['retry --dry', '--dry-run :4'],
    ['--con', '--context :4'],
    ['manifests co', 'controller conductor :4'],
    ['roll gpu --order zone', 'zone-balanced zone-by-zone :4'],
    ['roll gpu --order=o', 'oldest :4'],
    ['status -o ', 'table wide json yaml html name :4'],
    ['manifests agent -o=', 'yaml json :4'],
    ['drain-check --fail-on d', 'disrupts delays :4'],
    ['roll --time-zone Europe/Lo', 'Europe/London :4'],
    ['roll --wait-for-pods=', 'true false :4'],
    ['roll --soak ', ':4'],
    ['hold --until ', ':4'],
    ['nonsense ', ':4'],
    ['validate ', ':0'],
    ['status -f ', ':0'],
    ['--kubeconfig=', ':0'],
  ])('needs no cluster for "%s"', async (line, choices) => {
    expect(await complete(line)).toBe(choices);
  });

  it('offers every order that a policy takes', async () => {
    const orders = (await complete('roll --order ')).split(' ').slice(0, -1);
    expect(policySchema).toMatchObject({ properties: { order: { enum: orders } } });
  });

  it.each([
    [`-n ${namespace} status `, 'auto hand :4'],
    ['status -A ', 'auto hand :4'],
    ['roll ', 'gpu :4'],
    ['roll gpu ', ':4'],
    [`explain -n=${namespace} a`, 'auto auto-1 auto-2 :4'],
    ['retry --yes auto-1 ', 'auto-2 gpu-1 hand-1 :4'],
    ['select --pool ', 'gpu :4'],
    [`manifests agent -n ${namespace} --pools auto,`, 'auto,hand :4'],
    ['status -n sh', `${namespace} :4`],
    ['status --context gone ', ':4'],
  ])('asks the cluster on the line for "%s", and never for pods', async (line, choices) => {
    const remove = landscape.cluster.faults.add({
      match: { resource: 'pods' },
      effect: { type: 'error', code: 400, reason: 'BadRequest' },
    });
    expect(await complete(`--kubeconfig $CONFIG --request-timeout 1m ${line}`)).toBe(choices);
    remove();
  });

  it('knows the contexts', async () => {
    const [, context] = /current-context"?: *"?([\w-]+)/.exec(landscape.cluster.kubeconfig()) ?? [];
    expect(await complete('status --kubeconfig $CONFIG --context ')).toBe(`${context} :4`);
  });

  it.each([
    ['status ', ':4'],
    ['status -f - ', ':4'],
    ['status -f /nowhere ', ':4'],
    [`path -f ${import.meta.dirname}/fixtures/shoot.yaml --pool `, 'auto hand :4'],
    [`next -f ${import.meta.dirname}/fixtures/shoot.yaml `, 'demo :4'],
  ])('reads files, and is silent about what it cannot read: "%s"', async (line, choices) => {
    expect(await complete(line)).toBe(choices);
  });
});

describe('the scripts', () => {
  it.each([
    ['status  -o=j', 'json\\n:4', '[__complete][status][-o=j]', 'json'],
    ['"status" ', 'gpu\\tabout\\ncpu\\n:4', '[__complete][status][]', 'gpu cpu'],
    ['--context arn:aws:e', 'arn:aws:eks\\n:4', '[__complete][--context][arn:aws:e]', 'eks'],
  ])('in bash pass on "%s" and take the answer', async (line, answer, asked, reply) => {
    const { stdout: script } = await runCommand(['completion', 'bash']);
    const program = `exec 3>&1; kubectl-inplace() { printf '[%s]' "$@" >&3; echo >&3; printf '${answer}\\n'; }`;
    const input = `${script}\n${program}\nCOMP_LINE='kubectl-inplace ${line}'; COMP_POINT=\${#COMP_LINE}; _kubectl_inplace; echo "\${COMPREPLY[@]}"`;
    expect(spawnSync('bash', ['-s'], { input, encoding: 'utf8' })).toMatchObject({
      stdout: lines(asked, reply),
      stderr: '',
    });
  });

  it.each(['zsh', 'fish', 'kubectl'])('for %s ask the plugin', async (shell) => {
    expect((await runCommand(['completion', shell])).stdout).toContain(
      'kubectl-inplace __complete ',
    );
  });

  it('need a known shell', async () => {
    expect((await runCommand(['completion', 'tcsh'])).stderr).toContain(
      'help: one of bash, zsh, fish, kubectl',
    );
  });
});
