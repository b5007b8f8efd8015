import { describe, expect, it } from '@jest/globals';
import { machine, pool, shoot } from '../../builders.js';
import { errorsOf } from './errors.js';

const certificate = [
  '-----BEGIN CERTIFICATE-----',
  'MIIBODCB66ADAgECAhRNT7/BNPbR96oHAAvxl+I228Eo8TAFBgMrZXAwEjEQMA4G',
  'A1UEAwwHZXhhbXBsZTAeFw0yNjEyMjUwMDEyMjRaFw0yNjEyMjYwMDEyMjRaMBIx',
  'EDAOBgNVBAMMB2V4YW1wbGUwKjAFBgMrZXADIQDFPVuANXtI5WkGnlq0Z27z/wb1',
  'tCXXACDwBM4r8du5haNTMFEwHQYDVR0OBBYEFL9w64HeJlZdXkNwpXQCLiDbaTtW',
  'MB8GA1UdIwQYMBaAFL9w64HeJlZdXkNwpXQCLiDbaTtWMA8GA1UdEwEB/wQFMAMB',
  'Af8wBQYDK2VwA0EADhn7M5kaTzuagvmrP/vxPzAwbs+pnjuGvrksSoDjVkMvIlBv',
  'BQ0Xu60X3O6Wo9FSZkZq8MronOLeAHbYtXwcCA==',
  '-----END CERTIFICATE-----',
];
const taint = { key: 'example.com/gpu', effect: 'NoSchedule' };
const volume = { name: 'data', size: '10Gi' };

describe('the settings of a pool', () => {
  it.each<[object, string[]]>([
    [{ name: undefined, minimum: 3, zones: ['a', 'b'] }, []],
    [{ name: 'fifteen-letters', minimum: 0, maximum: 1, priority: -1 }, []],
    [{ name: 'sixteen--letters' }, ['Invalid name']],
    [{ name: 'GPU' }, ['Invalid name']],
    [{ name: '' }, ['Invalid name']],
    [{ minimum: -1 }, ['Invalid minimum']],
    [{ minimum: 3, maximum: 2 }, ['Forbidden maximum']],
    [{ priority: -2 }, ['Invalid priority']],
    [{ maximum: 0 }, ['Forbidden workers']],
    [{ systemComponents: { allow: false } }, ['Forbidden workers']],
    [{ maximum: 1, zones: ['a', 'b'] }, ['Forbidden maximum']],
    [
      { machineControllerManager: { machineDrainTimeout: '-1s' } },
      ['Invalid machineControllerManagerSettings.machineDrainTimeout'],
    ],
    [
      { machineControllerManager: { machineDrainTimeout: '1d' } },
      ['Invalid machineControllerManagerSettings.machineDrainTimeout'],
    ],
    [{ maximum: 3, machineControllerManager: { autoPreserveFailedMachineMax: 2 } }, []],
    [
      { maximum: 3, machineControllerManager: { autoPreserveFailedMachineMax: 3 } },
      ['Invalid machineControllerManagerSettings.autoPreserveFailedMachineMax'],
    ],
    [
      { clusterAutoscaler: { scaleDownUtilizationThreshold: 50 } },
      ['Invalid autoscaler.scaleDownUtilizationThreshold'],
    ],
    [{ labels: { 'example.com/Tier': '' }, annotations: { 'Example.com/note': 'any text' } }, []],
    [{ labels: { 'a/b/c': 'a', tier: 'two words' } }, ['Invalid labels', 'Invalid labels']],
    [{ annotations: { 'a b': '' } }, ['Invalid annotations']],
    [{ taints: [taint, { ...taint, effect: 'NoExecute' }] }, []],
    [{ taints: [taint, taint] }, ['Duplicate taints[1]']],
    [
      { taints: [{ value: '-' }] },
      ['Invalid taints[0].key', 'Invalid taints[0].value', 'Required taints[0].effect'],
    ],
    [{ taints: [{ ...taint, effect: 'noSchedule' }] }, ['NotSupported taints[0].effect']],
    [
      { taints: [{ ...taint, key: 'node.gardener.cloud/critical-components-not-ready' }] },
      ['Forbidden taints[0].key'],
    ],
    [{ sysctls: { 'net.ipv4.conf.*.rp_filter': '0' } }, []],
    [{ sysctls: { 'net.*': '' } }, ['Invalid sysctls.net.*', 'Required sysctls.net.*']],
    [machine({ architecture: 'x86_64' }), ['NotSupported machine.architecture']],
    [
      { cri: { name: 'containerd', containerRuntimes: [{}] } },
      ['Required cri.containerruntimes[0].type'],
    ],
    [
      { cri: { name: 'containerd', containerRuntimes: [{ type: 'a' }, { type: 'a' }] } },
      ['Duplicate cri.containerruntimes[1].type'],
    ],
    [{ volume, dataVolumes: [volume], kubeletDataVolumeName: 'data' }, []],
    [{ volume: { ...volume, name: 'Root' } }, ['Invalid volume.name']],
    [{ volume, dataVolumes: [volume, volume] }, ['Duplicate dataVolumes[1].name']],
    [
      { volume, dataVolumes: [{ size: '1Ti' }] },
      ['Required dataVolumes[0].name', 'Invalid dataVolumes[0].size'],
    ],
    [{ kubeletDataVolumeName: 'data' }, ['Invalid kubeletDataVolumeName']],
  ])('%j gives %j', (part, expected) => {
    expect(errorsOf(shoot({ pools: [pool({ ...part })] }))).toEqual(expected);
  });

  it.each([
    ['a whole certificate', { caBundle: certificate.join('\n') }, []],
    ['a certificate with Windows line ends', { caBundle: certificate.join('\r\n') }, []],
    ['a certificate on one line', { caBundle: certificate.join(' ') }, ['Invalid caBundle']],
    [
      'a certificate that lost a line',
      { caBundle: certificate.toSpliced(3, 1).join('\n') },
      ['Invalid caBundle'],
    ],
    ['256 KiB of annotations', { annotations: { ab: 'ä'.repeat(131_071) } }, []],
    ['one byte more', { annotations: { abc: 'ä'.repeat(131_071) } }, ['Invalid annotations']],
  ])('%s', (_, part, expected) => {
    expect(errorsOf(shoot({ pools: [pool(part)] }))).toEqual(expected);
  });

  it.each([
    [['b', 'a'], []],
    [['a', 'c'], ['Forbidden maximum']],
  ])('a small pool in zones a and b beside a large one in %j gives %j', (zones, expected) => {
    expect(
      errorsOf(
        shoot({
          pools: [pool({ maximum: 1, zones: ['a', 'b'] }), pool({ name: 'b', maximum: 2, zones })],
        }),
      ),
    ).toEqual(expected);
  });

  it('checks the sysctls for all pools', () => {
    const provider = { workers: [pool()], workersSettings: { sysctls: { a: '' } } };
    expect(errorsOf(shoot({ spec: { provider } }))).toEqual(['Required workersSettings.sysctls.a']);
  });

  it.each(['a', 'a.', '1', 'A\n'])(
    'refuses ten million times %j without overflowing the stack',
    (part) => {
      const text = `${part.repeat(1e7)}!`;
      const kubelet = { evictionHard: { memoryAvailable: text } };
      const caBundle = `${certificate[0]}\nMI${text}\n${certificate.at(-1)}`;
      expect(
        errorsOf(
          shoot({ pools: [pool({ labels: { [text]: text }, caBundle })], kubernetes: { kubelet } }),
        ),
      ).toHaveLength(4);
    },
  );
});
