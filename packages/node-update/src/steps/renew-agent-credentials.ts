import { newAgentKubeconfig } from '../credentials/renewal.js';
import { done, failed, type Step } from './step.js';

/**
 * The agent's own half of a certificate authority rotation: a new client certificate, asked for
 * with the old one. An agent that speaks with a token has no certificate to renew.
 *
 * @source gardener-node-agent, `performCredentialsRotationInPlace`
 */
export const renewAgentCredentials: Step = {
  name: 'renew-agent-credentials',
  isNeeded: ({ plan }) => plan.flags.certificateAuthoritiesRotation.nodeAgent,
  carryOut: async (context) => {
    const { certificates, files } = context.ports;
    if (certificates === undefined) return done;
    const kubeconfig = await newAgentKubeconfig(context, (subject) =>
      certificates.request(subject, context.signal),
    );
    if ('problem' in kubeconfig) return failed('BAD_KUBECONFIG', kubeconfig.problem);
    await files.write(context.settings.agentKubeconfig, kubeconfig.text, 0o600);
    return done;
  },
};
