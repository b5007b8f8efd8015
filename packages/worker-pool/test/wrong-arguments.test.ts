// No function answers for an argument of the wrong kind, or ignores a misspelt option.
import type { Result } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { addPendingPools } from '../src/gardenlet.js';
import {
  buildMachineDeployments,
  buildOperatingSystemConfig,
  buildWorker,
  desiredHashOf,
  diffOperatingSystemConfig,
  manualConstraint,
  nodeAgentSecretOf,
  prunePendingPools,
} from '../src/index.js';
import { osc, profile, shoot, worker } from './whole-manifests.js';

const pool = shoot.spec.provider.workers![0]!;
const machines = { worker, pool: worker.spec.pools[0]!, technicalID: 'shoot--dev--a' };
const facts = { runningOsVersion: '1592.1.0' };

const mistakesFor = (right: object): readonly never[] =>
  [Promise.resolve(right), [right], 'kind: Shoot', { ...right, kind: 'ConfigMap' }] as never[];
const codeOf = (result: Result<unknown>) => (result.ok ? 'ok' : result.error.code);

describe('an argument of the wrong kind', () => {
  it.each<[string, string, object, (given: never) => Result<unknown>]>([
    ['buildWorker: shoot', 'NO_SHOOT', shoot, (given) => buildWorker({ shoot: given })],
    [
      'buildWorker: cloudProfile',
      'WRONG_PROFILE',
      profile,
      (given) => buildWorker({ shoot, cloudProfile: given }),
    ],
    [
      'buildOperatingSystemConfig: shoot',
      'NO_SHOOT',
      shoot,
      (given) => buildOperatingSystemConfig({ shoot: given, pool }),
    ],
    [
      'buildOperatingSystemConfig: pool',
      'WRONG_KIND',
      pool,
      (given) => buildOperatingSystemConfig({ shoot, pool: given }),
    ],
    [
      'buildMachineDeployments: worker',
      'WRONG_KIND',
      worker,
      (given) => buildMachineDeployments({ ...machines, worker: given }),
    ],
    ['desiredHashOf: shoot', 'NO_SHOOT', shoot, (given) => desiredHashOf(given, pool)],
    ['desiredHashOf: pool', 'WRONG_KIND', pool, (given) => desiredHashOf(shoot, given)],
    ['addPendingPools: shoot', 'NO_SHOOT', shoot, (given) => addPendingPools(given, worker)],
    ['addPendingPools: worker', 'WRONG_KIND', worker, (given) => addPendingPools(shoot, given)],
    [
      'diffOperatingSystemConfig: applied',
      'WRONG_KIND',
      osc,
      (given) => diffOperatingSystemConfig(given, osc, facts),
    ],
    [
      'diffOperatingSystemConfig: desired',
      'WRONG_KIND',
      osc,
      (given) => diffOperatingSystemConfig(undefined, given, facts),
    ],
  ])('is an error for %s', (_, code, right, ask) => {
    expect(codeOf(ask(right as never))).toBe('ok');
    expect(mistakesFor(right).map((given) => codeOf(ask(given)))).toEqual([code, code, code, code]);
  });

  it.each<[string, object, (given: never) => unknown]>([
    ['manualConstraint', shoot, manualConstraint],
    ['prunePendingPools', shoot, prunePendingPools],
    ['nodeAgentSecretOf', osc, nodeAgentSecretOf],
  ])('is a TypeError for %s, whose result has no place for an error', (_, right, ask) => {
    expect(() => ask(right as never)).not.toThrow();
    for (const given of [...mistakesFor(right), undefined as never]) {
      expect(() => ask(given)).toThrow(TypeError);
    }
  });
});

it('a pool that was not found has no hash', () => {
  expect(codeOf(desiredHashOf(shoot, undefined as never))).toBe('WRONG_KIND');
});

it.each([
  ['metal', 'ok'],
  ['aws', 'WRONG_PROFILE'],
])('buildWorker answers a Shoot of the profile metal and the profile %s with %s', (name, code) => {
  const named = { ...shoot, spec: { ...shoot.spec, cloudProfile: { name: 'metal' } } };
  const cloudProfile = { ...profile, metadata: { name } };
  expect(codeOf(buildWorker({ shoot: named, cloudProfile }))).toBe(code);
});

it.each<[string, () => unknown]>([
  ['cloudProfile', () => buildWorker({ shoot, cloudprofile: profile } as never)],
  ['existing', () => buildMachineDeployments({ ...machines, exisiting: [] } as never)],
  ['purpose', () => buildOperatingSystemConfig({ shoot, pool, purpos: 'provision' } as never)],
  ['hostName', () => diffOperatingSystemConfig(osc, osc, { hostname: 'a' } as never)],
  ['namespace', () => nodeAgentSecretOf(osc, { nameSpace: 'a' } as never)],
])('a misspelt %s is a TypeError', (meant, call) => {
  expect(call).toThrow(TypeError);
  expect(call).toThrow(`did you mean "${meant}"?`);
});
