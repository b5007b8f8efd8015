import { describe, expect, it } from '@jest/globals';
import { imageVersion, inPlacePool, shoot, type PoolPart } from '../../builders.js';
import { errorsOf } from './errors.js';

const selfHosted = (first: PoolPart = {}, second: PoolPart = {}, spec = {}) =>
  shoot({
    spec,
    pools: [
      inPlacePool({ controlPlane: {}, minimum: 1, maximum: 1, ...first }),
      inPlacePool({ name: 'b', minimum: 1, ...second }),
    ],
  });
const managed = (first: PoolPart = {}) => selfHosted(first, {}, { credentialsBindingName: 'a' });
const backup = (region: string) =>
  selfHosted({ controlPlane: { backup: { provider: 'a', region } } });

describe('a self-hosted Shoot', () => {
  it.each([
    ['is allowed', selfHosted(), []],
    ['needs no sizes here', shoot({ pools: [inPlacePool({ controlPlane: {} })] }), []],
    ['needs no image version on unmanaged machines', selfHosted(imageVersion('')), []],
    [
      'needs one on managed machines',
      managed(imageVersion('')),
      ['Required machine.image.version'],
    ],
    [
      'cannot roll unmanaged machines',
      selfHosted({ updateStrategy: 'AutoRollingUpdate' }),
      ['Invalid updateStrategy'],
    ],
    ['can roll managed machines', managed({ updateStrategy: 'AutoRollingUpdate' }), []],
    [
      'lives in the namespace garden',
      { ...selfHosted(), metadata: { namespace: 'garden-dev' } },
      ['Invalid metadata.namespace'],
    ],
    ['has no seed', selfHosted({}, {}, { seedName: 'a' }), ['Invalid spec.seedName']],
    ['does not hibernate', selfHosted({}, {}, { hibernation: {} }), ['Forbidden spec.hibernation']],
    ['has two nodes', selfHosted({}, { minimum: 0 }), ['Invalid workers']],
    [
      'has one control plane node',
      selfHosted({ maximum: 2 }),
      ['Invalid minimum', 'Invalid maximum'],
    ],
    [
      'has one control plane pool',
      selfHosted({}, { controlPlane: {} }),
      ['Invalid workers[1].controlPlane'],
    ],
    [
      'runs system components there',
      selfHosted({ systemComponents: { allow: false } }),
      ['Forbidden systemComponents.allow'],
    ],
    [
      'keeps them in its zones',
      selfHosted({ zones: ['a'] }, { zones: ['b'] }),
      ['Invalid workers[1].systemComponents'],
    ],
    [
      'needs more for high availability',
      selfHosted(
        {},
        {},
        { controlPlane: { highAvailability: { failureTolerance: { type: 'zone' } } } },
      ),
      ['Invalid maximum', 'Invalid maxSurge', 'Invalid zones'],
    ],
  ])('%s', (_, given, expected) => {
    expect(errorsOf(given)).toEqual(expected);
  });

  it.each([
    [
      'may lower the image of unmanaged machines',
      selfHosted(),
      selfHosted(imageVersion('0.9.0')),
      [],
    ],
    ['may drop its version', selfHosted(), selfHosted(imageVersion('')), []],
    [
      'may not lower that of managed machines',
      managed(),
      managed(imageVersion('0.9.0')),
      ['Forbidden machine.image.version'],
    ],
    [
      'was never hosted',
      selfHosted({ controlPlane: undefined }),
      selfHosted(),
      ['Forbidden workers'],
    ],
    [
      'never becomes hosted',
      selfHosted(),
      selfHosted({ controlPlane: undefined }),
      ['Forbidden workers'],
    ],
    [
      'keeps its control plane pool',
      selfHosted(),
      selfHosted({ name: 'c' }),
      ['Forbidden workers'],
    ],
    ['may gain a backup', selfHosted(), backup('a'), []],
    ['keeps its backup', backup('a'), selfHosted(), ['Invalid controlPlane.backup']],
    ['does not move it', backup('a'), backup('b'), ['Invalid controlPlane.backup.region']],
  ])('%s', (_, old, given, expected) => {
    expect(errorsOf(given, old)).toEqual(expected);
  });
});
