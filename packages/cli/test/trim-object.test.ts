import { expect, it } from '@jest/globals';
import { trimObject } from '../src/pools/trim-object.js';

it('keeps only the taints of the devices in a ResourceSlice', () => {
  const taints = [{ key: 'xid', effect: 'NoSchedule' }];
  const slice = {
    spec: {
      nodeName: 'a',
      devices: [{ name: 'gpu-0', attributes: {} }, { name: 'gpu-1', taints }, null],
    },
  };
  expect(trimObject(slice, 'ResourceSlice').spec).toEqual({
    nodeName: 'a',
    devices: [{}, { taints }, {}],
  });
});
