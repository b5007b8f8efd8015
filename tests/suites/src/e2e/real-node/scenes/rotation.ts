import { createGeneration, issueToken } from '../credentials.js';
import { unless } from '../../../checks/eventually.js';
import { onNode } from '../pool/disk.js';
import { same, type Scene, settles, type Stage } from '../stage.js';
import { createDaemonSet, readyPods } from '../workloads.js';

/**
 * Both phases of a rotation of the certificate authority and the service account key. A cluster can
 * have one rotation.
 */
async function rotate(stage: Stage, meanwhile?: () => Promise<void>): Promise<void> {
  const { controlPlane, credentials, machines } = stage;
  const older = credentials.first;
  const newer = await createGeneration('nodes-2');
  const oldToken = await stage.machine.drive.read(onNode.token);
  await credentials.use(older, newer);
  await controlPlane.restartApiServer();
  await issueToken(stage.kubectl);
  await stage.update({
    rotatedAt: new Date().toISOString(),
    authorities: `${older.authority.certificate}\n${newer.authority.certificate}`,
  });
  await meanwhile?.();
  await settles(
    stage,
    'the nodes are updated for a new certificate authority and service account key',
  );

  await credentials.use(newer);
  await controlPlane.restartApiServer();
  await stage.configure({ authorities: newer.authority.certificate });
  await settles(
    stage,
    'the agents apply a config after the API server has dropped the old authority',
  );
  await createDaemonSet(stage.client, 'rotated');
  await stage.eventually('the kubelets start new pods', async () =>
    same('ready pods', (await readyPods(stage.client, 'rotated')).length, machines.size),
  );
  const accepted = await Promise.all(
    [...machines.values()].map(async ({ drive }) =>
      isAccepted(stage, await drive.read(onNode.token)),
    ),
  );
  stage.check('the tokens on the nodes are valid, and the old one is not', [
    ...unless(accepted.every(Boolean), "a node's token is rejected"),
    ...unless(!(await isAccepted(stage, oldToken)), 'the old token is accepted'),
  ]);
  await stage.kubectl('delete', 'daemonset', 'rotated');
}

const tokenReviews = {
  group: 'authentication.k8s.io',
  version: 'v1',
  plural: 'tokenreviews',
  kind: 'TokenReview',
  namespaced: false,
};

async function isAccepted({ client }: Stage, token: string | undefined): Promise<boolean> {
  const { status } = await client.create(tokenReviews, {
    metadata: {},
    spec: { token },
    status: { authenticated: false },
  });
  return status.authenticated;
}

export const rotation: Scene = (stage) => rotate(stage);

/**
 * The power fails twice: while the kubelet has no certificate, and as soon as it relies on the new
 * one, which it does not sync.
 */
export const cutRotation: Scene = async (stage) => {
  const { machine, kubectl } = stage;
  const pending = async (signer: string): Promise<string | undefined> =>
    /^(\S+) .*Pending$/m.exec(
      await kubectl('get', 'csr', `--field-selector=spec.signerName=kubernetes.io/${signer}`),
    )?.[1];
  const resume = stage.pauseApprovals();
  await rotate(stage, async () => {
    await stage.until('the kubelet requests a certificate', async () => {
      const ofAgent = await pending('kube-apiserver-client');
      if (ofAgent !== undefined) await kubectl('certificate', 'approve', ofAgent);
      return (await pending('kube-apiserver-client-kubelet')) !== undefined;
    });
    await machine.cutPower();
    resume();
    await stage.until(
      'the bootstrap kubeconfig is removed',
      async () => (await machine.drive.read('/var/lib/kubelet/kubeconfig-bootstrap')) === undefined,
    );
    await machine.cutPower();
    const kubeconfig = await machine.drive.read('/var/lib/kubelet/kubeconfig-real');
    stage.check(
      "the kubelet's new kubeconfig survives a power cut",
      unless(Boolean(kubeconfig), 'it is missing or empty'),
    );
  });
};
