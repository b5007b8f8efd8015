import { rootCertificates } from 'node:tls';
import { describe, expect, it } from '@jest/globals';
import { parseAdmissionConfig } from '@gardener-inplace/admission/internal';
import { controllerManifests, type Manifest } from '@gardener-inplace/controller';
import { parseAllDocuments } from 'yaml';
import { runCommand } from '../run-command.js';

const manifests = (words: string, stdin = rootCertificates[0] ?? '') =>
  runCommand(['manifests', ...words.split(' ')], { stdin });

/** Reads the output as kubectl does. */
const objectsOf = async (words: string, stdin?: string): Promise<readonly Manifest[]> =>
  parseAllDocuments((await manifests(words, stdin)).stdout, { version: '1.1' }).map(
    (document) => document.toJS() as Manifest,
  );

const webhook = 'webhook --image own:1 -n hooks --kubernetes-version 1.36.2 --ca-file -';
const target = '--target-user inplace --target-secret access';

describe('kubectl inplace manifests', () => {
  it("prints what the controller's generator makes, with flags overriding the file", async () => {
    const config = { namespace: 'no', policy: { failureBudget: 2 } };
    expect(
      await objectsOf(
        'controller --image own:1 -n no --memory 1Gi --pools a,b --config -',
        'namespace: x\npolicy: {failureBudget: 2}',
      ),
    ).toEqual(
      controllerManifests({ image: 'own:1', config, memoryMebibytes: 1024, pools: ['a', 'b'] })
        .control,
    );
  });

  it('reads --config as the program does: no is a name in one field and false in another', async () => {
    const config = { namespace: 'no', policy: { waitForPods: false } };
    expect(
      await objectsOf(
        'controller --image own:1 --config -',
        'namespace: no\npolicy: {waitForPods: no}',
      ),
    ).toEqual(controllerManifests({ image: 'own:1', config }).control);
  });

  it('prints a List as JSON', async () => {
    const { stdout } = await manifests('agent --pools a -o json');
    expect(JSON.parse(stdout)).toEqual({
      apiVersion: 'v1',
      kind: 'List',
      items: await objectsOf('agent --pools a'),
    });
  });

  it('lets agents read only the named Secrets', async () => {
    expect((await objectsOf('agent --pools a --secrets logs')).slice(2, 4)).toMatchObject([
      {
        kind: 'Role',
        metadata: { namespace: 'kube-system' },
        rules: [
          { resourceNames: ['gardener-node-agent-a', 'logs'] },
          { resources: ['leases'], verbs: ['create', 'patch'] },
        ],
      },
      { kind: 'RoleBinding', subjects: [{ kind: 'Group', name: 'gardener.cloud:node-agents' }] },
    ]);
  });

  it('registers the webhook last, and configures it to accept in-place pools', async () => {
    const objects = await objectsOf(webhook);
    expect(objects.slice(-2).map(({ kind }) => kind)).toEqual([
      'Service',
      'ValidatingWebhookConfiguration',
    ]);
    const data = objects.find(({ kind }) => kind === 'ConfigMap')?.['data'] as {
      readonly 'config.yaml': string;
    };
    expect(await parseAdmissionConfig(data['config.yaml'], 'config.yaml')).toMatchObject({
      featureGates: { InPlaceNodeUpdates: true },
      keyFile: '/etc/gardener-inplace-tls/tls.key',
    });
  });

  it('refuses a misspelt feature gate', async () => {
    const { stdout, stderr } = await manifests(
      'webhook --kubernetes-version 1.36.2 --config -',
      'featureGates: {InPlaceNodeUpdate: false}',
    );
    expect(stdout).toBe('');
    expect(stderr).toContain(
      'unknown feature gate "InPlaceNodeUpdate": did you mean "InPlaceNodeUpdates"?',
    );
  });

  it('puts rights and registration into the target cluster, and says so', async () => {
    const { stdout, stderr } = await manifests(`${webhook} ${target}`);
    expect(stdout).toContain('secretName: access');
    expect(stdout).not.toContain('ClusterRole');
    expect(stderr).toContain('--for target');
    const [, binding, registration] = await objectsOf(`${webhook} ${target} --for target`);
    expect(binding).toMatchObject({ subjects: [{ kind: 'User', name: 'inplace' }] });
    expect(registration).toHaveProperty(
      'webhooks.0.clientConfig.url',
      'https://gardener-inplace-admission.hooks.svc/validate/shoots',
    );
  });

  it.each([
    ['controller -n a', '', ['--image is required']],
    [
      'webhook',
      '',
      [
        '--image is required',
        '--namespace is required',
        '--ca-file is required',
        '--kubernetes-version is required',
      ],
    ],
    [webhook, 'a key', ['--ca-file must be certificates in PEM']],
    [
      'webhook --config - --memory 1G',
      'strict: true\nport: 8081',
      ['--memory must be', 'must differ from probePort', 'stdin:2'],
    ],
    ['controller --image a -n a --target-user b', '', ['--target-secret is required']],
    ['controller --image a -n a --for target', '', ['there is no cluster "target"']],
    ['controller --ca-file a', '', ['--ca-file does not apply to the controller']],
    ['agent', '', ['--pools is required']],
    ['agent --pools a,,b', '', ['--pools must be a lowercase DNS label']],
    ['agent -o html', '', ['use -o yaml or -o json']],
    ['constructor', '', ['use one of controller, webhook, agent']],
  ])('refuses %s', async (words, stdin, messages) => {
    const { code, stdout, stderr } = await manifests(words, stdin);
    expect([code, stdout]).toEqual([1, '']);
    for (const message of messages) expect(stderr).toContain(message);
  });
});

it('gives agents no Leases with --no-heartbeat', async () => {
  const outcome = await runCommand('manifests agent --pools gpu --no-heartbeat'.split(' '));
  expect(outcome).toMatchObject({ code: 0, stdout: expect.not.stringContaining('leases') });
});
