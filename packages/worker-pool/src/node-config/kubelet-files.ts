import type { File, KubeletConfig, QuantityString, Result, Unit } from '@gardener-inplace/api';
import { canonicalQuantity } from '@gardener-inplace/api/internal';
import { isAbsent } from '../values.js';
import { all, map, ok } from '../result.js';
import { stableJson } from '../encoding.js';

/** Path of the kubelet configuration on a node. */
export const kubeletConfigPath = '/var/lib/kubelet/config/kubelet';
const kubeletPath = '/opt/bin/kubelet';

/**
 * Renders effective settings as a kubelet configuration (`kubelet.config.k8s.io/v1beta1`) with a
 * stable key order. Unlike gardenlet, it writes no defaults. Otherwise, writing out a default would
 * change the pool's hash but not the file, and nodes would be drained for an update that never
 * comes. So the result does not predict a node under gardenlet: `reviewShoot` notes that case as
 * `neverFinishes`.
 *
 * ```ts
 * renderKubeletConfig({ cpuManagerPolicy: 'static' });
 * ```
 * @source gardener-node-agent, `ComputeKubeletConfigChange`
 */
export function renderKubeletConfig(kubelet?: KubeletConfig | null): Result<string> {
  const {
    kubeReserved,
    systemReserved,
    evictionHard,
    evictionSoft,
    evictionSoftGracePeriod,
    evictionMinimumReclaim,
    memorySwap,
    ...rest
  } = kubelet ?? {};
  const reserved = all([kubeReserved, systemReserved].map(reservedMap));
  return map(reserved, ([kube, system]) =>
    stableJson(
      {
        apiVersion: 'kubelet.config.k8s.io/v1beta1',
        kind: 'KubeletConfiguration',
        ...rest,
        containerLogMaxSize: asString(rest.containerLogMaxSize),
        kubeReserved: kube,
        systemReserved: system,
        evictionHard: thresholds(evictionHard),
        evictionSoft: thresholds(evictionSoft),
        evictionSoftGracePeriod: thresholds(evictionSoftGracePeriod),
        evictionMinimumReclaim: thresholds(evictionMinimumReclaim),
        memorySwap,
      },
      2,
    ),
  );
}

/**
 * Quantities in canonical form: the hash knows them by value, the node agent by text, and both must
 * agree.
 */
function reservedMap(
  reserved: object | undefined,
): Result<Readonly<Record<string, string>> | undefined> {
  if (isAbsent(reserved)) return ok(undefined);
  const entries = Object.entries(
    reserved as Readonly<Record<string, QuantityString | undefined>>,
  ).filter(([, amount]) => !isAbsent(amount));
  const written = entries.map(([name, amount]) =>
    map(canonicalQuantity(amount ?? ''), (text): [string, string] => [
      name === 'ephemeralStorage' ? 'ephemeral-storage' : name,
      text,
    ]),
  );
  return map(all(written), Object.fromEntries<string>);
}

/**
 * A Shoot may give a quantity as a number. The kubelet's configuration only takes strings there.
 */
const asString = (quantity: unknown): unknown =>
  typeof quantity === 'number' ? String(quantity) : quantity;

const signalNames: Readonly<Record<string, string>> = {
  memoryAvailable: 'memory.available',
  imageFSAvailable: 'imagefs.available',
  imageFSInodesFree: 'imagefs.inodesFree',
  nodeFSAvailable: 'nodefs.available',
  nodeFSInodesFree: 'nodefs.inodesFree',
};

const thresholds = (eviction: unknown): Readonly<Record<string, unknown>> | undefined =>
  typeof eviction === 'object' && eviction !== null
    ? Object.fromEntries(
        Object.entries(eviction).map(([name, threshold]) => [
          signalNames[name] ?? name,
          asString(threshold),
        ]),
      )
    : undefined;

/** @internal */
export const kubeletConfigFile = (text: string): File => ({
  path: kubeletConfigPath,
  permissions: 0o644,
  content: { inline: { encoding: '', data: text } },
});

/** @internal */
export const kubeletBinaryFile = (image: string): File => ({
  path: kubeletPath,
  permissions: 0o755,
  content: { imageRef: { image, filePathInImage: '/kubelet' } },
});

/** Restarts when one of its files changes. @internal */
export const kubeletUnit = (files: readonly File[]): Unit => ({
  name: 'kubelet.service',
  command: 'start',
  enable: true,
  content: `[Unit]
Description=kubelet
After=containerd.service
[Install]
WantedBy=multi-user.target
[Service]
Restart=always
RestartSec=5
ExecStart=${kubeletPath} --config=${kubeletConfigPath} --bootstrap-kubeconfig=/var/lib/kubelet/kubeconfig-bootstrap --kubeconfig=/var/lib/kubelet/kubeconfig-real
`,
  filePaths: files.map(({ path }) => path),
});
