import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { nameOf } from '../../src/objects/helpers.js';
import { describeNodesLease, readNodesLease } from '../../src/public/nodes-lease.js';
import { selected } from '../support/builders.js';

type Pool = Parameters<typeof describeNodesLease>[1];

const labels = { rack: '1' };
const node = (name: string, nodeLabels: Record<string, string> = labels): Node => ({
  metadata: { name, labels: nodeLabels },
});
const nodes = [node('a'), node('b')];
const busy = { code: 'BUSY', cause: 'a backup runs' };

const pool: Pool = {
  labels,
  target: 'v2',
  nodes,
  policy: { maxUnavailable: 2 },
  options: { isUpdated: (each) => nameOf(each) === 'a' },
  refusals: new Map([['b', busy]]),
};

const storedDescription = (changes: Partial<Pool> = {}): object =>
  JSON.parse(
    describeNodesLease(undefined, { ...pool, ...changes })?.annotations[marks.nodesPool] ?? '',
  );

/** Builds the Lease of `pool`, with some fields of its description replaced. */
const leaseWith = (fields: object = {}, target = 'v2') => ({
  metadata: {
    name: 'firmware',
    labels: { [marks.nodesPool]: 'true' },
    annotations: {
      [marks.nodesPool]: JSON.stringify({ ...storedDescription(), ...fields }),
      'inplace.gardener.cloud/nodes-target': target,
    },
  },
});

describe('the description of a pool', () => {
  it('has each refusal once, with the sorted names of its nodes', () => {
    const refusals = new Map([
      ['b', busy],
      ['a', busy],
    ]);
    expect(storedDescription({ refusals })).toMatchObject({
      refusals: [{ ...busy, nodes: ['a', 'b'] }],
    });
  });

  it('has only labels and target if it may exceed 24,000 bytes', () => {
    const refusals = new Map([['a', { ...busy, cause: '€'.repeat(8000) }]]);
    expect(storedDescription({ refusals })).toEqual({ labels, target: 'v2' });
  });

  it.each([
    { title: 'is not written twice', refusal: busy, isWritten: false },
    {
      title: 'is not written for a new wording of a refusal',
      refusal: { ...busy, cause: 'the backup is at 50 %' },
      isWritten: false,
    },
    { title: 'is written for a new code', refusal: { ...busy, code: 'FULL' }, isWritten: true },
  ])('$title', ({ refusal, isWritten }) => {
    const result = describeNodesLease(leaseWith(), {
      ...pool,
      refusals: new Map([['b', refusal]]),
    });
    expect(result !== undefined).toBe(isWritten);
  });

  it('is written again if the Lease has lost its label', () => {
    const metadata = { ...leaseWith().metadata, labels: {} };
    expect(describeNodesLease({ metadata }, pool)?.labels).toEqual({ [marks.nodesPool]: 'true' });
  });
});

describe('a pool that is read from its Lease', () => {
  it("has the nodes with its labels that are not Gardener's, and the program's results", () => {
    const outsiders = [node('c', { rack: '2' }), node('d', { ...labels, [marks.pool]: 'gpu' })];
    const result = readNodesLease(leaseWith(), [...nodes, ...outsiders]);
    if (!result.ok) throw new Error(result.error.detail);
    const { gates = [], isUpdated } = result.value.options;

    expect(result.value).toMatchObject({ nodes, policy: { maxUnavailable: 2 }, doubt: undefined });
    expect({ a: isUpdated?.(node('a')), b: isUpdated?.(node('b')) }).toEqual({ a: true, b: false });
    // The gate of a Lease needs no facts.
    expect(gates.map((gate) => gate(node('b'), {} as never))).toEqual([busy]);
  });

  it.each([
    { title: 'is steered by the Lease if the program is', isSteered: true },
    { title: 'is not steered if the program is not', isSteered: undefined },
  ])('$title', ({ isSteered }) => {
    const lease = leaseWith({ isSteered });
    expect(readNodesLease(lease, nodes)).toMatchObject({
      value: { steering: isSteered && lease.metadata.annotations },
    });
  });

  it.each([
    { title: 'counts a success at the target as updated', reached: 'v2', isUpdated: true },
    { title: 'counts a success at an earlier target as outdated', reached: 'v1', isUpdated: false },
  ])('$title', ({ reached, isUpdated }) => {
    const metadata = {
      name: 'a',
      labels: { ...selected, [marks.updateResult]: 'successful' },
      annotations: { [marks.reachedTarget]: reached },
    };
    const result = readNodesLease(leaseWith(), nodes);

    expect(result.ok && result.value.options.isUpdated?.({ metadata })).toBe(isUpdated);
  });

  it.each([
    {
      title: 'the description was too large',
      lease: leaseWith({ policy: undefined }),
      doubt: "the program's policy and answers are too large for its Lease",
      hasIsUpdated: true,
    },
    {
      title: 'the record has another target',
      lease: leaseWith({}, 'v3'),
      doubt: 'the program no longer describes the pool in its Lease',
      hasIsUpdated: false,
    },
    {
      title: 'the policy is invalid',
      lease: leaseWith({ policy: { maxUnavailable: 'many' } }),
      doubt: "the program's policy cannot be read: maxUnavailable",
      hasIsUpdated: true,
    },
    {
      title: 'the program was asked about other nodes',
      lease: leaseWith({ asked: 0 }),
      doubt: 'the program has not seen the last change of nodes',
      hasIsUpdated: false,
    },
  ])('has a doubt if $title', ({ lease, doubt, hasIsUpdated }) => {
    expect(readNodesLease(lease, nodes)).toMatchObject({
      value: {
        doubt: expect.stringContaining(doubt),
        options: { isUpdated: hasIsUpdated ? expect.any(Function) : undefined },
      },
    });
  });

  it.each([
    { title: 'no labels', lease: leaseWith({ labels: {} }) },
    { title: 'a label that is no string', lease: leaseWith({ labels: { rack: 1 } }) },
    { title: 'a space in the described target', lease: leaseWith({ target: 'v 2' }) },
    { title: 'an empty target of the record', lease: leaseWith({}, '') },
    { title: 'an unknown decision', lease: leaseWith({ setAside: { a: { as: 'later' } } }) },
    { title: 'a name in place of a list', lease: leaseWith({ outdated: 'a' }) },
    { title: 'a refusal without nodes', lease: leaseWith({ refusals: [busy] }) },
    {
      title: 'a refusal whose end is no time',
      lease: leaseWith({ refusals: [{ ...busy, nodes: [], until: 'soon' }] }),
    },
  ])('is unreadable with $title', ({ lease }) => {
    expect(readNodesLease(lease, nodes)).toMatchObject({
      error: { code: 'LEASE_UNREADABLE', value: 'firmware' },
    });
  });
});
