import { describe, expect, it } from '@jest/globals';
import { config, plainNode } from '../fixture.js';
import { rehearse } from './rehearse.js';

describe('typical use', () => {
  it('applies a config to a node in memory', async () => {
    const { files, jobs } = await rehearse(config(), plainNode);
    expect(files.get('/opt/bin/kubelet')?.content).toBe('kubelet:1.31.1:kubelet');
    expect(jobs).toEqual(['enable kubelet.service', 'daemon-reload', 'restart kubelet.service']);
  });
});
