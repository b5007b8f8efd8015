// `kubectl inplace manifests webhook`: builds the webhook's configuration from `--config` and the
// flags, and passes it to the webhook's own generator.
import type { WebhookManifestOptions } from '@gardener-inplace/admission';
import { isRecord } from '@gardener-inplace/api/internal';
import type { Manifest } from '@gardener-inplace/kube-runtime';
import type { Call } from '../command-line/command.js';
import { readTexts } from '../files/read-objects.js';
import { writeLine } from '../output/sanitize.js';
import {
  deploymentOptions,
  type ProgramConfig,
  readProgramConfig,
  selectCluster,
} from './generator-options.js';
import { withProblemLocations } from './locate-problems.js';

/**
 * The pod may use its node's network, so its ports differ from the controller's and from those that
 * are usually taken.
 */
const inPlacePoolsDefaults = { inPlacePools: true, port: 9743, probePort: 9782 };

const unreachableWarning =
  'warning: in a garden of gardener-operator, network policies let gardener-apiserver call the webhook only in the namespace garden. ' +
  'Elsewhere, the webhook blocks every change that it should check. Use -n garden, unless you allow the traffic yourself.';

/** Generates the objects that install the webhook, and warns if it may be unreachable. */
export async function generateWebhook(call: Call): Promise<readonly Manifest[]> {
  const { webhookManifests } = await import('@gardener-inplace/admission');
  const { namespace, 'tls-secret': tlsSecret } = call.flags;
  const authority = await readAuthority(call);
  const generate = (config: ProgramConfig = {}) =>
    webhookManifests({
      ...deploymentOptions(call),
      namespace,
      config: buildConfig(call, config),
      authority,
      tlsSecret,
    } as WebhookManifestOptions);

  const file = await readProgramConfig(call, generate);
  const manifests = withProblemLocations(call, file, () => generate(file?.value));
  if (namespace !== 'garden' && manifests.target.some(checksGardenKinds)) {
    writeLine(call.stderr, unreachableWarning);
  }
  return selectCluster(call, manifests);
}

/** Returns the CA certificate, or `self-signed` if the webhook is to make its own certificate. */
async function readAuthority(call: Call): Promise<string | undefined> {
  const { 'ca-file': caFile, 'tls-secret': tlsSecret, 'in-place-pools': inPlacePools } = call.flags;
  if (caFile !== undefined) {
    const [file] = await readTexts(call, caFile);
    return file?.text;
  }
  return inPlacePools && tlsSecret === undefined ? 'self-signed' : undefined;
}

/** Builds the configuration. Flags override the file, which overrides the defaults. */
function buildConfig({ flags }: Call, fileConfig: ProgramConfig): ProgramConfig {
  const { kubernetesVersion: fileVersion, featureGates = {}, ...otherKeys } = fileConfig;
  const kubernetesVersion = flags['kubernetes-version'] ?? fileVersion;

  if (flags['in-place-pools']) {
    const defaults = { ...inPlacePoolsDefaults, controllerNamespace: flags.namespace };
    return { ...defaults, ...otherKeys, kubernetesVersion };
  }
  return { ...otherKeys, kubernetesVersion, featureGates: withInPlaceGate(featureGates) };
}

/**
 * Turns the gate on by default, as `kubectl inplace validate` does. With the gate off, the webhook
 * refuses every new in-place pool. A value that is not a map is left for the generator to refuse.
 */
const withInPlaceGate = (featureGates: unknown): unknown =>
  isRecord(featureGates) ? { InPlaceNodeUpdates: true, ...featureGates } : featureGates;

/** Whether an object registers a webhook for kinds that gardener-apiserver serves. */
function checksGardenKinds({ webhooks }: Manifest): boolean {
  if (!Array.isArray(webhooks)) return false;

  const prefixes = ['shoots.', 'cloudprofiles.', 'namespacedcloudprofiles.'];
  return webhooks.some(({ name }: { readonly name: string }) =>
    prefixes.some((prefix) => name.startsWith(prefix)),
  );
}
