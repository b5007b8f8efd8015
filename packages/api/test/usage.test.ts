import { describe, expect, it } from '@jest/globals';
import * as api from '../src/index.js';
import { writeInPlaceConfig } from '../src/vocabulary/image-in-place-updates.js';

describe('typical use', () => {
  it('reads one vocabulary and writes the other', () => {
    const image: api.MachineImageVersion = {
      version: '1443.8.0',
      inPlaceUpdateConfig: { supported: true, minVersionForUpdate: '1312.3.0' },
    };
    const { value: config, conflicts } = api.inPlaceConfigOf(image);
    expect(config?.minVersionForUpdate).toBe('1312.3.0');
    expect(conflicts).toHaveLength(0);
    expect(api.comparisonResult(config?.minVersionForUpdate ?? '', '<=', '1350.0.0')).toEqual({
      ok: true,
      value: true,
    });
    expect(writeInPlaceConfig(image, config, 'shipped')).toEqual({
      version: '1443.8.0',
      inPlaceUpdates: { supported: true, minVersionForUpdate: '1312.3.0' },
    });
  });
});
