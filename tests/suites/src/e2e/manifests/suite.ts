import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resources } from '@gardener-inplace/api';
import {
  type ControlPlane,
  defaultControllers,
  startControlPlane,
} from '@gardener-inplace-tests/cluster/control-plane';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import { conductorChecks } from './conductor.js';
import { type Installer, namespace, prepareInstallation } from './install.js';
import { nodeRolloutChecks } from './node-rollout.js';
import { restartChecks } from './restarts.js';

/**
 * What `kubectl inplace manifests` prints, applied to a real API server. The suite `image` also
 * runs the pods.
 */
export async function* manifests(): AsyncIterable<Check> {
  const controllers = [...defaultControllers, 'validatingadmissionpolicy-status-controller'];
  const controlPlane = await startControlPlane({ controllers, serviceAccounts: true });
  const folder = await mkdtemp(join(tmpdir(), 'gardener-inplace-manifests-'));
  try {
    const installer = await prepareInstallation(
      controlPlane,
      folder,
      'registry.example/gardener-inplace:1',
    );
    for (const [name, command] of Object.entries(installer.components)) {
      yield await appliedCheck(name, installer.apply(...command));
    }
    yield await podsCheck(installer);
    yield await rightsCheck(installer);
    yield await leasesCheck(controlPlane);
    yield* conductorChecks(controlPlane, installer, folder);
    yield await policyTypesCheck(installer);
    yield* nodeRolloutChecks(controlPlane, installer);
    const target = ['--target-user=inplace', '--target-secret=target'];
    for (const name of ['controller', 'webhook'] as const) {
      for (const cluster of ['--for=control', '--for=target']) {
        yield await appliedCheck(
          `${name} ${cluster}`,
          installer.apply(...installer.components[name], ...target, cluster),
        );
      }
    }
    yield* restartChecks(controlPlane, installer, folder);
  } finally {
    await controlPlane.stop();
    await rm(folder, { recursive: true });
  }
}

function appliedCheck(name: string, applying: Promise<string>): Promise<Check> {
  const title = `${name}: applied without an error or a warning`;
  return applying.then(
    (output) => ({ title, figures: `${output.trim().split('\n').length} objects`, problems: [] }),
    (error: unknown) => ({ title, problems: String(error).split('\n') }),
  );
}

const podsCheck = ({ kubectl }: Installer): Promise<Check> =>
  eventually('the pods are admitted under the restricted Pod Security Standard', async () => {
    const pods = await kubectl(`get pods -n ${namespace} -o name`);
    return {
      problems: ['controller', 'admission', 'conductor'].flatMap((name) =>
        unless(pods.includes(name), `there is no ${name} pod`),
      ),
    };
  });

const policyTypesCheck = ({ kubectl }: Installer): Promise<Check> =>
  eventually("the admission policies pass the server's type check", async () => {
    const columns = 'custom-columns=NAME:.metadata.name,CHECK:.status.typeChecking';
    const rows = (await kubectl(`get validatingadmissionpolicies --no-headers -o ${columns}`))
      .trim()
      .split('\n');
    return {
      problems: rows.filter((row) => !row.endsWith(' map[]')),
      figures: `${rows.length} policies`,
    };
  });

const account = (name: string): string =>
  `--as=system:serviceaccount:${namespace}:gardener-inplace-${name}`;
const conductor = `--as=system:serviceaccount:${namespace}:inplace-conductor-metal`;
const agent = '--as=machine --as-group=gardener.cloud:node-agents';
const rights: Readonly<Record<string, boolean>> = {
  [`patch nodes ${account('controller')}`]: true,
  [`list secrets -n kube-system ${account('controller')}`]: false,
  [`watch nodes ${account('admission')}`]: true,
  [`patch nodes ${account('admission')}`]: false,
  [`create events.events.k8s.io -n default ${conductor}`]: true,
  [`create events.events.k8s.io -n kube-system ${conductor}`]: true,
  [`create events.events.k8s.io -n ${namespace} ${conductor}`]: false,
  [`patch nodes --subresource=status ${conductor}`]: false,
  [`get secret/gardener-node-agent-workers -n kube-system ${agent}`]: true,
  [`get secret/other -n kube-system ${agent}`]: false,
};

async function rightsCheck({ kubectl }: Installer): Promise<Check> {
  const problems: string[] = [];
  for (const [request, isAllowed] of Object.entries(rights)) {
    // "no" comes with exit code 1.
    const answer = await kubectl(`auth can-i ${request}`).catch(String);
    problems.push(...unless((isAllowed ? /^yes/ : /: no\b/).test(answer), `${request}: ${answer}`));
  }
  return { title: 'each identity has the rights that it needs, and lacks others', problems };
}

async function leasesCheck(controlPlane: ControlPlane): Promise<Check> {
  const connect = (kubeconfig: string) =>
    createKubeClient({ kubeconfig, userAgent: 'end-to-end/1' });
  const administrator = await connect(controlPlane.kubeconfig());
  const node = await connect(
    await controlPlane.kubeconfigFor({ user: 'machine', groups: ['gardener.cloud:node-agents'] }),
  );
  const lease = (name: string) => ({ namespace: 'kube-system', name });
  const patch = { type: 'merge', body: { spec: { holderIdentity: 'machine' } } } as const;
  const dryRun = { dryRun: true };
  await administrator.create(resources.leases, { metadata: lease('leader') });
  // A new policy takes a moment to become active.
  return eventually('agents may write heartbeat Leases and no others', async () => {
    await node.create(resources.leases, { metadata: lease('gardener-node-agent-machine') }, dryRun);
    await administrator.patch(resources.leases, lease('leader'), patch, dryRun);
    const answers = [
      await node
        .create(resources.leases, { metadata: lease('other') }, dryRun)
        .then(() => 'it may create another Lease', String),
      await node
        .patch(resources.leases, lease('leader'), patch, dryRun)
        .then(() => 'it may change another Lease', String),
    ];
    return { problems: answers.filter((answer) => !answer.includes('may write only Leases')) };
  });
}
