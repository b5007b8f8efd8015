import { type Machine, marks, type Node, type Secret } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { moments } from '../../src/interop/scenes/moments.js';
import { isApplied, leftOn } from '../../src/interop/scenes/rest.js';

const node = (
  more: { labels?: object; reason?: string; annotations?: object; spec?: object } = {},
): Node =>
  ({
    metadata: { name: 'n1', labels: { ...more.labels }, annotations: { ...more.annotations } },
    spec: { ...more.spec },
    status: {
      conditions:
        more.reason === undefined
          ? []
          : [{ type: marks.inPlaceCondition, status: 'True', reason: more.reason }],
    },
  }) as Node;
const candidate = { [marks.candidate]: 'true' };
const selected = { ...candidate, [marks.selected]: 'true' };
const successful = { ...selected, [marks.updateResult]: 'successful' };
const cordoned = { unschedulable: true };
const moved = {
  metadata: { labels: { [marks.updateResult]: 'successful' } },
} as unknown as Machine;

describe('the life of a node', () => {
  it.each<[string, Node, Machine | undefined, readonly string[]]>([
    ['at rest', node({ reason: 'UpdateSuccessful' }), undefined, []],
    ['waiting', node({ labels: candidate }), undefined, ['candidate']],
    [
      'drained',
      node({ labels: selected, spec: cordoned }),
      undefined,
      ['candidate', 'selected', 'cordoned'],
    ],
    [
      'told to begin',
      node({ labels: selected, spec: cordoned, reason: 'ReadyForUpdate' }),
      undefined,
      ['candidate', 'selected', 'cordoned', 'ready'],
    ],
    [
      'done',
      node({ labels: successful, spec: cordoned }),
      undefined,
      ['candidate', 'selected', 'cordoned', 'reported'],
    ],
    [
      'moved',
      node({ labels: successful, spec: cordoned }),
      moved,
      ['candidate', 'selected', 'cordoned', 'reported', 'moved'],
    ],
    [
      'open again',
      node({ labels: successful }),
      moved,
      ['candidate', 'selected', 'reported', 'moved', 'uncordoned'],
    ],
    ['open again and clean, as our controller leaves it', node(), moved, ['uncordoned']],
  ])('%s', (_, given, machine, expected) => {
    expect(moments.filter(({ holds }) => holds(given, machine)).map(({ name }) => name)).toEqual(
      expected,
    );
  });

  it.each<[string, Node, readonly string[]]>([
    ['nothing', node({ reason: 'UpdateSuccessful' }), []],
    ['nothing on a new node', node(), []],
    ['a cordon', node({ spec: cordoned }), ['is cordoned']],
    ['a label', node({ labels: candidate }), [`bears ${marks.candidate}=true`]],
    ['a condition', node({ reason: 'SelectedForUpdate' }), ['its condition is SelectedForUpdate']],
    [
      'a taint',
      node({ spec: { taints: [{ key: marks.preferNoSchedule }] } }),
      [`is tainted ${marks.preferNoSchedule}`],
    ],
  ])('ends with %s left on it', (_, given, expected) => expect(leftOn(given)).toEqual(expected));

  it('has reached what its own Secret holds', () => {
    const secret = (name: string, checksum: string): Secret =>
      ({ metadata: { name, annotations: { [marks.secretChecksum]: checksum } } }) as Secret;
    const given = node({
      labels: { [marks.nodeAgentSecretName]: 'a' },
      annotations: { [marks.appliedChecksum]: 'new' },
    });
    expect(
      [[secret('b', 'old'), secret('a', 'new')], [secret('a', 'newer')], []].map((secrets) =>
        isApplied(given, secrets),
      ),
    ).toEqual([true, false, false]);
  });
});
