import { errorDetail } from '../problems/error-detail.js';
import { type CredentialContext, presentAuthorities } from './api-access.js';
import { monotonic } from '../monotonic.js';
import { paths } from '../paths.js';
import { ProblemError } from '../problems/problem.js';
import { parseKubeconfigTarget, withOtherAuthorities } from './kubeconfig.js';
import { bootstrapKubelet, forgetBootstrapCredentials } from './kubelet.js';
import { isDue, newAgentKubeconfig, requestByAnyMeans, validityIn } from './renewal.js';

export interface CredentialManager {
  /** What must be there before a config starts the kubelet. */
  readonly prepare: () => Promise<void>;
  /**
   * Checks all credentials once. Resolves to whether the process must restart to use new ones.
   *
   * @param isRefused the API server has just refused to authenticate the agent
   */
  readonly check: (isRefused: boolean) => Promise<boolean>;
}

const firstRenewalPause = 60_000;
/** Each try leaves a CertificateSigningRequest in the cluster for a day. */
const longestRenewalPause = 4 * 3600_000;

/**
 * Credentials outside of rotations: the kubelet's first ones, and the agent's, renewed in time. It
 * is asked whenever there is nothing else to do. A certificate may be signed late, so one is
 * awaited in the background, and `changed` is called when it is there.
 */
export function createCredentialManager(
  context: CredentialContext,
  changed: () => void,
): CredentialManager {
  const agent = withOptionalAuthorities(context);
  const { ports, settings, signal } = agent;
  const { files, clock, logger } = ports;
  let loaded: Uint8Array | undefined;
  let isRenewing = false;
  let renewed: string | undefined;
  const logged = new Map<string, string | undefined>();
  let failures = 0;
  let nextTry = -Infinity;
  let triedToken: Uint8Array | undefined;

  const renew = async (isOver: boolean): Promise<void> => {
    isRenewing = true;
    try {
      const result = await newAgentKubeconfig(agent, (...wanted) =>
        requestByAnyMeans(agent, isOver, ...wanted),
      );
      if ('problem' in result) throw new Error(result.problem);
      renewed = result.text;
      changed();
    } catch (error) {
      if (signal.aborted) return;
      nextTry = monotonic(clock) + Math.min(firstRenewalPause * 2 ** failures, longestRenewalPause);
      failures += 1;
      const detail = errorDetail(error);
      const code = isOver ? 'CERTIFICATE_EXPIRED' : 'CERTIFICATE_NOT_RENEWED';
      logger.error({ code, detail, help }, 'the agent needs another certificate');
      ports.problems?.report(
        'certificate',
        new ProblemError({ code, place: settings.agentKubeconfig, detail, help }),
      );
    } finally {
      isRenewing = false;
    }
  };
  const help =
    `approve its CertificateSigningRequest, or put a new bootstrap token into ${paths.bootstrapToken} ` +
    `or a new kubeconfig at ${settings.agentKubeconfig}: the agent detects both automatically`;

  /**
   * Whether there is a new kubeconfig to restart with: one that the agent requested, or one that a
   * user or a rotation put there.
   */
  const isReplaced = async (kubeconfig: Uint8Array): Promise<boolean> => {
    loaded ??= kubeconfig;
    if (Buffer.compare(kubeconfig, loaded) !== 0) {
      const refusal = await whyUnusable(agent, kubeconfig);
      logOnce(refusal, 'the kubeconfig of the agent was replaced by one that cannot be used');
      return refusal === undefined;
    }
    const next = renewed ?? (await withPresentAuthorities(kubeconfig));
    if (next === undefined) return false;
    await files.write(settings.agentKubeconfig, next, 0o600);
    logger.info({ path: settings.agentKubeconfig }, 'the kubeconfig of the agent is renewed');
    return true;
  };

  /**
   * The cluster's authorities change without a new certificate too: at the end of their rotation
   * the old ones are no longer trusted.
   */
  const withPresentAuthorities = async (kubeconfig: Uint8Array): Promise<string | undefined> => {
    const authorities = await presentAuthorities(agent);
    const next = authorities && (await withOtherAuthorities(kubeconfig, authorities));
    const refusal = next && (await ports.access?.refusalOf(next, signal));
    logOnce(refusal, `${settings.clusterCA} is not used yet`);
    return refusal === undefined ? next : undefined;
  };

  const hasNewToken = async (): Promise<boolean> => {
    const token = await files.read(paths.bootstrapToken);
    const isNew =
      token !== undefined && (triedToken === undefined || Buffer.compare(token, triedToken) !== 0);
    triedToken = token;
    return isNew;
  };

  /** Logs a message again only if its reason has changed. */
  const logOnce = (reason: string | undefined, message: string): void => {
    if (reason !== undefined && logged.get(message) !== reason) logger.info({ reason }, message);
    logged.set(message, reason);
  };

  const attempt = async (work: () => Promise<boolean>): Promise<boolean> => {
    try {
      const mustRestart = await work();
      ports.problems?.clear('credentials');
      return mustRestart;
    } catch (error) {
      signal.throwIfAborted();
      ports.problems?.report('credentials', error);
      logger.error({ detail: errorDetail(error) }, 'cannot check the credentials; will retry');
      return false;
    }
  };

  return {
    prepare: async () => {
      await attempt(async () => {
        loaded = await files.read(settings.agentKubeconfig);
        await bootstrapKubelet(agent);
        return false;
      });
    },
    check: (isRefused) =>
      attempt(async () => {
        const kubeconfig = ports.certificates && (await files.read(settings.agentKubeconfig));
        if (kubeconfig !== undefined && (await isReplaced(kubeconfig))) return true;
        const validity = kubeconfig && (await validityIn(agent, kubeconfig));
        const isOver = isRefused || (validity !== undefined && validity.to <= clock.now());
        const mustRenew = kubeconfig !== undefined && (isOver || isDue(validity, clock.now()));
        if (!mustRenew) ports.problems?.clear('certificate');
        const isTimeToTry = mustRenew && ((await hasNewToken()) || monotonic(clock) >= nextTry);
        if (isTimeToTry && !isRenewing) void renew(isOver);
        await bootstrapKubelet(agent);
        // The agent may need the token itself.
        if (!mustRenew) {
          logOnce(
            await forgetBootstrapCredentials(agent),
            'keeping the bootstrap credentials of the kubelet',
          );
        }
        return false;
      }),
  };
}

/**
 * The token sync reports an invalid config file of Gardener. It must not let the certificate
 * expire: the kubeconfig has CAs too.
 */
const withOptionalAuthorities = ({ ports, ...context }: CredentialContext): CredentialContext => ({
  ...context,
  ports: { ...ports, authorities: async () => ports.authorities?.().catch(() => undefined) },
});

async function whyUnusable(
  { ports: { access }, signal }: CredentialContext,
  kubeconfig: Uint8Array,
): Promise<string | undefined> {
  if ((await parseKubeconfigTarget(kubeconfig)) === undefined) return 'it names no API server';
  return access?.refusalOf(new TextDecoder().decode(kubeconfig), signal);
}
