import { describe, expect, it } from '@jest/globals';
import { judgeShoot } from '../../../src/index.js';
import { runCreateRules } from '../../../src/internal.js';
import { pool, shoot, type ShootPart } from '../../builders.js';
import { errorsOf } from './errors.js';

describe('what a Kubernetes minor no longer or not yet supports', () => {
  const expectOnlyIn = (allowed: string, refused: string, part: ShootPart, field: string): void => {
    expect([allowed, refused].map((version) => errorsOf(shoot({ ...part, version })))).toEqual([
      [],
      [`Forbidden ${field}`],
    ]);
  };

  it.each([
    ['secretBindingName', '1.33.9', '1.34.0-rc.1', { secretBindingName: 'a' }],
    ['cloudProfileName', '1.33.9', '1.34.0', { cloudProfileName: 'a' }],
    ['addons', '1.34.9', '1.35.0', { addons: {} }],
    [
      'dns.providers[0].secretName',
      '1.34.9',
      '1.35.0',
      { dns: { providers: [{ secretName: 'a' }] } },
    ],
  ])('%s: allowed in %s, refused in %s', (field, allowed, refused, spec) => {
    expectOnlyIn(allowed, refused, { spec }, `spec.${field}`);
  });

  it.each([
    [
      'kubeAPIServer',
      'enableAnonymousAuthentication',
      '1.34',
      '1.35',
      { enableAnonymousAuthentication: false },
    ],
    [
      'kubeAPIServer',
      'watchCacheSizes.default',
      '1.34',
      '1.35',
      { watchCacheSizes: { default: 0 } },
    ],
    [
      'kubeAPIServer',
      'admissionPlugins[0].name',
      '1.36',
      '1.37',
      { admissionPlugins: [{ name: 'JobValidation' }] },
    ],
    [
      'kubeAPIServer',
      'admissionPlugins[0].name',
      '1.36',
      '1.35',
      { admissionPlugins: [{ name: 'JobValidation' }] },
    ],
    [
      'kubeAPIServer',
      'runtimeConfig[autoscaling/v2beta1]',
      '1.35',
      '1.36',
      { runtimeConfig: { 'autoscaling/v2beta1': true } },
    ],
    ['kubeScheduler', 'kubeMaxPDVols', '1.34', '1.35', { kubeMaxPDVols: '1' }],
    ['clusterAutoscaler', 'ignoreTaints.IgnoreTaints', '1.31', '1.32', { ignoreTaints: ['a'] }],
    ['clusterAutoscaler', 'statusTaints.StatusTaints', '1.29', '1.28', { statusTaints: ['a'] }],
    [
      'kubeProxy',
      'featureGates.ComponentSLIs',
      '1.34',
      '1.35',
      { featureGates: { ComponentSLIs: true } },
    ],
    ['kubelet', 'featureGates.NodeSwap', '1.33', '1.34', { featureGates: { NodeSwap: false } }],
  ])('%s.%s: allowed in %s, refused in %s', (component, field, allowed, refused, settings) => {
    expectOnlyIn(
      allowed,
      refused,
      { kubernetes: { [component]: settings } },
      `spec.kubernetes.${component}.${field}`,
    );
  });

  it.each([
    ['FromTheFuture', '1.35.0'],
    ['Component', '1.35.0'],
    ['ComponentSLIs', '1.99.0'],
  ])('does not block the feature gate %s in %s, which it does not know', (name, version) => {
    expect(
      errorsOf(
        shoot({ version, kubernetes: { kubeAPIServer: { featureGates: { [name]: true } } } }),
      ),
    ).toEqual([]);
  });

  it.each([
    [{ name: 'a' }, []],
    [{ name: 'a', kind: 'NamespacedCloudProfile' }, ['Forbidden spec.cloudProfileName']],
    [undefined, ['Forbidden spec.cloudProfileName']],
  ])(
    'an update to 1.34 that keeps cloudProfileName beside the cloudProfile %j gives %j',
    (cloudProfile, expected) => {
      const spec = { cloudProfileName: 'a', cloudProfile };
      expect(errorsOf(shoot({ version: '1.34.0', spec }), shoot({ spec }))).toEqual(expected);
    },
  );

  it.each([
    ['1.35.0', 'error', { kubelet: { featureGates: { Nodeswap: true } } }, ['V-SHOOT-63']],
    [
      '1.35.0',
      'error',
      { kubeAPIServer: { admissionPlugins: [{ name: 'NodeSwap' }] } },
      ['V-SHOOT-63'],
    ],
    [
      '1.35.0',
      'error',
      { kubeAPIServer: { runtimeConfig: { 'apps/v1': true, 'app/v1': true } } },
      ['V-SHOOT-63'],
    ],
    ['1.35.0', 'error', { kubelet: { featureGates: { NodeSwap: true, AllAlpha: false } } }, []],
    ['1.35.0', 'ignore', { kubelet: { featureGates: { Nodeswap: true } } }, []],
    ['1.99.0', 'error', { kubelet: { featureGates: { Nodeswap: true } } }, []],
  ] as const)(
    'in %s with unknown fields set to %s, %j gives %j',
    (version, unknownFields, kubernetes, expected) => {
      const spec = {
        region: 'a',
        provider: { type: 'a', workers: [pool({ minimum: 1, maximum: 1 })] },
      };
      const { errors } = judgeShoot(
        { shoot: shoot({ version, kubernetes, spec }) },
        { now: '2026-01-01T00:00:00Z', unknownFields, allowMissingProfile: true },
      );
      expect(errors.map(({ rule }) => rule)).toEqual(expected);
    },
  );

  it('names the minor and the successor', () => {
    expect(
      runCreateRules(shoot({ version: '1.35.1', spec: { secretBindingName: 'a' } })),
    ).toMatchObject([
      { detail: 'is not supported from Kubernetes 1.34 on: use spec.credentialsBindingName' },
    ]);
  });
});
