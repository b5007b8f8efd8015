import { describe, expect, it } from '@jest/globals';
import type {
  CloudProfile,
  MachineDeployment,
  OperatingSystemConfig,
  Shoot,
  Worker,
} from '@gardener-inplace/api';
import * as workerPool from '@gardener-inplace/worker-pool';
import { collectFiles } from '../src/diff/files.js';
import { runningOsVersionFor } from '../src/diff/os-version.js';
import { mergeUnits } from '../src/diff/units.js';
import { generationChange } from '../src/gardenlet/generation.js';
import { maintenanceVersions } from '../src/gardenlet/maintenance-versions.js';
import { releaseManualPools, wakesShootStatus } from '../src/gardenlet/manual-pools.js';
import { inPlaceSectionOf } from '../src/gardenlet/operating-system-config.js';
import { addPendingPools, clearPendingAfterWorkerReady } from '../src/gardenlet/pending-pools.js';
import { recordedHashes } from '../src/gardenlet/recorded-hashes.js';
import { machineDeploymentHealth, rolloutAnswer } from '../src/gardenlet/rollout-wait.js';
import { advanceRotations } from '../src/gardenlet/rotation-phase.js';
import { agentSecretNameOf } from '../src/hash/agent-secret-name.js';
import { reducedOperatingSystemConfig } from '../src/node-config/node-agent-secret.js';
import { normalizeOperations } from '../src/operations.js';
import { impactOf } from './impact/impact-of.js';
import { deployment, osc, profile, shoot, worker } from './whole-manifests.js';

const cyclic: Record<string, unknown> = {};
cyclic['self'] = [cyclic];
/** JSON can name its members so that an object has no text. */
const wordless: unknown = JSON.parse('{"toString": 1, "valueOf": 1}');
/** Entry 0 is not there. */
const holed: unknown = Object.assign([], { 1: 1 });
const junk: readonly unknown[] = [undefined, null, 'x', 10n, [null], holed, {}, cyclic, wordless];

/** Every copy of a value in which one place, at any depth, is replaced by junk. */
function* damaged(value: unknown): Generator<unknown> {
  if (typeof value !== 'object' || value === null || value === cyclic) return;
  for (const [key, member] of Object.entries(value)) {
    const put = (other: unknown) =>
      Array.isArray(value)
        ? value.map((item, index) => (String(index) === key ? other : item))
        : { ...value, [key]: other };
    for (const other of junk) yield put(other);
    for (const other of damaged(member)) yield put(other);
  }
}

interface Manifests {
  readonly shoot: Shoot;
  readonly worker: Worker;
  readonly osc: OperatingSystemConfig;
  readonly deployment: MachineDeployment;
  readonly profile: CloudProfile;
}

const whole: Manifests = { shoot, worker, osc, deployment, profile };
const facts = { runningOsVersion: '1592.1.0', hostName: 'h' };
const listIn = <Item>(list: readonly Item[] | undefined): readonly Item[] =>
  Array.isArray(list) ? list : [];
const poolsIn = (input: Manifests) => listIn(input.shoot?.spec?.provider?.workers);
/**
 * Another object of the same content, so that nothing is equal by being the same; what is too deep
 * to be copied is the same.
 */
const copyOf = <Value>(value: Value): Value => {
  try {
    return structuredClone(value);
  } catch {
    return value;
  }
};
const now = '2025-01-01T00:00:00Z';

