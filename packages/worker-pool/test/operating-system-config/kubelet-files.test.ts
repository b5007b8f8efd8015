import { expect, it } from '@jest/globals';
import { renderKubeletConfig } from '../../src/node-config/kubelet-files.js';

it('writes quantities that a Shoot gives as numbers as strings, which is all that the kubelet reads', () => {
  const text = renderKubeletConfig({
    containerLogMaxSize: 1048576,
    evictionMinimumReclaim: { memoryAvailable: 0 },
    maxPods: 99,
  });
  expect(text.ok && JSON.parse(text.value)).toMatchObject({
    containerLogMaxSize: '1048576',
    evictionMinimumReclaim: { 'memory.available': '0' },
    maxPods: 99,
  });
});
