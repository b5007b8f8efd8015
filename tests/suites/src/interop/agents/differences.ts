import { isDeepStrictEqual } from 'node:util';
import type { NodeState } from './node-state.js';

/** A value that differs between two nodes. Undefined means that the node does not have it. */
export interface Difference {
  readonly key: string;
  readonly original: string | undefined;
  readonly ours: string | undefined;
}

interface Intended {
  /** Of the entry in the differences.md of tests/conformance or docs/reference. */
  readonly name: string;
  readonly key: RegExp;
  /** Limits it to checkpoints with a matching title. */
  readonly at?: RegExp;
  /** Limits it to checkpoints before which no file of systemd changed on our node. */
  readonly needsSameUnits?: boolean;
  /** Limits it to these values. */
  readonly values?: Partial<Omit<Difference, 'key'>>;
}

/** Our agent runs each unit's jobs once more. */
const afterReboot = {
  name: 'config-is-rewritten-after-reboot',
  key: /^job (enable|disable|restart|stop) /,
  at: /^(os-update|os-update-network-once|os-and-kubelet|4-minor-and-os) is applied$/,
};

/** The only ways in which our agent's node may differ from that of gardener-node-agent. */
export const intended: readonly Intended[] = [
  {
    name: 'own-unit-is-left-alone',
    key: /^(file|mode) \/(etc\/systemd\/system\/gardener-node-agent\.service|opt\/bin\/gardener-node-agent)$/,
  },
  {
    name: 'own-unit-is-left-alone',
    key: /^job enable gardener-node-agent\.service$/,
    values: { original: '1', ours: undefined },
  },
  {
    name: 'foreign-drop-ins-stay',
    key: /^(file|mode) \/etc\/systemd\/system\/foreign\.service\.d(\/90-administrator\.conf)?$/,
    values: { original: undefined },
  },
  {
    name: 'unconfigured-containerd-keeps-running',
    key: /^job restart containerd\.service$/,
    at: /^first is applied$/,
    values: { original: '1', ours: undefined },
  },
  {
    name: 'no-reload-without-changes',
    key: /^job daemon-reload$/,
    values: { ours: undefined },
    needsSameUnits: true,
  },
  { name: 'progress-is-annotated', key: /^annotation inplace\.gardener\.cloud\/attempt$/ },
  {
    name: 'progress-is-annotated',
    key: /^annotation inplace\.gardener\.cloud\/(held-back|staging)$/,
    at: /waits for the drain$/,
  },
  { ...afterReboot, values: { original: undefined, ours: '1' } },
  { ...afterReboot, values: { original: '1', ours: '2' } },
  {
    name: 'setuid-bits-are-kept',
    key: /^mode \/etc\/setuid$/,
    values: { original: '755', ours: '4755' },
  },
  {
    name: 'cpu-state-follows-reservations',
    key: /^job stop kubelet\.service$/,
    at: /^cpu-manager-policy is applied$/,
    values: { original: undefined, ours: '1' },
  },
];

export const differencesOf = (original: NodeState, ours: NodeState): readonly Difference[] =>
  [...new Set([...original.keys(), ...ours.keys()])]
    .filter((key) => original.get(key) !== ours.get(key))
    .map((key) => ({ key, original: original.get(key), ours: ours.get(key) }));

/** The name under which a difference is documented, if it is intended. */
export const nameOf = (
  difference: Difference,
  checkpoint: string,
  hasSameUnits = false,
): string | undefined =>
  intended.find(
    ({ key, at, values, needsSameUnits = false }) =>
      key.test(difference.key) &&
      at?.test(checkpoint) !== false &&
      (hasSameUnits || !needsSameUnits) &&
      isDeepStrictEqual(difference, { ...difference, ...values }),
  )?.name;

/** Whether systemd would read the same files in both states of a node. */
export const haveSameUnits = (before: NodeState, after: NodeState): boolean =>
  !differencesOf(before, after).some(({ key }) => /^file .*\/systemd\//.test(key));

/** Shows the first line that differs. */
export function describeDifference({ key, original, ours }: Difference): string {
  const [left = [], right = []] = [original, ours].map((text) => text?.split('\n'));
  const line = (left.length > right.length ? left : right).findIndex(
    (_, index) => left[index] !== right[index],
  );
  const shown = (lines: readonly string[]): string =>
    JSON.stringify(lines[line]?.slice(0, 160)) ?? 'nothing';
  return `${key}${line > 0 ? `, line ${line + 1}` : ''}: ${shown(right)}, but gardener-node-agent has ${shown(left)}`;
}
