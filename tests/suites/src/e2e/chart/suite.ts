// The chart under the real Helm and API server. No pod starts here; the suite `kubeadm` runs them.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import { createKubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { Check, Story } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { checksInCluster, type Cluster } from '../in-cluster.js';
import { findHelm } from '../conda-forge.js';
import { run } from '../real-node/parts/run.js';
import { chart, releasedChart } from './charts.js';
import { renderChecks } from './renders.js';

const kind = resources.validatingWebhookConfigurations;
const key = { name: 'gardener-inplace-pools-self-signed' };
const rule = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE'],
  resources: ['secrets'],
};

/**
 * Includes Helm's part of docs/upgrading.md, and of "Uninstall" in
 * docs/without-gardener/install.md:
 *
 *     helm upgrade gardener-inplace ../gardener-inplace/charts/gardener-inplace \
 *       --namespace inplace --reuse-values --set image=IMAGE
 *     helm uninstall gardener-inplace --namespace inplace
 */
async function* releases(
  { controlPlane, client }: Cluster,
  helm: string,
  folder: string,
): AsyncIterable<Check> {
  const env = { HOME: folder, KUBECONFIG: join(folder, 'kubeconfig') };
  await writeFile(env.KUBECONFIG, controlPlane.kubeconfig(), { mode: 0o600 });
  const passes = async (title: string, ...args: string[]): Promise<Check> => ({
    title,
    problems: await run(helm, [...args, '--namespace=inplace'], env).then(
      () => [],
      (error: unknown) => [String(error)],
    ),
  });
  const values = [
    '--set=image=images.test/inplace:1',
    '--set=imagePullPolicy=Never',
    '--set=controller.config.logLevel=debug',
  ];
  yield await passes(
    'the released chart installs',
    'install',
    'inplace',
    await releasedChart(folder),
    '--create-namespace',
    ...values,
  );
  yield await passes(
    "it upgrades with that chart's values",
    'upgrade',
    'inplace',
    chart,
    '--reuse-values',
    '--set=image=images.test/inplace:2',
    '--set=controller.resources.limits.memory=2Gi',
  );
  const controller = JSON.stringify(
    await client.get(resources.deployments, {
      namespace: 'inplace',
      name: 'gardener-inplace-controller',
    }),
  );
  yield {
    title: 'the upgrade changes the image',
    problems: unless(controller.includes('images.test/inplace:2'), controller),
  };
  yield {
    title: 'a new limit leaves the default request',
    problems: unless(controller.includes('"memory":"160Mi"'), controller),
  };

  const user = { user: 'system:serviceaccount:inplace:gardener-inplace-admission', groups: [] };
  const webhook = await createKubeClient({
    kubeconfig: await controlPlane.kubeconfigFor(user),
    userAgent: 'webhook',
  });
  const write = (path: string, value: unknown, dryRun = true): Promise<string> =>
    webhook
      .patch(kind, key, { type: 'json', body: [{ op: 'add', path, value }] }, { dryRun })
      .then(() => 'allowed', String);
  const clientConfig = { url: 'https://192.0.2.1' };
  const other = {
    name: 'other.inplace.gardener.cloud',
    clientConfig,
    rules: [rule],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  try {
    yield await eventually(
      'the webhook can add its certificate, but cannot have other objects sent to it',
      async () => {
        const changes = [
          write('/webhooks/0/rules/-', rule),
          write('/webhooks/-', other),
          write('/webhooks/0/clientConfig', clientConfig),
        ];
        const added = await write('/webhooks/0/clientConfig/caBundle', btoa('trusted'), false);
        const refusals = await Promise.all(changes);
        return {
          problems: [
            ...unless(added === 'allowed', added),
            ...refusals.filter((answer) => !answer.includes('only add its certificate')),
          ],
        };
      },
    );
  } finally {
    await webhook.close();
  }

  yield await passes(
    'it upgrades with the new defaults',
    'upgrade',
    'inplace',
    chart,
    ...values,
    '--set=commonLabels.team=a',
  );
  const stored = JSON.stringify(await client.get<KubeObject>(kind, key));
  yield {
    title: 'an upgrade keeps the certificates',
    problems: unless(stored.includes(btoa('trusted')), stored),
  };
  yield await passes('it rolls back to the released chart', 'rollback', 'inplace', '1');
  yield await passes(
    'it accepts the removal of the agents',
    'upgrade',
    'inplace',
    chart,
    '--reuse-values',
    '--set=agent.uninstall=true',
  );
  yield await passes('it uninstalls', 'uninstall', 'inplace');
}

export const chartChecks: Story = async function* () {
  const helm = await findHelm();
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-chart-'));
  try {
    yield* renderChecks(helm, folder);
    yield* checksInCluster({}, (cluster) => releases(cluster, helm, folder));
  } finally {
    await rm(folder, { recursive: true });
  }
};
