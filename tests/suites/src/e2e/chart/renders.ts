// What `helm template` makes of the values.
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import type { Pod } from '@gardener-inplace/api';
import { run as runPlugin } from '@gardener-inplace/cli';
import { parse, parseAllDocuments } from 'yaml';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import { run } from '../real-node/parts/run.js';
import { chart, inRepository } from './charts.js';

const repository = 'images.test/gardener-inplace';
const namespace = 'inplace';
const version = '1.34.3';
const image = `${repository}:1`;
const digest = `sha256:${'a'.repeat(64)}`;
const { appVersion } = parse(await readFile(join(chart, 'Chart.yaml'), 'utf8')) as {
  readonly appVersion: string;
};
const valuesWithoutResources = inRepository(
  'tests/suites/fixtures/values-without-resources/values.golden.yaml',
);
const workloads = {
  controller: 'Deployment controller',
  webhook: 'Deployment admission',
  agent: 'DaemonSet node-agent',
};

/**
 * Only the chart has the standard labels, the annotation that keeps the CRD, and requests below the
 * limits.
 */
function comparable(key: string, value: unknown): unknown {
  if (key === 'labels' || key === 'requests') return undefined;
  if (
    key === 'annotations' &&
    /^(helm.sh\/resource-policy|inplace.gardener.cloud\/config)$/.test(
      Object.keys(value as object).join(),
    )
  ) {
    return undefined;
  }
  return typeof value === 'string' && value.startsWith('{') ? JSON.parse(value) : value;
}

/** The objects as JSON, by kind and the end of their name. */
function objectsIn(text: string, reviver?: typeof comparable): ReadonlyMap<string, unknown> {
  const objects = parseAllDocuments(text).flatMap(
    (document) => JSON.parse(JSON.stringify(document.toJS()), reviver) ?? [],
  ) as readonly {
    readonly kind: string;
    readonly metadata: { readonly namespace?: string; readonly name: string };
  }[];
  const keyOf = ({ kind, metadata }: (typeof objects)[number]): string =>
    `${kind} ${metadata.name.replace('gardener-inplace-', '')}${(metadata.namespace ?? namespace) === namespace ? '' : ` in ${metadata.namespace}`}`;
  return new Map(objects.map((each) => [keyOf(each), each]));
}

async function printed(...args: string[]): Promise<string> {
  let text = '';
  const stdout = {
    write: (part: string) => {
      text += part;
    },
  };
  await runPlugin(
    ['manifests', ...args, '--in-place-pools', `--image=${image}`, `--namespace=${namespace}`],
    {
      stdout,
      stderr: process.stderr,
      env: {},
    },
  );
  return `${text}\n---\n`;
}

const crd = 'CustomResourceDefinition inplacepools.inplace.gardener.cloud';
const mark = { marker: 'yes' };

/** A value of each program, and what it leaves in the program's workload. */
const usual: readonly (readonly [object, string])[] = [
  [{ resources: { limits: { memory: '2Gi' } } }, '"limits":{"memory":"2Gi"}'],
  [{ nodeSelector: mark }, '"marker":"yes"}'],
  [{ tolerations: [{ key: 'marker' }] }, '{"key":"marker"}]'],
  [{ affinity: { podAntiAffinity: mark } }, '"podAntiAffinity":{"marker":"yes"}'],
  [{ priorityClassName: 'marker' }, '"priorityClassName":"marker"'],
  [
    { labels: { own: 'label' }, annotations: { own: 'note' } },
    '"own":"label"},"annotations":{"own":"note"}},"spec"',
  ],
  [{ podLabels: { pod: 'label' }, podAnnotations: { pod: 'note' } }, '"pod":"note"}},"spec"'],
  [
    { extraEnv: [{ name: 'HTTPS_PROXY', value: 'marker' }] },
    '{"name":"HTTPS_PROXY","value":"marker"}]',
  ],
  [{ extraVolumes: [{ name: 'marker' }] }, '{"name":"marker"}]'],
  [{ extraVolumeMounts: [{ mountPath: '/marker' }] }, '{"mountPath":"/marker"}]'],
];