/** What is asked about each damaged manifest. */
const questions: readonly (readonly [string, keyof Manifests, (input: Manifests) => unknown])[] = [
  [
    'buildWorker',
    'shoot',
    (input) => workerPool.buildWorker({ shoot: input.shoot, cloudProfile: profile }),
  ],
  [
    'buildOperatingSystemConfig',
    'shoot',
    (input) =>
      poolsIn(input).map((pool) =>
        workerPool.buildOperatingSystemConfig({ shoot: input.shoot, pool }),
      ),
  ],
  [
    'buildOperatingSystemConfig, provision',
    'shoot',
    (input) =>
      poolsIn(input).map((pool) =>
        workerPool.buildOperatingSystemConfig({
          shoot: input.shoot,
          pool,
          purpose: 'provision',
          vocabulary: 'gep',
        }),
      ),
  ],
  [
    'agentSecretNameOf',
    'shoot',
    (input) => poolsIn(input).map((pool) => agentSecretNameOf(input.shoot, pool)),
  ],
  [
    'desiredHashOf',
    'shoot',
    (input) => poolsIn(input).map((pool) => workerPool.desiredHashOf(input.shoot, pool)),
  ],
  [
    'inPlaceSectionOf',
    'shoot',
    (input) => poolsIn(input).map((pool) => inPlaceSectionOf(input.shoot, pool, 'reconcile')),
  ],
  [
    'maintenanceVersions',
    'shoot',
    (input) => poolsIn(input).map((pool) => maintenanceVersions(pool, [{ version: '1.0.0' }])),
  ],
  [
    'generationChange, the same',
    'shoot',
    (input) => generationChange(input.shoot, copyOf(input.shoot)),
  ],
  ['normalizeOperations', 'shoot', (input) => normalizeOperations(input.shoot)],
  ['impact, new', 'shoot', (input) => impactOf(shoot, input.shoot ?? {}, profile)],
  ['impact, old', 'shoot', (input) => impactOf(input.shoot, shoot, profile)],
  ['addPendingPools', 'shoot', (input) => addPendingPools(input.shoot, worker)],
  ['clearPendingAfterWorkerReady', 'shoot', (input) => clearPendingAfterWorkerReady(input.shoot)],
  ['prunePendingPools', 'shoot', (input) => workerPool.prunePendingPools(input.shoot)],
  [
    'releaseManualPools',
    'shoot',
    (input) => releaseManualPools(input.shoot, worker, { seedName: 's' }),
  ],
  ['advanceRotations', 'shoot', (input) => advanceRotations(input.shoot, now)],
  ['manualConstraint', 'shoot', (input) => workerPool.manualConstraint(input.shoot)],
  ['generationChange, new', 'shoot', (input) => generationChange(shoot, input.shoot)],
  ['generationChange, old', 'shoot', (input) => generationChange(input.shoot, shoot)],
  [
    'buildMachineDeployments',
    'worker',
    (input) =>
      listIn(input.worker?.spec?.pools).map((pool) =>
        workerPool.buildMachineDeployments({
          worker: input.worker,
          pool,
          technicalID: 'n',
          existing: [deployment],
        }),
      ),
  ],
  [
    'buildMachineDeployments, existing ones',
    'deployment',
    (input) =>
      workerPool.buildMachineDeployments({
        worker,
        pool: worker.spec.pools[0]!,
        technicalID: 'n',
        existing: [input.deployment],
      }),
  ],
  [
    'recordedHashes, current ones',
    'worker',
    (input) =>
      recordedHashes({
        pools: worker.spec.pools,
        machineDeployments: [
          {
            ...deployment,
            metadata: { labels: { 'worker.gardener.cloud/pool': 'm' } },
            status: { replicas: 1 },
          },
        ],
        current: input.worker?.status?.inPlaceUpdates?.workerPoolToHashMap,
      }),
  ],
  [
    'buildWorker, profile',
    'profile',
    (input) => workerPool.buildWorker({ shoot, cloudProfile: input.profile }),
  ],
  ['impact, profile', 'profile', (input) => impactOf(shoot, shoot, input.profile)],
  [
    'maintenanceVersions, profile',
    'profile',
    (input) =>
      listIn(input.profile?.spec?.machineImages).map((image) =>
        maintenanceVersions(shoot.spec.provider.workers![0]!, image?.versions),
      ),
  ],
  [
    'reducedOperatingSystemConfig',
    'osc',
    (input) => reducedOperatingSystemConfig(input.osc, 'gep'),
  ],
  [
    'diffOperatingSystemConfig, the same',
    'osc',
    (input) => workerPool.diffOperatingSystemConfig(input.osc, copyOf(input.osc), facts),
  ],
  ['mergeUnits', 'osc', (input) => mergeUnits(input.osc)],
  ['collectFiles', 'osc', (input) => collectFiles(input.osc, 'h')],
  ['runningOsVersionFor', 'osc', (input) => runningOsVersionFor(input.osc, 'PRETTY_NAME=1.2')],
  ['addPendingPools, Worker', 'worker', (input) => addPendingPools(shoot, input.worker)],
  ['releaseManualPools, Worker', 'worker', (input) => releaseManualPools(shoot, input.worker)],
  [
    'wakesShootStatus',
    'worker',
    (input) => wakesShootStatus({ event: 'update', old: worker, worker: input.worker }),
  ],
  [
    'recordedHashes, pools',
    'worker',
    (input) =>
      recordedHashes({
        pools: input.worker?.spec?.pools,
        machineDeployments: [deployment],
      }),
  ],
  ['nodeAgentSecretOf', 'osc', (input) => workerPool.nodeAgentSecretOf(input.osc)],
  [
    'diffOperatingSystemConfig, applied',
    'osc',
    (input) => workerPool.diffOperatingSystemConfig(input.osc, osc, facts),
  ],
  [
    'diffOperatingSystemConfig, desired',
    'osc',
    (input) => workerPool.diffOperatingSystemConfig(osc, input.osc, facts),
  ],
  [
    'recordedHashes, deployments',
    'deployment',
    (input) =>
      recordedHashes({
        pools: worker.spec.pools,
        machineDeployments: [input.deployment],
      }),
  ],
  ['machineDeploymentHealth', 'deployment', (input) => machineDeploymentHealth(input.deployment)],
  [
    'rolloutAnswer',
    'deployment',
    (input) =>
      rolloutAnswer([{ machineDeployment: input.deployment, machineSets: [], oldMachines: [] }]),
  ],
];

describe('a manifest that is damaged in any one place is answered, never thrown at', () => {
  it.each(questions)('%s', (_, kind, ask) => {
    const thrown = new Set<string>();
    for (const input of damaged({ [kind]: whole[kind] })) {
      const manifest = (input as Partial<Manifests>)[kind];
      try {
        ask({ ...whole, [kind]: manifest });
      } catch (error) {
        // What is no manifest of this kind at all is the caller's mistake.
        if (error instanceof TypeError && error.message.startsWith('expected a')) continue;
        thrown.add(
          String(error instanceof Error ? error.stack?.split('\n').slice(0, 3).join(' ') : error),
        );
      }
    }
    expect([...thrown]).toEqual([]);
  });
});
