import { misspeltGates } from '@gardener-inplace/admission-handlers/internal';
import { parseVersion } from '@gardener-inplace/api';
import {
  type ConfigProblem,
  type ConfigSchema,
  readConfigFile,
} from '@gardener-inplace/kube-runtime';
import { configTypes, defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { allQuestions, type WebhookQuestion } from './questions.js';

/** The configuration file of `gardener-inplace-admission`. */
export interface AdmissionConfig {
  /** Kubernetes version of the API server, for example `1.36.2`. */
  readonly kubernetesVersion: string;
  /** Gates of Kubernetes and Gardener. New in-place pools need `InPlaceNodeUpdates: true`. */
  readonly featureGates?: Readonly<Record<string, boolean>>;
  /** Path of a kubeconfig. Default: as kubectl, then the pod's service account. */
  readonly kubeconfig?: string;
  /** URL of an API server that needs no credentials. */
  readonly server?: string;
  /** Port of the webhook. Default: 9443. */
  readonly port?: number;
  /** Port of /healthz, /readyz and /metrics, in plain HTTP. Default: 8081. */
  readonly probePort?: number;
  /** Path of the serving certificate. Default: plain HTTP on loopback. */
  readonly certificateFile?: string;
  /** Path of the certificate's key. */
  readonly keyFile?: string;
  /**
   * With `inPlacePools`: make a certificate at the start, and add it to the webhook's registration.
   * Default: false.
   */
  readonly selfSigned?: boolean;
  /** Spelling of field names in messages. Default: `shipped`. */
  readonly vocabulary?: 'gep' | 'shipped';
  /** Also refuse risky changes that Gardener accepts. Default: false. */
  readonly strict?: boolean;
  /** Default: `info`. */
  readonly logLevel?: 'debug' | 'info' | 'warn' | 'error';
  /** Check InPlacePools, and nothing else. Default: false. */
  readonly inPlacePools?: boolean;
  /**
   * With `inPlacePools`: the controller's namespace, which must hold the Secrets of a pool.
   * Default: only the controller checks that.
   */
  readonly controllerNamespace?: string;
  /**
   * What to check. The program starts only if it can check all of these. Default: whatever the
   * cluster allows.
   */
  readonly questions?: readonly WebhookQuestion[];
}

const { string, boolean, port, logLevel, object } = configTypes;

export const admissionFields: Readonly<Record<keyof AdmissionConfig, ConfigSchema>> = {
  kubernetesVersion: string('Kubernetes version of the API server, for example 1.36.2.'),
  featureGates: {
    type: 'object',
    additionalProperties: boolean('Whether the gate is on.'),
    description:
      'Feature gates of Kubernetes and Gardener, by name. New in-place pools need `InPlaceNodeUpdates: true`, which `kubectl inplace manifests` sets unless you turn it off. `declared-features` needs `NodeDeclaredFeatures` in Kubernetes 1.35, and checks ResourceSlices only with `DRANodeAllocatableResources`.',
  },
  kubeconfig: string("Path of a kubeconfig. Default: as kubectl, then the pod's service account."),
  server: configTypes.serverUrl(
    'URL of an API server that needs no credentials, instead of a kubeconfig.',
  ),
  port: port('Port of the webhook. Default: 9443. The chart sets 9743.'),
  probePort: port(
    'Port of /healthz, /readyz and /metrics, in plain HTTP. Default: 8081. The chart sets 9782.',
  ),
  certificateFile: string(
    'Path of the serving certificate in PEM. A new one is loaded within 10 seconds, unless it is broken. Default: plain HTTP on loopback.',
  ),
  keyFile: string("Path of the certificate's key in PEM. Required with `certificateFile`."),
  selfSigned: boolean(
    "With `inPlacePools`: make a certificate at the start, and add it to the webhook's registration. Default: false.",
  ),
  vocabulary: {
    enum: ['gep', 'shipped'],
    description: 'Spelling of field names in messages. Default: shipped.',
  },
  strict: boolean(
    "Also refuse risky changes that Gardener accepts. Gardener's own maintenance is exempt. Default: false.",
  ),
  logLevel: logLevel('Lowest level that is logged. Default: info.'),
  inPlacePools: boolean('Check InPlacePools, and nothing else. Default: false.'),
  controllerNamespace: string(
    "With `inPlacePools`: the controller's namespace, which must hold the Secrets of a pool. The chart and `kubectl inplace manifests` assume the webhook's own. Default: only the controller checks that.",
  ),
  questions: {
    type: 'array',
    title: 'a non-empty list',
    minItems: 1,
    items: { enum: allQuestions },
    description:
      'What to check. Each check is served at `/validate/NAME`. The program starts only if it can make all of these checks. It accepts unknown fields and values, except an unknown update strategy. It also accepts invalid settings that the stored Shoot already has. Default: whatever the cluster allows.',
  },
};

/** JSON Schema of the webhook's configuration file. */
export const admissionConfigSchema: ConfigSchema = object(
  'Configuration of the webhook.',
  admissionFields,
  ['kubernetesVersion'],
);

export const versionProblems = (path: string, version: unknown): readonly ConfigProblem[] =>
  typeof version !== 'string' || parseVersion(version).ok
    ? []
    : [{ path, detail: 'is not a version', help: 'write it like 1.36.2' }];

/** If a gate is misspelt, the real one keeps its default, which may turn off a check. */
export const gateProblems = (path: string, featureGates: unknown): readonly ConfigProblem[] =>
  misspeltGates(featureGates).map((detail) => ({ path, detail, help: 'correct the name' }));

export const defaultPorts = { port: 9443, probePort: 8081 };

/** Both ports may be 0, because the system then picks two different ones. */
export function portProblems(
  path: string,
  config: Readonly<Record<string, unknown>>,
): readonly ConfigProblem[] {
  const { port: webhookPort = defaultPorts.port, probePort = defaultPorts.probePort } = config;
  const help = `change one of them; the defaults are port ${defaultPorts.port} and probePort ${defaultPorts.probePort}`;
  return webhookPort === probePort && probePort !== 0
    ? [{ path, detail: 'must differ from probePort', help }]
    : [];
}

export const questionProblems = (
  path: string,
  { inPlacePools, questions }: Readonly<Record<string, unknown>>,
): readonly ConfigProblem[] =>
  inPlacePools === true && questions !== undefined
    ? [{ path, detail: 'has no effect with inPlacePools', help: 'remove it' }]
    : [];

function certificateProblems(config: Readonly<Record<string, unknown>>): readonly ConfigProblem[] {
  const { selfSigned, inPlacePools, certificateFile, keyFile } = config;
  const problems: ConfigProblem[] = [];
  const maySelfSign = inPlacePools === true && certificateFile === undefined;
  if (selfSigned === true && !maySelfSign) {
    problems.push({
      path: 'selfSigned',
      detail: 'needs inPlacePools, and no certificateFile',
      help: 'remove it, and give the webhook a certificate',
    });
  }
  if ((certificateFile === undefined) !== (keyFile === undefined)) {
    problems.push({
      path: 'certificateFile',
      detail: 'must be set together with keyFile',
      help: 'set both, or neither for plain HTTP on loopback',
    });
  }
  return problems;
}

const configFormat = defineConfig<AdmissionConfig>(admissionConfigSchema, (config) => [
  ...versionProblems('kubernetesVersion', config['kubernetesVersion']),
  ...gateProblems('featureGates', config['featureGates']),
  ...portProblems('port', config),
  ...questionProblems('questions', config),
  ...certificateProblems(config),
]);

/**
 * Parses and checks the webhook's configuration.
 *
 * @param name what errors call the configuration, usually its file
 * @throws ConfigError with all problems.
 */
export const parseAdmissionConfig = async (
  content: string,
  name: string,
): Promise<AdmissionConfig> => configFormat.parse(content, name);

/**
 * Reads and checks the webhook's configuration file.
 *
 * @example
 * const { kubernetesVersion } = await readAdmissionConfig('admission.yaml');
 */
export const readAdmissionConfig = async (path: string): Promise<AdmissionConfig> =>
  parseAdmissionConfig(await readConfigFile(path), path);
