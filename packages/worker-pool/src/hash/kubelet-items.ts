import type {
  KubeletConfig,
  KubeletEviction,
  KubeletReserved,
  Result,
} from '@gardener-inplace/api';
import { canonicalQuantity } from '@gardener-inplace/api/internal';
import { all, map, ok } from '../result.js';
import { isAbsent, readText } from '../values.js';
import type { HashItem } from './hash-item.js';

/**
 * What a hash takes from kubelet settings: reserved resources, hard eviction thresholds and the CPU
 * manager policy, each only if set. Reserved resources count by value (`1Gi` and `1024Mi` are the
 * same), thresholds by their text.
 *
 * @internal
 */
export function kubeletItems(
  kubelet: KubeletConfig | null | undefined,
): Result<readonly HashItem[]> {
  const { kubeReserved, evictionHard, cpuManagerPolicy } = kubelet ?? {};
  const parts = [
    optionalKubeletItem('kubeReserved', kubeReserved && reservedText(kubeReserved)),
    optionalKubeletItem('evictionHard', evictionHard && evictionText(evictionHard)),
    optionalKubeletItem(
      'cpuManagerPolicy',
      isAbsent(cpuManagerPolicy) ? undefined : readText(cpuManagerPolicy),
    ),
  ];
  return map(all(parts), (lists) => lists.flat());
}

const optionalKubeletItem = (
  name: HashItem['name'],
  text: Result<string> | null | undefined,
): Result<readonly HashItem[]> => (text ? map(text, (found) => [{ name, text: found }]) : ok([]));

const unset = '<nil>';

const reservedText = ({ cpu, memory, pid, ephemeralStorage }: KubeletReserved): Result<string> =>
  map(
    all(
      [cpu, memory, pid, ephemeralStorage].map((quantity) =>
        isAbsent(quantity) ? ok(unset) : canonicalQuantity(quantity),
      ),
    ),
    (texts) => texts.join('-'),
  );

const evictionText = (eviction: KubeletEviction): Result<string> =>
  map(
    all(
      [
        eviction.imageFSAvailable,
        eviction.imageFSInodesFree,
        eviction.memoryAvailable,
        eviction.nodeFSAvailable,
        eviction.nodeFSInodesFree,
      ].map(readText),
    ),
    (texts) => texts.join('-'),
  );
