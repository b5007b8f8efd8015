import { describe, expect, it } from '@jest/globals';
import { pinned, pool, shoot } from '../../builders.js';
import { errorsOf } from './errors.js';

const policy = 'imagePullCredentialsVerificationPolicy';
const allowlist = 'preloadedImagesVerificationAllowlist';

describe('kubelet settings, in the Shoot and in a pool', () => {
  it.each<[object, string[]]>([
    [
      {
        maxPods: 0,
        podPidsLimit: 100,
        streamingConnectionIdleTimeout: '240m',
        kubeReserved: { cpu: 1, memory: '1.5Gi' },
      },
      [],
    ],
    [{ cpuManagerPolicy: 'Static' }, ['NotSupported cpuManagerPolicy']],
    [{ maxPods: -1, containerLogMaxFiles: 1 }, ['Invalid maxPods', 'Invalid containerLogMaxFiles']],
    [{ podPidsLimit: 99 }, ['Invalid podPIDsLimit']],
    [{ streamingConnectionIdleTimeout: '29s' }, ['Invalid streamingConnectionIdleTimeout']],
    [{ streamingConnectionIdleTimeout: '5h' }, ['Invalid streamingConnectionIdleTimeout']],
    [{ imageMinimumGCAge: '-1ms', imageMaximumGCAge: '7d' }, ['Invalid imageMaximumGCAge']],
    [
      { kubeReserved: { cpu: '-1m', memory: '1GB' } },
      ['Invalid kubeReserved.cpu', 'Invalid kubeReserved.memory'],
    ],
    [{ evictionHard: { memoryAvailable: '100Mi', nodeFSAvailable: '100%' } }, []],
    [{ evictionHard: { nodeFSAvailable: '101%' } }, ['Invalid evictionHard.nodefsAvailable']],
    [{ evictionSoft: { memoryAvailable: '2.5%' } }, ['Invalid evictionSoft.memoryAvailable']],
    [
      { evictionSoftGracePeriod: { memoryAvailable: '-1s' } },
      ['Invalid evictionSoftGracePeriod.memoryAvailable'],
    ],
    [
      { evictionMinimumReclaim: { imageFSInodesFree: '-1' } },
      ['Invalid evictionMinimumReclaim.imagefsInodesFree'],
    ],
    [
      { imageGCLowThresholdPercent: 50, imageGCHighThresholdPercent: 50 },
      ['Forbidden imageGCLowThresholdPercent'],
    ],
    [{ serializeImagePulls: true, maxParallelImagePulls: 2 }, ['Forbidden maxParallelImagePulls']],
    [{ memorySwap: { swapBehavior: 'LimitedSwap' }, featureGates: { NodeSwap: true } }, []],
    [{ memorySwap: {}, failSwapOn: true }, ['Forbidden memorySwap']],
    [
      { memorySwap: { swapBehavior: 'UnlimitedSwap' } },
      ['Forbidden memorySwap', 'NotSupported memorySwap.swapBehavior'],
    ],
    [{ [policy]: 'Always' }, [`NotSupported ${policy}`]],
    [
      { [policy]: 'AlwaysVerify', featureGates: { KubeletEnsureSecretPulledImages: false } },
      [`Forbidden ${policy}`],
    ],
    [{ [allowlist]: ['app'] }, [`Forbidden ${allowlist}`]],
    [
      {
        [policy]: 'NeverVerifyAllowlistedImages',
        [allowlist]: ['host:5000/app', 'host/*', 'app:1'],
      },
      [`Invalid ${allowlist}[2]`],
    ],
    [{ featureGates: { ComponentSLIs: true } }, ['Forbidden featureGates.ComponentSLIs']],
  ])('%j gives %j', (kubelet, expected) => {
    const below = (path: string) => expected.map((error) => error.replace(' ', ` ${path}.`));
    expect(errorsOf(shoot({ version: '1.35.0', kubernetes: { kubelet } }))).toEqual(
      below('spec.kubernetes.kubelet'),
    );
    expect(
      errorsOf(shoot({ version: '1.35.0', pools: [pool({ kubernetes: { kubelet } })] })),
    ).toEqual(below('kubernetes.kubelet'));
  });

  it('checks inherited settings against the version of the pool', () => {
    const given = shoot({
      version: '1.35.0',
      kubernetes: { kubelet: { [policy]: 'AlwaysVerify' } },
      pools: [pool(pinned('1.34.0'))],
    });
    expect(errorsOf(given)).toEqual([`Forbidden kubernetes.kubelet.${policy}`]);
  });
});

describe('the subnet of a node', () => {
  const refused = ['Invalid spec.kubernetes.kubeControllerManager.nodeCIDRMaskSize'];
  const sized = (nodeCIDRMaskSize?: number, maxPods?: number, family = 'IPv4') =>
    shoot({
      pools: [pool({ kubernetes: { kubelet: { maxPods } } })],
      kubernetes: { kubeControllerManager: { nodeCIDRMaskSize } },
      spec: { networking: { ipFamilies: [family] } },
    });

  it.each([
    ['/24 holds 254 pods', sized(24, 254), undefined, []],
    ['/24 does not hold 255', sized(24, 255), undefined, refused],
    ['/26 does not hold the default', sized(26), undefined, refused],
    ['/64 is large in IPv6', sized(64, 255, 'IPv6'), undefined, []],
    ['keeps its size', sized(23), sized(24), refused],
    ['may be left to the server', sized(), sized(24), []],
  ])('%s', (_, given, old, expected) => {
    expect(errorsOf(given, old)).toEqual(expected);
  });
});
