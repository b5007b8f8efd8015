import { createHash } from 'node:crypto';
import { inPlaceHash, inPlaceHashItems } from '@gardener-inplace/worker-pool/internal';
import { type Effort, timeAgainst } from '../measure.js';
import type { Comparison } from '../row.js';

export const poolHashRow = 'in-place hash of a pool';

const pool = {
  poolName: 'compute',
  kubernetesVersion: '1.33.4',
  machineImageVersion: '1877.2.0',
  kubelet: {
    cpuManagerPolicy: 'static',
    evictionHard: { memoryAvailable: '200Mi', imageFSAvailable: '10%' },
    kubeReserved: { cpu: '100m', memory: '1Gi' },
  },
};

const native = (text: string): string => createHash('sha256').update(text).digest('hex');

/**
 * The hash that tells whether a pool is up to date, against hashing the same texts with Node's own
 * SHA-256.
 */
export const poolHash = (effort: Effort): Comparison => {
  const items = inPlaceHashItems(pool);
  const texts = items.ok ? items.value.map(({ text }) => text) : [];
  const ours = () => inPlaceHash(pool);
  const work = () => native(texts.map(native).join('')).slice(0, 16);
  return {
    name: poolHashRow,
    input: `a pool with kubelet settings, ${texts.length} texts`,
    // Many small functions take long to compile on a busy machine.
    ...timeAgainst(ours, { name: "Node's own SHA-256", work }, { ...effort, warmUpMs: 2_000 }),
    limit: 8,
  };
};
