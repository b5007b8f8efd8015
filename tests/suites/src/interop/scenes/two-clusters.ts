import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { programOf } from '@gardener-inplace-tests/cluster';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import type { WebhookQuestion } from '@gardener-inplace/admission';
import { resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { stringify } from 'yaml';
import type { Side } from '../landscape/clusters.js';
import { look } from '../landscape/look.js';
import type { Stage } from './stage.js';

interface Event extends KubeObject {
  readonly reportingController?: string;
  readonly regarding?: { readonly kind?: string; readonly name?: string };
}

/** The objects that our controller wrote events about, as `Kind/name`. */
async function eventSubjects({ client }: Side): Promise<readonly string[]> {
  const { items } = await client.list<Event>(resources.events);
  return items
    .filter(
      ({ reportingController }) => reportingController === 'inplace.gardener.cloud/controller',
    )
    .map(({ regarding }) => `${regarding?.kind}/${regarding?.name}`);
}

const isNode = (subject: string): boolean => subject.startsWith('Node/');

/** After a rollout that our controller led. */
export const eventsCheck = ({ landscape: { clusters } }: Stage): Promise<Check> =>
  eventually('each event is in the cluster of the object that it is about', async () => {
    const [world, control, target] = await Promise.all([
      look(clusters),
      eventSubjects(clusters.control),
      eventSubjects(clusters.target),
    ]);
    const misplaced = [...control.filter(isNode), ...target.filter((subject) => !isNode(subject))];
    return {
      figures: `${target.length} with the nodes, ${control.length} with the machines`,
      problems: [
        ...world
          .nodes()
          .flatMap(({ metadata }) =>
            unless(target.includes(`Node/${metadata?.name}`), `${metadata?.name} has no event`),
          ),
        ...unless(control.length > 0, 'the cluster of the machines has no event'),
        ...misplaced.map((subject) => `an event about ${subject} is in the wrong cluster`),
      ],
    };
  });

/** Only the cluster of the machines serves Gardener's kinds. */
const answerable: Readonly<Record<'control' | 'target', readonly WebhookQuestion[]>> = {
  control: [
    'cloudprofiles',
    'declared-features',
    'machinedeployments',
    'namespacedcloudprofiles',
    'shoots',
  ],
  target: ['declared-features'],
};

/** Starts the webhook on one cluster, without telling it which questions to answer. */
export async function webhookCheck(
  { landscape, example }: Stage,
  side: 'control' | 'target',
): Promise<Check> {
  const { directory, programs, access } = landscape;
  const config = join(directory, `admission-${side}.yaml`);
  const log = join(directory, `admission-${side}.log`);
  const kubeconfig = await access('admission', side);
  await writeFile(
    config,
    stringify({ kubernetesVersion: example.kubernetesVersion, kubeconfig, port: 0, probePort: 0 }),
  );
  await writeFile(log, '');
  const program = programs.start(programOf('admission'), ['--config', config], log);
  const check = await eventually(
    `the webhook starts on the cluster of the ${side === 'control' ? 'machines' : 'nodes'}, and says what it answers`,
    async () => {
      const text = await readFile(log, 'utf8');
      const answered = text
        .split('\n')
        .flatMap((line) =>
          line.includes('"Question is answered"')
            ? (/"question":"([^"]+)"/.exec(line)?.[1] ?? [])
            : [],
        );
      const said = answered.sort().join(', ');
      const wanted = answerable[side].join(', ');
      return {
        figures: said,
        problems: [
          ...unless(text.includes('"Webhook started"'), `it has not started: ${text}`),
          ...unless(said === wanted, `it should answer ${wanted}`),
        ],
      };
    },
    90,
  );
  program.kill();
  await program.ended;
  return check;
}
