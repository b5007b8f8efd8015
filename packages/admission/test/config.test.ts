import { describe, expect, it } from '@jest/globals';
import { readAdmissionConfig } from '../src/index.js';
import { parseAdmissionConfig } from '../src/config.js';

describe('the configuration', () => {
  it('is read from YAML', async () => {
    expect(
      await parseAdmissionConfig(
        'kubernetesVersion: 1.36.2\nfeatureGates: { InPlaceNodeUpdates: true }',
        'admission.yaml',
      ),
    ).toEqual({
      kubernetesVersion: '1.36.2',
      featureGates: { InPlaceNodeUpdates: true },
    });
  });

  it.each([
    ['port: 1', ['kubernetesVersion']],
    ['kubernetesVersion: 1.36', ['kubernetesVersion']],
    ['kubernetesVersion: new', ['kubernetesVersion']],
    ['kubernetesVersoin: 1.36.2', ['kubernetesVersoin', 'kubernetesVersion']],
    [
      '{ kubernetesVersion: 1.36.2, featureGates: { InPlaceNodeUpdates: "on" } }',
      ['featureGates.InPlaceNodeUpdates'],
    ],
    ['{ kubernetesVersion: 1.36.2, questions: [shoot] }', ['questions[0]']],
    ['{ kubernetesVersion: 1.36.2, questions: [] }', ['questions']],
    ['{ kubernetesVersion: 1.36.2, certificateFile: a }', ['certificateFile']],
    ['{ kubernetesVersion: 1.36.2, port: 9000, probePort: 9000 }', ['port']],
    ['{ kubernetesVersion: 1.36.2, port: 8081 }', ['port']],
    ['{ kubernetesVersion: 1.36.2, probePort: 9443 }', ['port']],
    ['{ kubernetesVersion: 1.36.2, server: api.example.com }', ['server']],
    [
      '{ kubernetesVersion: new, vocabulary: GEP, keyFile: a }',
      ['vocabulary', 'kubernetesVersion', 'certificateFile'],
    ],
  ])('refuses %s', async (text, paths) => {
    await expect(parseAdmissionConfig(text, 'admission.yaml')).rejects.toMatchObject({
      problems: paths.map((path) => ({ path })),
    });
  });

  it('lets the system pick both ports', async () => {
    expect(
      await parseAdmissionConfig(
        '{ kubernetesVersion: 1.36.2, port: 0, probePort: 0 }',
        'admission.yaml',
      ),
    ).toMatchObject({ port: 0 });
  });

  it('comes from a file', async () => {
    await expect(readAdmissionConfig('/nowhere/admission.yaml')).rejects.toMatchObject({
      code: 'CONFIG_UNREADABLE',
    });
  });
});
