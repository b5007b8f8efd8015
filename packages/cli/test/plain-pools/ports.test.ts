// Users write firewall rules from the manual, and the API server reports nothing if it cannot
// reach a webhook that fails open.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { expect, it } from '@jest/globals';
import { runCommand } from '../run-command.js';

const root = join(import.meta.dirname, '../../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/**
 * Reads the template's text, because CI has no Helm. `npm run e2e -- chart` compares the rendered
 * chart with the plugin's manifests.
 */
function chartPort(template: string, key: string): number {
  const port = new RegExp(`"${key}" (\\d+)`).exec(
    read(`charts/gardener-inplace/templates/${template}.yaml`),
  )?.[1];
  if (port === undefined) throw new Error(`the chart's ${template}.yaml sets no ${key}`);
  return Number(port);
}

const chart = {
  controllerProbes: chartPort('controller', 'probePort'),
  webhookProbes: chartPort('webhook', 'probePort'),
  webhook: chartPort('webhook', 'port'),
};

/** The ports that the programs use outside the chart. */
const defaults = { probes: 8081, webhook: 9443 };

it.each([
  ['controller --in-place-pools', [chart.controllerProbes]],
  ['webhook --kubernetes-version 1.34.3 --in-place-pools', [chart.webhookProbes, chart.webhook]],
  ['controller --pools gpu', [defaults.probes]],
  ['webhook --kubernetes-version 1.34.3 --ca-file -', [defaults.probes, defaults.webhook]],
])('the pods of "manifests %s" have the ports %j', async (words, ports) => {
  const command = ['manifests', ...words.split(' '), '--image', 'own:1', '-n', 'ops'];
  const { stdout } = await runCommand(command, { stdin: rootCertificates[0] ?? '' });
  expect([...stdout.matchAll(/containerPort: (\d+)/g)].map(([, port]) => Number(port))).toEqual(
    ports,
  );
});

/** Every passage that names a port of ours. */
const passages: Readonly<Record<string, readonly string[]>> = {
  'docs/without-gardener/install.md': [
    `Port ${chart.webhook} open from the API server to the webhook's pods`,
    `port ${chart.controllerProbes} of the controller's pods and port ${chart.webhookProbes} of the webhook's pods`,
    `Terraform's EKS module opens ${defaults.webhook} for webhooks, but not ${chart.webhook}`,
  ],
  'docs/reference/chart-values.md': [
    `on the ports ${chart.controllerProbes}, ${chart.webhookProbes} and ${chart.webhook}`,
  ],
  'docs/reference/configuration.md': [
    `Default: ${defaults.probes}. The chart sets ${chart.controllerProbes}. | | \`leaderElection\``,
    `Port of the webhook. Default: ${defaults.webhook}. The chart sets ${chart.webhook}.`,
    `Default: ${defaults.probes}. The chart sets ${chart.webhookProbes}. | | \`certificateFile\``,
  ],
  'docs/reference/api/admission.md': [
    `Default ${defaults.webhook}; 0 takes any free port.`,
    `Port of the webhook. Default: ${defaults.webhook}.`,
    `in plain HTTP. Default: ${defaults.probes}.`,
  ],
  'docs/reference/api/controller.md': [`/metrics. Default: ${defaults.probes}.`],
  'docs/reference/api/kube-runtime.md': [`0 picks a free one. Default: ${defaults.probes}.`],
};

/** Numbers near the word "port" that are not ports of our programs. */
const otherNumbers: Readonly<Record<string, readonly string[]>> = {
  'CONTRIBUTING.md': ['9229'], // the debugger
  'docs/libraries/webhook.md': ['9443'], // the reader's own webhook
  'docs/reference/chart-values.md': ['65532'], // a user ID
  // the highest port, and the kubelet's health endpoint
  'docs/reference/configuration.md': ['65535', '10248'],
};

function pagesIn(folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) {
      return /^(\.|node_modules$|dist$)/.test(entry.name) ? [] : pagesIn(path);
    }
    return entry.name.endsWith('.md') ? [path] : [];
  });
}

/** Joins wrapped lines, so that a passage can be found wherever its lines break. */
const paragraphsIn = (page: string): readonly string[] =>
  read(page)
    .split('\n\n')
    .map((paragraph) => paragraph.replaceAll(/\s+/g, ' '));

/**
 * Numbers of four or five digits in a paragraph about ports, and anywhere those that look like ours
 * or follow a host name.
 */
function portsIn(paragraph: string): readonly string[] {
  const numbers = paragraph.match(/(?<![\w.,-])\d{4,5}(?![\w-]|[.,]\d)/g) ?? [];
  if (/\b(ports?|probePort|containerPort|targetPort)\b/i.test(paragraph)) return numbers;
  const ours = [...Object.values(chart), ...Object.values(defaults)].map(String);
  return numbers.filter(
    (number) =>
      ours.includes(number) || new RegExp(`gardener-inplace[\\w.-]*:${number}`).test(paragraph),
  );
}

it.each(Object.entries(passages))('%s names the ports of the chart', (page, expected) => {
  const text = paragraphsIn(page).join('\n');
  expect(expected.filter((passage) => !text.includes(passage))).toEqual([]);
});

it('no page names a port outside the passages that are checked above', () => {
  const pages = [
    'README.md',
    'CONTRIBUTING.md',
    ...['docs', 'charts', 'examples', 'packages'].flatMap(pagesIn),
  ];
  expect(pages).toEqual(
    expect.arrayContaining([...Object.keys(passages), 'charts/gardener-inplace/README.md']),
  );

  const unchecked: string[] = [];
  for (const page of pages) {
    for (const paragraph of paragraphsIn(page)) {
      // The replacement keeps the paragraph one about ports.
      const rest = (passages[page] ?? []).reduce(
        (text, passage) => text.replace(passage, 'port'),
        paragraph,
      );
      const ports = portsIn(rest).filter((port) => !otherNumbers[page]?.includes(port));
      unchecked.push(...ports.map((port) => `${page}: ${port}`));
    }
  }
  expect(unchecked).toEqual([]);
});
