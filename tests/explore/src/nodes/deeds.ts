import type { SetAside } from '@gardener-inplace/rollout';
import { nodeFacts, nodeNamed, poolFacts } from '../invariants/facts.js';
import { holdAnnotation } from '../model/cancellations.js';
import { added, edited, ofKind } from '../model/edit.js';
import { withHost } from '../model/hosts.js';
import { nodeOf } from '../model/initial.js';
import { classes, type Model, versionOfClass } from '../model/model.js';
import type { Change, State } from '../model/state.js';
import type { Deed } from '../model/step.js';
import type { Content } from '../store/content.js';
import { backupLabel, leftLabel, setAsideOf, settingsKey, targetOf } from './caller.js';

/** What can happen only to a pool without Machines. */
export const deeds = (_: Model, state: State, faultsLeft: number): readonly Deed[] => [
  ...afterDeletions(state),
  ...(faultsLeft > 0
    ? [
        ...newTargets(state),
        ...ofKind(state.target, 'Node').flatMap((node) => requests(state, node)),
      ]
    : []),
];

const fault = (words: string, change: Change): Deed => ({
  actor: 'user',
  words: () => words,
  change,
  faults: 1,
});

/** A deleted node registers again, or never. */
const afterDeletions = (state: State): readonly Deed[] =>
  Object.entries(state.hosts.byNode).flatMap(([name, host]): readonly Deed[] => {
    if (nodeNamed(state, name) !== undefined) return [];
    const registrations = (host.registrations ?? 0) + 1;
    const uid = `uid-${name}-${registrations}`;
    const target = added(state.target, `${uid} ${host.system}`, () =>
      nodeOf(name, uid, host.system),
    );
    const hosts = withHost(state.hosts, name, { ...host, registrations });
    return [
      { actor: 'kubelet', words: () => `registers ${name} again`, change: { target, hosts } },
      {
        actor: 'provider',
        words: () => `takes the host of ${name} away`,
        change: { hosts: withHost(state.hosts, name, undefined) },
      },
    ];
  });

/** A new target ends a loss. */
const newTargets = (state: State): readonly Deed[] =>
  classes
    .filter((name) => name !== targetOf(state))
    .map((name) =>
      fault(`wants ${name}`, {
        control: edited(state.control, settingsKey, { spec: { class: { name } } }),
        lost: [],
      }),
    );

/** Each request can be made, and taken back. */
function requests(state: State, { key, object: { metadata } }: Content): readonly Deed[] {
  const name = metadata.name!;
  const toggle = (
    field: 'labels' | 'annotations',
    mark: string,
    [on, off]: readonly [string, string],
    more: Change = {},
  ): Deed => {
    const isSet = metadata[field]?.[mark] !== undefined;
    const target = edited(state.target, key, {
      metadata: { [field]: { [mark]: isSet ? null : 'yes' } },
    });
    return fault(`${isSet ? off : on} ${name}`, { target, ...more });
  };
  return [
    toggle('annotations', holdAnnotation, ['holds', 'releases']),
    toggle('labels', backupLabel, ['starts a backup on', 'ends the backup on']),
    toggle('labels', leftLabel, ['takes out of the pool', 'brings back'], ignoreNode(state, name)),
    setAsideOf(state)[name] === undefined
      ? fault(`sets ${name} aside for repair`, setAside(state, name, { as: 'repair' }))
      : fault(`no longer sets ${name} aside`, setAside(state, name, null)),
  ];
}

function ignoreNode({ hosts, lost }: State, name: string): Change {
  const host = hosts.byNode[name];
  return {
    hosts: withHost(hosts, name, host && { ...host, isIgnored: true }),
    lost: lost.filter((each) => each !== name),
  };
}

const setAside = (state: State, name: string, entry: SetAside | null): Change => ({
  control: edited(state.control, settingsKey, { spec: { setAside: { [name]: entry } } }),
  ...ignoreNode(state, name),
});

/** What a user does about a pool that has come to rest and misses a node. */
export const remedies = (_: Model, state: State): readonly Deed[] =>
  poolFacts(state)
    .tracked.filter(
      ({ name }) => nodeNamed(state, name) === undefined && setAsideOf(state)[name] === undefined,
    )
    .map(({ name }) => ({
      actor: 'user',
      words: () => `sets ${name} aside as gone for good`,
      change: setAside(state, name, { as: 'gone' }),
      isRemedy: true,
    }));

/** A new target ends what is held against the old one, also if it is not on record yet. */
export const isLostIfDeleted = (_: Model, state: State, name: string): boolean =>
  nodeNamed(state, name)?.target === targetOf(state) &&
  poolFacts(state).templateHash === targetOf(state) &&
  state.hosts.byNode[name]?.isIgnored !== true;

/** It has registered again, and has a new slot or shows that it has the update. */
export function isAccountedFor({ configuration }: Model, state: State, name: string): boolean {
  const node = state.target.contents.get(`Node/${name}`);
  if (node === undefined) return false;
  const { claim, kubeletVersion, reached } = nodeFacts(node);
  const hasSlot = poolFacts(state).tracked.some(
    (each) => each.uid === node.object.metadata.uid && each.state === 'updating',
  );
  return (
    hasSlot ||
    claim !== undefined ||
    reached === targetOf(state) ||
    (configuration.withoutMachines === 'by kubelet version' &&
      kubeletVersion === versionOfClass(targetOf(state)))
  );
}
