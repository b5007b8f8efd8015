import { judgeShoot } from '@gardener-inplace/validation';
import { describe, expect, it } from '@jest/globals';
import { judgeRequest, type ServerResponse } from '../src/shoots/judge.js';
import type { Json } from '../src/validation/json.js';

const cloudProfile = {
  spec: {
    kubernetes: { versions: [{ version: '1.34.7' }] },
    machineImages: [{ name: 'os', versions: [{ version: '1.0.0' }] }],
  },
};
const manifest = (version: string) => ({
  spec: {
    region: 'west',
    kubernetes: { version },
    provider: {
      type: 'metal',
      workers: [{ name: 'a', minimum: 1, maximum: 1, machine: { type: 'large' } }],
    },
  },
});
const stores = (version: string): ServerResponse => ({
  shoot: judgeShoot({ shoot: manifest(version), cloudProfile }, { now: new Date(0) })
    .shoot as unknown as Json,
});
const refuses = (step: 'validation' | 'admission', field: string): ServerResponse => ({
  step,
  status: {
    message: '',
    details: { causes: [{ reason: 'FieldValueNotSupported', field, message: '' }] },
  },
});

describe('a request to the API server', () => {
  it.each<[string, string, ServerResponse | undefined, string]>([
    ['completed alike', '1.34', stores('1.34.7'), 'same'],
    ['completed to another patch', '1.34', stores('1.34.8'), 'different'],
    ['refused alike', '1.34.8', refuses('admission', 'spec.kubernetes.version'), 'same'],
    [
      'refused without causes',
      '1.35',
      { step: 'mutation', status: { message: 'spec.kubernetes.version: Invalid value: "1.35"' } },
      'same',
    ],
    ['refused at another field', '1.34.8', refuses('admission', 'spec.region'), 'different'],
    ['refused only by us', '1.34.8', stores('1.34.8'), 'different'],
    ['refused only by its admission', '1.34', refuses('admission', 'spec.region'), 'different'],
    [
      'refused only by its validation',
      '1.34',
      refuses('validation', 'spec.provider.workers[0].cri.name'),
      'different',
    ],
    [
      'refused for a field that we do not check',
      '1.34',
      refuses('validation', 'spec.purpose'),
      'explained',
    ],
    ['answered with a crash', '1.34', undefined, 'different'],
  ])('%s', (_, version, answer, expected) => {
    const request = { shoot: manifest(version), cloudProfile, gate: true, gkeFormula: false };
    expect(judgeRequest({ request }, answer ? { answer } : { panic: 'nil' })[0]?.kind).toBe(
      expected,
    );
  });
});
