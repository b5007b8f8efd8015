import { join } from 'node:path';
import { type ResourceType, resources } from '@gardener-inplace/api';
import {
  readManifests,
  sampleManifests,
  startLandscape,
  technicalID,
  type Undo,
} from '@gardener-inplace-tests/cluster';
import { logFolder } from '@gardener-inplace-tests/cluster/control-plane';
import type { Check, StoryContext } from '../../../checks/check.js';
import { checksInCluster, type Cluster } from '../../in-cluster.js';
import { auditRulesFor, readAuditLog } from '../../../checks/audit-log.js';
import { birthChecks } from './birth.js';
import { definitionsCheck } from '../../../checks/definitions.js';
import { evictionCheck } from './evictions.js';
import { startRecording } from '../../../checks/recording.js';
import { grantRights, rightsCheck, strangerCheck, users } from './rights.js';
import { signingCheck } from './signing.js';
import { updateChecks } from './update.js';
import { verdictChecks } from './verdicts.js';

const namespaces = ['garden-dev', technicalID, 'shop', 'research'];
const { nodes, pods, machines, machineSets, machineDeployments } = resources;
const recorded: readonly ResourceType[] = [nodes, pods, machines, machineSets, machineDeployments];

/**
 * The quickstart's landscape on a real API server: its Shoot, pools and workloads, with our
 * controller, webhook and agents as processes.
 */
export const rolloutChecks = ({ undo }: StoryContext): AsyncIterable<Check> =>
  checksInCluster(
    {
      controllers: ['disruption-controller', 'garbage-collector-controller'],
      audit: auditRulesFor(Object.values(users)),
    },
    (cluster) => inRollout(cluster, undo),
  );

async function* inRollout({ controlPlane, client }: Cluster, undo: Undo): AsyncIterable<Check> {
  yield await definitionsCheck(client);
  yield await signingCheck({ controlPlane, client });
  for (const name of namespaces) await client.create(resources.namespaces, { metadata: { name } });
  const manifests = await readManifests(sampleManifests);
  const stopping = new AbortController();
  const recording = await startRecording(client, recorded, stopping.signal);
  try {
    await grantRights(client, manifests.shoot);
    const [controller, agent] = await Promise.all(
      Object.values(users).map((user) => controlPlane.kubeconfigFor({ user })),
    );
    const own = new Map([
      ['controller', controller],
      ['node-agent', agent],
    ]);
    const ground = { kubeconfig: (program = '') => own.get(program) ?? controlPlane.kubeconfig() };
    const landscape = await startLandscape({
      ground,
      manifests,
      keep: false,
      logs: logFolder(),
      undo,
    });
    const stage = { controlPlane, client, landscape, manifests };
    yield* birthChecks(stage);
    yield await strangerCheck(stage);
    const begin = Math.max(...recording.changes().map(({ revision }) => revision));
    yield* updateChecks(stage);
    yield* verdictChecks(manifests, recording, begin);
    stopping.abort();
    await recording.ended;
    const calls = await readAuditLog(join(controlPlane.folder ?? '', 'audit.log'));
    yield rightsCheck(calls);
    yield evictionCheck(calls);
  } finally {
    stopping.abort();
    await undo.run();
  }
}
