import { describe, expect, it } from '@jest/globals';
import { declaredFeaturesHandler } from '../src/index.js';

const create = (server: object) =>
  declaredFeaturesHandler({ nodes: new Map(), isReady: () => true, server });

describe('the server of declaredFeaturesHandler', () => {
  it.each([
    {},
    { version: 'newest' },
    { version: '1.36.2', featuregates: {} },
    { version: '1.36.2', featureGates: { NodeDeclaredFeature: true } },
    { version: '1.36.2', featureGates: { InPlaceNodeUpdate: true } },
  ])('is refused before the first request: %j', (server) => {
    expect(() => create(server)).toThrow(TypeError);
  });

  it('may have gates that the handler does not read', () => {
    const featureGates = { InPlaceNodeUpdates: true, InPlacePodVerticalScaling: true };
    expect(() => create({ version: '1.36.2', featureGates })).not.toThrow();
  });
});
