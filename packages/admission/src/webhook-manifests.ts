import { mergePatch } from '@gardener-inplace/api/helpers';
import type { ConfigSchema, Manifest } from '@gardener-inplace/kube-runtime';
import {
  accessManifests,
  configTypes,
  defineConfig,
  programManifests,
} from '@gardener-inplace/kube-runtime/internal';
import {
  type AdmissionConfig,
  admissionFields,
  defaultPorts,
  gateProblems,
  portProblems,
  questionProblems,
  versionProblems,
} from './config.js';
import { poolWebhookAccess, poolWebhookConfiguration } from './in-place-pools.js';
import { admissionAccess } from './questions.js';
import { selfSignedAccess, selfSignedGuard } from './self-signed.js';
import { webhookConfiguration } from './webhook-configuration.js';
import {
  authorityProblems,
  authoritySchema,
  questionsSchema,
  type WebhookPlace,
} from './webhook-options.js';

/** Options of `webhookManifests`. */
export interface WebhookManifestOptions {
  /**
   * An image with `gardener-inplace-admission` on its path, such as one built from this project's
   * Dockerfile.
   */
  readonly image: string;
  /**
   * Namespace that the webhook runs in. For a virtual garden of gardener-operator, it must be
   * `garden`.
   */
  readonly namespace: string;
  /**
   * The webhook's configuration. `questions` also decides its rights and what the API server sends
   * to it.
   */
  readonly config: Omit<
    AdmissionConfig,
    'kubeconfig' | 'server' | 'certificateFile' | 'keyFile' | 'selfSigned'
  >;
  /**
   * PEM of the CA that signed the serving certificate. With `inPlacePools` it may be `self-signed`:
   * each pod then makes its own.
   */
  readonly authority: string;
  /**
   * TLS Secret with a certificate for `gardener-inplace-admission.NAMESPACE.svc`. Default:
   * `gardener-inplace-admission-tls`.
   */
  readonly tlsSecret?: string;
  /**
   * If the webhook serves an API server that is hosted in this cluster, such as a virtual garden:
   * its user there, and the Secret whose key `kubeconfig` logs in as that user.
   */
  readonly target?: { readonly user: string; readonly secret: string };
  /** Run one pod, in the network of its node. Default: false. */
  readonly hostNetwork?: boolean;
  /** `https://HOST:PORT` of the API server, for the pods. Default: the Service `kubernetes`. */
  readonly apiServer?: string;
  /**
   * Memory of each container in MiB, at least 128. The heap gets 75% of it, or 60% below 512.
   * Below 256, Node.js leaves too little room for a burst of large requests. Default: 512.
   */
  readonly memoryMebibytes?: number;
}

const program = 'gardener-inplace-admission';
const tlsFolder = '/etc/gardener-inplace-tls';
const targetFolder = '/etc/gardener-inplace-target';

const { string, label, name, fixedPort, object } = configTypes;
// The manifests decide how the pods reach the API server and get their certificate.
const {
  kubeconfig: _kubeconfig,
  server: _server,
  certificateFile: _certificate,
  keyFile: _key,
  selfSigned: _selfSigned,
  ...podFields
} = admissionFields;

const manifestOptionFields: Readonly<Record<keyof WebhookManifestOptions, ConfigSchema>> = {
  image: configTypes.image('The image that you built from the Dockerfile.'),
  namespace: label('Namespace that the webhook runs in.'),
  config: object(
    "The webhook's configuration.",
    {
      ...podFields,
      port: fixedPort('Port of the webhook.'),
      probePort: fixedPort('Port of the probes.'),
      questions: questionsSchema,
    },
    ['kubernetesVersion'],
  ),
  authority: authoritySchema,
  tlsSecret: name('TLS Secret with the serving certificate.'),
  target: object(
    'The cluster that the webhook serves.',
    {
      user: string("The webhook's user in the target cluster."),
      secret: name("Secret with that user's kubeconfig."),
    },
    ['user', 'secret'],
  ),
  hostNetwork: configTypes.boolean("Whether the pod uses its node's network."),
  apiServer: configTypes.serverAddress('Where the pods reach the API server.'),
  memoryMebibytes: configTypes.mebibytes('Memory of each container.'),
};

const manifestOptionsFormat = defineConfig<WebhookManifestOptions>(
  object('Options of webhookManifests.', manifestOptionFields, [
    'image',
    'namespace',
    'config',
    'authority',
  ]),
  ({ config, authority, target, tlsSecret }) => {
    const { kubernetesVersion, ...rest } = (config ?? {}) as Record<string, unknown>;
    const maySelfSign = rest['inPlacePools'] === true && (target ?? tlsSecret) === undefined;
    return [
      ...versionProblems('config.kubernetesVersion', kubernetesVersion),
      ...gateProblems('config.featureGates', rest['featureGates']),
      ...portProblems('config.port', rest),
      ...questionProblems('config.questions', rest),
      ...(maySelfSign && authority === 'self-signed' ? [] : authorityProblems(authority)),
    ];
  },
);

/**
 * The objects that run the webhook and register it. Apply `control` to the cluster that runs the
 * pods. `target` is for the cluster that they serve, and is empty if that is the same one. You
 * provide the Secrets.
 *
 * @throws ConfigError with every invalid option.
 * @example
 * webhookManifests({
 *   image,
 *   namespace: 'gardener-inplace',
 *   config: { kubernetesVersion: '1.36.2' },
 *   authority,
 * }).control;
 */
