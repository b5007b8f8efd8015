import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { observeControlPlane } from '../../../src/core/gates/control-plane-state.js';
import {
  controlPlaneGate,
  etcdOutageBlocker,
  quorumBlocker,
  rebootBlocker,
  winsTie,
} from '../../../src/core/gates/control-plane.js';
import { nodeInState, type RolloutNode } from '../../../src/core/node.js';
import type { Track } from '../../../src/core/record/track.js';
import type { ClusterFacts, ControlPlaneNode, RolloutContext } from '../../../src/core/types.js';
import {
  controlPlane,
  mirrorPod,
  node,
  type NodeTraits,
  selected,
  since,
} from '../../support/builders.js';
import { member, minutesAgo, now } from '../start-builders.js';

const peer = (name: string, traits: NodeTraits = {}): Node =>
  node(name, { ...traits, labels: { ...controlPlane, ...traits.labels } });

const etcdRole = { 'node-role.kubernetes.io/etcd': 'true' };

function voter(name: string, status: 'True' | 'False'): Node {
  const conditions = [
    { type: 'Ready', status: 'True' },
    { type: 'EtcdIsVoter', status },
  ] as const;
  return { ...peer(name), status: { conditions } };
}

const trackOf = (name: string, state: Track['state'], isControlPlane = true): Track => ({
  name,
  uid: name,
  startedAt: since,
  state,
  isControlPlane,
});

const heartbeat = (aliveAfter: string | undefined, isSilent = false) => ({
  renewTime: now,
  seenAt: now,
  readAt: now,
  aliveAfter,
  isSilent,
});

const saying = (words: string | undefined) => words && expect.stringContaining(words);

interface StartRow extends Partial<ClusterFacts> {
  readonly rule: string;
  readonly tracks?: readonly Track[];
  readonly closed?: readonly string[];
  readonly says: string | undefined;
}

const withB = (b: Node): readonly Node[] => [peer('a'), b, peer('c')];
const etcdOn = (...names: string[]) => names.map((name) => mirrorPod('etcd', name));

describe('the control plane node a', () => {
  it.each<StartRow>([
    { rule: 'starts if its peers are healthy', says: undefined },
    {
      rule: 'starts although it is down itself',
      nodes: [peer('a', { ready: false }), peer('b'), peer('c')],
      says: undefined,
    },
    {
      rule: 'waits for a peer that is down',
      nodes: withB(peer('b', { ready: false })),
      says: 'b is not ready',
    },
    {
      rule: 'does not wait for a worker',
      nodes: withB(node('b', { ready: false })),
      says: undefined,
    },
    {
      rule: 'waits for a cordoned peer',
      nodes: withB(peer('b', { cordoned: true })),
      says: 'b is cordoned',
    },
    { rule: 'waits for an update in another pool', awayElsewhere: ['b'], says: 'being updated' },
    {
      rule: 'waits for a silent kubelet',
      heartbeats: { b: heartbeat(undefined, true) },
      says: 'b has not renewed its Lease',
    },
    { rule: 'waits for a pod that only one peer lacks', pods: etcdOn('a', 'c'), says: 'no etcd' },
    {
      rule: 'waits for an etcd pod that is not ready',
      pods: [...etcdOn('a', 'c'), mirrorPod('etcd', 'b', 'False')],
      says: 'etcd-b, which is not ready',
    },
    {
      rule: 'waits for a peer that does not vote',
      nodes: [voter('a', 'True'), voter('b', 'False'), voter('c', 'True')],
      says: 'b does not have the condition EtcdIsVoter=True',
    },
    {
      rule: 'expects no API server on a peer that has only the role etcd',
      nodes: [peer('a'), node('b', { labels: etcdRole })],
      pods: [mirrorPod('kube-apiserver', 'a'), ...etcdOn('b')],
      says: undefined,
    },
    {
      rule: 'expects an API server on a peer that has both roles',
      nodes: [peer('a'), peer('b', { labels: etcdRole })],
      pods: [mirrorPod('kube-apiserver', 'a')],
      says: 'b has no kube-apiserver pod',
    },
    {
      rule: 'waits if it is one of two etcd members',
      nodes: [peer('a'), peer('b')],
      pods: etcdOn('a', 'b'),
      says: 'a and b are the only etcd members',
    },
    {
      rule: 'starts if a user has accepted that outage',
      nodes: [peer('a', { annotations: { [marks.acceptEtcdOutage]: 'true' } }), peer('b')],
      pods: etcdOn('a', 'b'),
      says: undefined,
    },
    { rule: 'starts if it is one of three', pods: etcdOn('a', 'b', 'c'), says: undefined },
    { rule: 'waits for a lost peer', tracks: [trackOf('x', 'lost')], says: 'x was lost' },
    { rule: 'ignores a lost worker', tracks: [trackOf('x', 'lost', false)], says: undefined },
    { rule: 'waits for a degraded peer', tracks: [trackOf('b', 'worse')], says: 'not proved' },
    {
      rule: 'ignores the track of a peer that is back',
      tracks: [trackOf('b', 'back')],
      says: undefined,
    },
    {
      rule: 'lets a peer go first that a user has selected',
      nodes: withB(peer('b', { labels: selected })),
      says: 'b goes first',
    },
    { rule: 'lets a closed peer go first', closed: ['b'], says: 'b goes first' },
    { rule: 'does not wait for it if it is closed too', closed: ['a', 'b'], says: undefined },
  ])('$rule', ({ nodes = withB(peer('b')), tracks = [], closed, says, ...cluster }) => {
    const members = nodes.map((each) => nodeInState(each, 'waiting'));
    const observed = observeControlPlane(members, { nodes, ...cluster }, [], now, false);
    const gate = controlPlaneGate({ controlPlane: observed }, tracks, closed);
    expect(gate(peer('a'))?.cause).toEqual(saying(says));
  });
});