const ofChart: readonly (readonly [values: object, object: string, text: string])[] = [
  [{ image: { repository } }, workloads.agent, `"${repository}:${appVersion}"`],
  [
    { image: { repository, tag: '20270101', pullPolicy: 'Never' } },
    workloads.controller,
    `"${repository}:20270101","imagePullPolicy":"Never"`,
  ],
  [{ image: { repository, digest } }, workloads.webhook, `"${repository}@${digest}"`],
  [{ image: { repository, tag: 'v1', digest } }, workloads.webhook, `"${repository}:v1@${digest}"`],
  [
    { controller: { resources: { limits: { memory: '2Gi' } } } },
    workloads.controller,
    '--max-old-space-size=1536',
  ],
  [
    { controller: { resources: { limits: null }, config: null } },
    workloads.controller,
    '"resources":{"requests"',
  ],
  [{ agent: { affinity: { nodeAffinity: null } } }, workloads.agent, 'DoesNotExist'],
  [{ commonLabels: mark }, 'ClusterRole admission:in-place-pools', '"marker":"yes"'],
  [{}, crd, '"app.kubernetes.io/instance":"inplace"'],
  [
    {
      agent: {
        affinity: {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [{ matchFields: [] }],
            },
          },
        },
      },
    },
    workloads.agent,
    '[{"matchExpressions":[{"key":"worker.gardener.cloud/pool","operator":"DoesNotExist"}],"matchFields":[]}]',
  ],
  [{ webhook: { certManager: { enabled: true } } }, 'Issuer admission', '"selfSigned":{}'],
  [
    { webhook: { certManager: { enabled: true } } },
    'ValidatingWebhookConfiguration pools',
    'inject-ca-from":"inplace/gardener-inplace-admission"',
  ],
  [
    { webhook: { certManager: { enabled: true, issuerRef: { name: 'own' } } } },
    'Certificate admission',
    '"issuerRef":{"name":"own"}',
  ],
  [
    { podMonitor: { enabled: true, labels: mark } },
    'PodMonitor gardener-inplace',
    '"marker":"yes"',
  ],
  [{ prometheusRule: { enabled: true } }, 'PrometheusRule gardener-inplace', '{{ $labels.pool }}'],
  [{ grafanaDashboard: { enabled: true } }, 'ConfigMap dashboard', '"grafana_dashboard":"1"'],
  [
    { grafanaDashboard: { enabled: true, namespace: 'grafana' } },
    'ConfigMap dashboard in grafana',
    '"grafana_dashboard":"1"',
  ],
  [
    { podMonitor: { enabled: true, relabelings: [mark] } },
    'PodMonitor gardener-inplace',
    '"relabelings":[{"marker":"yes"}]',
  ],
  [
    { podMonitor: { enabled: true, metricRelabelings: [mark] } },
    'PodMonitor gardener-inplace',
    '"metricRelabelings":[{"marker":"yes"}]',
  ],
  [{ crd: null }, crd, '"kind":"InPlacePool"'],
];

const cordon = 'node.kubernetes.io/unschedulable';

/** The value of the pod label `cluster.x-k8s.io/drain`. */
const drainLabels = [
  { values: {}, object: workloads.controller, label: 'skip' },
  {
    values: { controller: { podLabels: mark, tolerations: null } },
    object: workloads.controller,
    label: 'skip',
  },
  { values: {}, object: workloads.webhook, label: undefined },
  {
    values: { webhook: { tolerations: [{ operator: 'Exists' }] } },
    object: workloads.webhook,
    label: 'skip',
  },
  {
    values: { webhook: { tolerations: [{ key: cordon, effect: 'NoSchedule' }] } },
    object: workloads.webhook,
    label: 'skip',
  },
  {
    values: { webhook: { tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] } },
    object: workloads.webhook,
    label: undefined,
  },
];

interface Rule {
  readonly alert: string;
  readonly annotations: object;
}

interface Groups {
  readonly groups: readonly { readonly rules: readonly Rule[] }[];
}

const rulesIn = ({ groups }: Groups): readonly Rule[] => groups.flatMap(({ rules }) => rules);