export function webhookManifests(
  options: WebhookManifestOptions,
): Readonly<Record<'control' | 'target', readonly Manifest[]>> {
  manifestOptionsFormat.check(options, 'webhookManifests');
  const buildParts = options.config.inPlacePools ? buildPoolWebhook : buildGardenerWebhook;
  const { workload, access, registration } = buildParts(options);
  if (options.target) return { control: workload, target: [...access, registration] };

  const account = `system:serviceaccount:${options.namespace}:${program}`;
  const guard = isSelfSigned(options) ? selfSignedGuard(account) : [];
  return { control: [...guard, ...access, ...workload, registration], target: [] };
}

interface WebhookParts {
  readonly workload: readonly Manifest[];
  readonly access: readonly Manifest[];
  readonly registration: Manifest;
}

/** The webhook for InPlacePools. */
function buildPoolWebhook(options: WebhookManifestOptions): WebhookParts {
  const selfSigned = isSelfSigned(options);
  const rules = [...poolWebhookAccess, ...(selfSigned ? [selfSignedAccess] : [])];
  const subject = chooseSubject(options);
  const authority = selfSigned ? undefined : options.authority;
  return {
    workload: adaptToSingleNode(buildWorkload(options)),
    access: accessManifests({ program, name: `${program}:in-place-pools`, rules, subject }),
    registration: poolWebhookConfiguration(choosePlace(options), authority),
  };
}

/** The webhook for Gardener's kinds and declared features. */
function buildGardenerWebhook(options: WebhookManifestOptions): WebhookParts {
  const { kubernetesVersion: version, featureGates = {}, questions } = options.config;
  const subject = chooseSubject(options);
  return {
    workload: withIngress(buildWorkload(options), options),
    access: accessManifests({ program, rules: admissionAccess(questions), subject }),
    registration: webhookConfiguration({
      at: choosePlace(options),
      authority: options.authority,
      server: { version, featureGates },
      ...(questions && { questions }),
    }) as Manifest,
  };
}

const isSelfSigned = ({ authority }: WebhookManifestOptions): boolean =>
  authority === 'self-signed';

function buildWorkload(options: WebhookManifestOptions): readonly Manifest[] {
  const { config, target, tlsSecret = `${program}-tls`, memoryMebibytes = 512 } = options;
  const { port = defaultPorts.port, probePort = defaultPorts.probePort } = config;
  const selfSigned = isSelfSigned(options);
  const configFile: AdmissionConfig = {
    ...config,
    ...(selfSigned
      ? { selfSigned }
      : { certificateFile: `${tlsFolder}/tls.crt`, keyFile: `${tlsFolder}/tls.key` }),
    ...(target && { kubeconfig: `${targetFolder}/kubeconfig` }),
  };
  return programManifests({
    name: program,
    container: 'webhook',
    namespace: options.namespace,
    image: options.image,
    configText: `${JSON.stringify(configFile, undefined, 2)}\n`,
    memoryMebibytes,
    probePort,
    hostNetwork: options.hostNetwork,
    apiServer: options.apiServer,
    httpsPort: port,
    secrets: {
      ...(!selfSigned && { tls: { secretName: tlsSecret, mountPath: tlsFolder } }),
      ...(target && { target: { secretName: target.secret, mountPath: targetFolder } }),
    },
  });
}

const chooseSubject = ({ namespace, target }: WebhookManifestOptions) =>
  target
    ? ({ kind: 'User', name: target.user } as const)
    : ({ kind: 'ServiceAccount', name: program, namespace } as const);

/**
 * A hosted API server would look a Service up among its own objects, but it can use the DNS of the
 * cluster that hosts it.
 */
const choosePlace = ({ namespace, target }: WebhookManifestOptions): WebhookPlace =>
  target
    ? { url: `https://${program}.${namespace}.svc` }
    : { service: { namespace, name: program } };

/**
 * The cluster may have a single node, so the pods may run on the control plane, and no
 * PodDisruptionBudget blocks a drain. They do not tolerate a cordon, because this webhook fails
 * open and nothing needs it during a drain.
 */
function adaptToSingleNode(objects: readonly Manifest[]): readonly Manifest[] {
  const tolerations = [
    { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' },
  ];
  const patch = { spec: { template: { spec: { tolerations } } } };
  return objects
    .filter(({ kind }) => kind !== 'PodDisruptionBudget')
    .map((object) =>
      object.kind === 'Deployment' ? (mergePatch(object, patch) as Manifest) : object,
    );
}

/**
 * Where Gardener denies all traffic, an annotation of the Service opens the pods' port. A hosted
 * API server is a pod in the same namespace. The cluster's own API server calls from outside, so no
 * pod selector can match it.
 */
function withIngress(
  objects: readonly Manifest[],
  { config, target }: WebhookManifestOptions,
): readonly Manifest[] {
  const { port = defaultPorts.port } = config;
  const isHosted = target !== undefined;
  const callers = isHosted ? 'from-all-webhook-targets-allowed-ports' : 'from-world-to-ports';
  const annotations = {
    [`networking.resources.gardener.cloud/${callers}`]: JSON.stringify([{ protocol: 'TCP', port }]),
  };
  return objects.map((each) =>
    each.kind === 'Service' ? { ...each, metadata: { ...each.metadata, annotations } } : each,
  );
}
