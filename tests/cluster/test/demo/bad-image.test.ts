import { marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { whyNoBadImage } from '../../src/demo/bad-image.js';
import { sampleManifests } from '../../src/files.js';
import { readManifests } from '../../src/manifests/manifests.js';
import { wanted, withVersions } from '../../src/manifests/versions.js';

const { shoot, nodes, cloudProfile } = await readManifests(sampleManifests);
const updated = withVersions(shoot, wanted);
const gpuNodes = nodes.filter(({ metadata }) => metadata?.labels?.[marks.pool] === 'gpu');
const plain: Node = { metadata: { name: 'gpu-4' } };
const needsGPUs = 'pool gpu needs two or more nodes, all with nvidia.com/gpu in status.allocatable';

describe('the act with the bad image', () => {
  it("is played with the example's manifests", () => {
    expect(whyNoBadImage(updated, gpuNodes, cloudProfile)).toBeUndefined();
  });

  it.each([
    ['no GPU pool', updated, [], needsGPUs],
    ['one GPU node', updated, gpuNodes.slice(0, 1), needsGPUs],
    ['a node without GPUs', updated, [...gpuNodes, plain], needsGPUs],
    [
      'an image that cannot be reached',
      shoot,
      gpuNodes,
      'pool gpu cannot be updated in place to image 1877.2.0',
    ],
  ])('is skipped with %s', (_, given, members, reason) => {
    expect(whyNoBadImage(given, members, cloudProfile)).toBe(reason);
  });
});