const refused = [
  { hostNetwok: true },
  { apiServer: 'http://192.0.2.1' },
  { agent: { config: { nodeName: 'a' } } },
  { controller: { resources: { limit: {} } } },
  { prometheusRule: { runbookUrl: 'monitor.md' } },
  { image: '' },
  { image: { tag: 'v1' } },
  { image: { repository, tag: 2 } },
  { webhook: { tlsSecret: 'tls' } },
  { webhook: { tlsSecret: 'tls', authority: 'pem', certManager: { enabled: true } } },
];

export async function* renderChecks(helm: string, folder: string): AsyncIterable<Check> {
  async function render(values: object, path = chart): Promise<string> {
    await writeFile(join(folder, 'values.json'), JSON.stringify({ image, ...values }));
    const flags = [
      `--namespace=${namespace}`,
      `--kube-version=${version}`,
      `--values=${join(folder, 'values.json')}`,
    ];
    return run(helm, ['template', 'inplace', path, ...flags], { HOME: folder });
  }
  const lacks = async (
    values: object,
    object: string,
    text: string,
  ): Promise<readonly string[]> => {
    const rendered = JSON.stringify(objectsIn(await render(values)).get(object) ?? 'is missing');
    return unless(
      rendered.includes(text),
      `with ${JSON.stringify(values)}, ${object} lacks ${text}: ${rendered}`,
    );
  };

  const authority = join(folder, 'ca.crt');
  await writeFile(authority, rootCertificates[0]!);
  const server = 'https://192.0.2.1:6443';
  for (const { values, programs = [], webhook = [], agent = [] } of [
    { values: {} },
    {
      values: { webhook: { tlsSecret: 'tls', authority: rootCertificates[0] } },
      webhook: [`--ca-file=${authority}`, '--tls-secret=tls'],
    },
    {
      values: { hostNetwork: true, apiServer: server, agent: { uninstall: true } },
      programs: ['--host-network', `--api-server=${server}`],
      agent: ['--uninstall'],
    },
  ]) {
    const texts = [
      await printed('controller', ...programs),
      await printed('webhook', ...programs, ...webhook, `--kubernetes-version=v${version}`),
      await printed('agent', ...agent),
    ];
    const ours = objectsIn(texts.join(''), comparable);
    const helms = objectsIn(await render(values), comparable);
    const differing = [...new Set([...ours.keys(), ...helms.keys()])].filter(
      (key) => !isDeepStrictEqual(ours.get(key), helms.get(key)),
    );
    yield {
      title: `it equals the plugin's manifests with ${Object.keys(values).join(', ') || 'its defaults'}`,
      figures: `${ours.size} objects`,
      problems: differing.map(
        (key) =>
          `${key}: ${JSON.stringify(helms.get(key))}, but the plugin prints ${JSON.stringify(ours.get(key))}`,
      ),
    };
  }

  const plain = await render({});
  yield {
    title: 'two renders are equal',
    problems: unless(plain === (await render({})), 'they differ'),
  };
  const requested = [workloads.controller, workloads.webhook]
    .map(
      (key) =>
        /"replicas":(\d+).*"requests":\{[^}]*"memory":"(\d+)Mi"/.exec(
          JSON.stringify(objectsIn(plain).get(key)),
        ) ?? [],
    )
    .reduce((sum, [, replicas, mebibytes]) => sum + Number(replicas) * Number(mebibytes), 0);
  yield {
    title: 'the Deployments request at most 512 MiB',
    problems: unless(requested <= 512, `${requested} MiB`),
  };

  // `helm upgrade --reuse-values` puts the values that Helm has stored in the place of values.yaml.
  const reusing = join(folder, 'reusing');
  await cp(chart, reusing, { recursive: true });
  await cp(valuesWithoutResources, join(reusing, 'values.yaml'));
  const newLimit = { controller: { resources: { limits: { memory: '2Gi' } } } };
  const reused = objectsIn(await render(newLimit, reusing));
  const controller = JSON.stringify(reused.get(workloads.controller));
  yield {
    title: 'with stored values that have no resources, a new limit leaves the default request',
    problems: ['"memory":"2Gi"', '"memory":"160Mi"'].flatMap((text) =>
      unless(controller.includes(text), `the controller lacks ${text}: ${controller}`),
    ),
  };

  const problems: string[] = [];
  for (const [program, object] of Object.entries(workloads)) {
    for (const [values, text] of usual) {
      problems.push(...(await lacks({ [program]: values }, object, text)));
    }
  }
  for (const row of ofChart) problems.push(...(await lacks(...row)));
  yield { title: 'the usual values reach their objects', problems };

  const drainProblems: string[] = [];
  for (const { values, object, label } of drainLabels) {
    const deployment = objectsIn(await render(values)).get(object) as {
      readonly spec: { readonly template: Pod };
    };
    const actual = deployment.spec.template.metadata?.labels?.['cluster.x-k8s.io/drain'];
    drainProblems.push(
      ...unless(
        actual === label,
        `with ${JSON.stringify(values)}, the pods of ${object} have the drain label ${actual}`,
      ),
    );
  }
  yield {
    title: "Cluster API's drain skips exactly the pods that tolerate a cordon",
    problems: drainProblems,
  };

  const withoutCrd = [...objectsIn(await render({ crd: { enabled: false } })).keys()];
  const others = [...objectsIn(plain).keys()].filter((key) => key !== crd);
  yield {
    title: 'the CRD can be left out, and nothing else goes',
    problems: unless(isDeepStrictEqual(withoutCrd, others), withoutCrd.join()),
  };

  const alertsOf = async (values: object): Promise<readonly Rule[]> => {
    const objects = objectsIn(await render({ prometheusRule: { enabled: true, ...values } }));
    return rulesIn(
      (objects.get('PrometheusRule gardener-inplace') as { readonly spec: Groups }).spec,
    );
  };
  const shipped = rulesIn(
    parse(await readFile(inRepository('examples/alerts.yaml'), 'utf8')) as Groups,
  );
  const ofPools = shipped.filter(({ alert }) => !alert.startsWith('InPlaceConductor'));
  const alertLabels = { team: 'a', severity: 'critical' };
  const runbookUrl = 'https://git.example/monitor.md';
  const adapted = ofPools.map((rule) => ({
    ...rule,
    labels: alertLabels,
    annotations: { ...rule.annotations, runbook_url: `${runbookUrl}#${rule.alert.toLowerCase()}` },
  }));
  yield {
    title:
      'the alerts are those of examples/alerts.yaml, with the labels and the address of the values',
    problems: [
      ...unless(isDeepStrictEqual(await alertsOf({}), ofPools), 'they differ with the defaults'),
      ...unless(
        isDeepStrictEqual(await alertsOf({ alertLabels, runbookUrl }), adapted),
        'they differ with values',
      ),
    ],
  };

  const [, release] = parseAllDocuments(await readFile(inRepository('examples/flux.yaml'), 'utf8'));
  const ofFlux =
    (release?.toJS() as { readonly spec: { readonly values: object } } | undefined)?.spec.values ??
    {};
  yield {
    title: 'the values of examples/flux.yaml fit',
    problems: await lacks(ofFlux, 'PrometheusRule gardener-inplace', 'kube-prometheus-stack'),
  };

  const accepted: string[] = [];
  for (const values of refused) {
    await render(values).then(() => accepted.push(JSON.stringify(values)), String);
  }
  yield { title: 'wrong values are refused', problems: accepted };

  const parent = join(folder, 'parent');
  await mkdir(parent);
  await cp(chart, join(parent, 'charts/gardener-inplace'), { recursive: true });
  const dependencies = [
    { name: 'gardener-inplace', version: '*', alias: 'updates', condition: 'updates.enabled' },
  ];
  await writeFile(
    join(parent, 'Chart.yaml'),
    JSON.stringify({ apiVersion: 'v2', name: 'platform', version: '1.0.0', dependencies }),
  );
  const below = async (enabled: boolean) =>
    objectsIn(await render({ global: mark, updates: { image, enabled } }, parent));
  const isSame = isDeepStrictEqual(
    new Map([...(await below(true))].sort()),
    new Map([...objectsIn(plain)].sort()),
  );
  yield {
    title: 'as a subchart it is the same, and can be turned off',
    problems: unless(isSame && (await below(false)).size === 0, 'it differs'),
  };
}
