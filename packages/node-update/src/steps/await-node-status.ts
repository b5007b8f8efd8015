import { inPlaceSpecOf, type Node } from '@gardener-inplace/api';
import { osMatchResult } from '@gardener-inplace/worker-pool/internal';
import { monotonic } from '../monotonic.js';
import { isInLine, isSameLine, versionIn } from '../plan/os-version.js';
import { done, failed, type Step, type StepContext, type StepOutcome } from './step.js';

/**
 * The kubelet writes to its Node what runs, some seconds after it started: until then the Node
 * still shows what ran before.
 */
export const awaitNodeStatus: Step = {
  name: 'await-node-status',
  isNeeded: ({ order }) => order !== undefined,
  carryOut: (context) => untilNodeShows(context),
};

/** Waits until the Node shows the operating system and the kubelet that the config wants. */
export async function untilNodeShows({
  ports,
  settings,
  signal,
  config,
}: StepContext): Promise<StepOutcome> {
  const { kubeletHealth, poll } = settings.timeouts;
  const deadline = monotonic(ports.clock) + kubeletHealth;
  for (;;) {
    const node = await ports.api.getNode();
    if (node === undefined) return { is: 'pending' };
    const { operatingSystemVersion = '', kubelet = '' } = inPlaceSpecOf(config).value ?? {};
    const other = [
      ...otherKubelet(node, kubelet),
      ...describeOtherSystem(node, operatingSystemVersion, await ports.host.osRelease()),
    ];
    if (other.length === 0) return done;
    if (monotonic(ports.clock) >= deadline) {
      return failed(
        'KUBELET_UNHEALTHY',
        `after ${kubeletHealth / 1000} s the Node still shows ${other.join(' and ')}`,
      );
    }
    await ports.clock.sleep(poll, signal);
  }
}

/** Nothing where either is not said, or can't be compared. */
export function otherKubelet({ status }: Node, wanted: string): readonly string[] {
  const version = status?.nodeInfo?.kubeletVersion ?? '';
  const same = osMatchResult(version, wanted);
  return same.ok && !same.value ? [`kubelet ${version} instead of ${wanted}`] : [];
}

/**
 * The kubelet reports only `PRETTY_NAME`, which may not have the wanted version. Then it must agree
 * with the name on the machine.
 */
function describeOtherSystem({ status }: Node, wanted: string, osRelease = ''): readonly string[] {
  const shown = versionIn(`PRETTY_NAME=${status?.nodeInfo?.osImage ?? ''}`, 'PRETTY_NAME');
  if (shown === undefined || wanted === '' || isInLine(shown, wanted)) return [];
  return isSameLine(shown, versionIn(osRelease, 'PRETTY_NAME') ?? '')
    ? []
    : [`operating system ${shown} instead of ${wanted}`];
}
