import { resolveDestination, tryKubeconfigs } from '../credentials/api-access.js';
import { parseKubeconfigTarget } from '../credentials/kubeconfig.js';
import {
  kubeletKubeconfig,
  kubeletLacks,
  persistKubeletCredentials,
} from '../credentials/kubelet.js';
import { monotonic } from '../monotonic.js';
import { kubeletUnit, paths } from '../paths.js';
import { untilHealthy } from './await-kubelet.js';
import { done, failed, type Step, type StepContext, type StepOutcome } from './step.js';
import { runJobs } from './unit-jobs.js';

/**
 * After a rotation of the certificate authorities the kubelet asks for new certificates, with its
 * present one as the way in. Killed before the restart, it is simply done again: once the kubelet's
 * kubeconfig is gone, the bootstrap one is what counts.
 *
 * @source gardener-node-agent, `rebootstrapKubelet`
 */
export const rebootstrapKubelet: Step = {
  name: 'rebootstrap-kubelet',
  isNeeded: ({ plan }) => plan.flags.certificateAuthoritiesRotation.kubelet,
  carryOut: async (context) => {
    const { files } = context.ports;
    const restart = {
      unit: kubeletUnit,
      command: 'restart',
      key: `${context.run().id}/bootstrap`,
    } as const;
    // A kubelet that was restarted for this may already have its new certificate.
    if (
      !context
        .run()
        .jobs?.some(
          ({ key, phase }) => key === restart.key && phase !== 'sent' && phase !== 'failed',
        )
    ) {
      const problem = await writeBootstrapKubeconfig(context);
      if (problem !== undefined) return problem;
    }
    await runJobs(context, [restart], async () => {
      await files.remove(paths.kubeletKubeconfig);
      await files.removeTree(paths.kubeletPki);
    });
    const certified = await untilCertified(context);
    if (certified.is !== 'done') return certified;
    await persistKubeletCredentials(context);
    return untilHealthy(context);
  },
};

/** Whatever the kubelet has now stays until there is a way in that the API server takes. */
async function writeBootstrapKubeconfig(context: StepContext): Promise<StepOutcome | undefined> {
  const { files } = context.ports;
  const made = await fromPresentCertificate(context);
  const bytes = await files.read(paths.kubeletBootstrapKubeconfig);
  const present = bytes && new TextDecoder().decode(bytes);
  const [first, ...others] = [made, present].filter((text) => text !== undefined);
  if (first === undefined) {
    return failed(
      'NO_BOOTSTRAP_KUBECONFIG',
      `neither ${paths.kubeletBootstrapKubeconfig} nor the credentials to create it exist: the kubelet cannot be bootstrapped again; ` +
        `put a new bootstrap token into ${paths.bootstrapToken}`,
    );
  }
  const trial = await tryKubeconfigs(context, [first, ...others]);
  if ('refusal' in trial) {
    return failed(
      'BAD_KUBECONFIG',
      `the kubelet keeps its certificate, because the API server refuses requests made with it: ${trial.refusal}`,
    );
  }
  if (trial.accepted !== present) {
    await files.write(paths.kubeletBootstrapKubeconfig, trial.accepted, 0o600);
  }
  return undefined;
}

async function fromPresentCertificate(context: StepContext): Promise<string | undefined> {
  const { ports, settings } = context;
  const kubeconfig = await ports.files.read(paths.kubeletKubeconfig);
  const certificate = await ports.files.read(paths.kubeletClientCertificate);
  if (kubeconfig === undefined || certificate === undefined) return undefined;
  const cluster =
    (await parseKubeconfigTarget(kubeconfig))?.cluster ??
    (await resolveDestination(context))?.cluster;
  if (cluster === undefined) return undefined;
  const server = settings.apiServer ?? cluster['server'];
  const data = (await ports.files.read(settings.clusterCA)) ?? (await ports.authorities?.());
  return kubeletKubeconfig(
    context,
    { cluster: { ...cluster, server }, authorities: data && { data } },
    { certificate, key: certificate },
  );
}

/**
 * Health is checked second: a kubelet without a certificate may pass its health check, but exits
 * every few minutes to request one again.
 */
async function untilCertified(context: StepContext): Promise<StepOutcome> {
  const { ports, settings, signal } = context;
  const deadline = monotonic(ports.clock) + settings.timeouts.step;
  for (;;) {
    const problem = await kubeletLacks(context);
    if (problem === undefined) return done;
    if (monotonic(ports.clock) >= deadline) {
      const { healthy, detail } = await ports.kubelet.check(signal);
      return failed(
        'KUBELET_WITHOUT_CERTIFICATE',
        `${problem} after ${settings.timeouts.step / 1000} s${healthy ? '' : ` (${detail})`}: approve the kubelet's ` +
          `CertificateSigningRequest. It keeps retrying with ${paths.kubeletBootstrapKubeconfig}`,
      );
    }
    await ports.clock.sleep(settings.timeouts.poll, signal);
  }
}