type Peers = Readonly<Record<string, ControlPlaneNode>>;

const problem = { cause: 'is being updated' };
const mapOf = (peers: Peers) => new Map(Object.entries({ b: {}, ...peers }));
const nodeB = (traits: NodeTraits = {}) =>
  member('b', 'updating', { ...traits, labels: controlPlane });

describe('the drained control plane node b', () => {
  it.each<{ rule: string; peers: Peers; ready?: boolean; waits: boolean }>([
    { rule: 'goes on if no peer has a problem', peers: { a: {}, b: { problem } }, waits: false },
    { rule: 'waits for a peer with a problem', peers: { c: { problem } }, waits: true },
    { rule: 'goes on if it is down itself', peers: { c: { problem } }, ready: false, waits: false },
    { rule: 'waits for the drain of a', peers: { a: { problem, isDraining: true } }, waits: true },
    {
      rule: 'goes before the drain of c',
      peers: { c: { problem, isDraining: true } },
      waits: false,
    },
  ])('$rule', ({ peers, ready = true, waits }) => {
    const blocker = quorumBlocker({ controlPlane: () => mapOf(peers) }, nodeB({ ready }));
    expect(blocker !== undefined).toBe(waits);
  });
});

describe('the unused slot of b', () => {
  it.each<{ rule: string; peers: Peers; isKept: boolean }>([
    { rule: 'wins against that of c', peers: { c: { problem, isGranted: true } }, isKept: true },
    { rule: 'is kept beside a healthy peer', peers: { a: {}, b: { problem } }, isKept: true },
    { rule: 'loses against that of a', peers: { a: { problem, isGranted: true } }, isKept: false },
    { rule: 'loses against a running update', peers: { c: { problem } }, isKept: false },
  ])('$rule', ({ peers, isKept }) => {
    expect(winsTie(mapOf(peers), 'b')).toBe(isKept);
  });
});

describe('a request to reboot that we saw a minute ago', () => {
  it.each<{ rule: string; heartbeats: ClusterFacts['heartbeats']; waits: boolean }>([
    { rule: 'is granted if no Lease is known', heartbeats: undefined, waits: false },
    {
      rule: 'is granted if the peer has renewed its Lease since',
      heartbeats: { a: heartbeat(minutesAgo(1)) },
      waits: false,
    },
    { rule: 'waits for an older Lease', heartbeats: { a: heartbeat(minutesAgo(2)) }, waits: true },
    { rule: 'waits for a peer without a Lease', heartbeats: { b: heartbeat(now) }, waits: true },
  ])('$rule', ({ heartbeats, waits }) => {
    const cluster: ClusterFacts = { nodes: [], heartbeats };
    const rollout = { controlPlane: () => mapOf({ a: {} }), cluster } as unknown as RolloutContext;
    const asking = nodeB({ annotations: { [marks.reboot]: `seen ${minutesAgo(1)}` } });
    expect(rebootBlocker(rollout, asking) !== undefined).toBe(waits);
  });
});

describe('one of two etcd members that has started', () => {
  it.each<{ rule: string; phase: RolloutNode['phase']; reboot?: string; waits: boolean }>([
    { rule: 'waits for a user after its drain', phase: 'Draining', waits: true },
    { rule: 'waits for a user before its reboot', phase: 'Updating', reboot: 'asked', waits: true },
    { rule: 'does not wait while its agent works', phase: 'Updating', waits: false },
  ])('$rule', ({ phase, reboot = '', waits }) => {
    const started = { ...nodeB({ annotations: { [marks.reboot]: reboot } }), phase };
    expect(etcdOutageBlocker(mapOf({ b: { onlyEtcdPeer: 'a' } }), started) !== undefined).toBe(
      waits,
    );
  });
});
