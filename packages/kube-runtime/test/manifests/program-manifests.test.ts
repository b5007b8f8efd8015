import { expect, it } from '@jest/globals';
import { programManifests } from '../../src/manifests/program-manifests.js';

const program = { name: 'labeller', namespace: 'tools', image: 'labeller:1', memoryMebibytes: 256 };

it.each([
  ['with a configuration has it in a ConfigMap', 'a: 1', [{ data: { 'config.yaml': 'a: 1' } }]],
  ['without a configuration has no ConfigMap', undefined, []],
])('a program %s', (_, configText, expected) => {
  const manifests = programManifests({ ...program, configText });
  expect(manifests.filter(({ kind }) => kind === 'ConfigMap')).toMatchObject(expected);
});
