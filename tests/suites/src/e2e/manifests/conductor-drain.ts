// What the manifests allow a conductor's drain to do, asked of the real authorizer and the real
// admission policy.
import { marks, type Node, resources } from '@gardener-inplace/api';
import type { KubeClient } from '@gardener-inplace/kube-runtime';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';

const own = 'inplace-conductor-gpu';
const other = 'inplace-conductor-storage';
const member = { [marks.pool]: 'gpu' };
const candidate = { ...member, [marks.candidate]: 'true' };

const node = (
  labels: Readonly<Record<string, string>>,
  unschedulable = false,
  owner?: string,
  more = {},
): Node => ({
  metadata: {
    labels,
    annotations:
      owner === undefined ? {} : { [marks.cordonOwner]: owner, [marks.drain]: '{}', ...more },
  },
  spec: { unschedulable },
});

const exclusion = <Value extends string | null>(value: Value) => ({
  [marks.excludeFromLoadBalancers]: value,
});
const claim = { [marks.excludedByUs]: 'true' };

const nodes = {
  candidate: node(candidate),
  updated: node(member),
  'other-pool': node({ ...candidate, [marks.pool]: 'storage' }),
  'own-cordon': node(candidate, true, own),
  'own-cordon-updated': node(member, true, own),
  'own-cordon-left': node({}, true, own),
  'own-name-updated': node(member, false, own),
  'own-name-left': node({}, false, own),
  'own-exclusion': node({ ...candidate, ...exclusion('true') }, true, own, claim),
  'own-exclusion-left': node(exclusion('true'), true, own, claim),
  'earlier-exclusion': node({ ...candidate, ...exclusion('gardener-inplace') }, true, own),
  'changed-exclusion': node({ ...candidate, ...exclusion('keep') }, true, own, claim),
  'persons-true': node({ ...candidate, ...exclusion('true') }, true, own),
  'persons-exclusion': node({ ...candidate, ...exclusion('') }, true, own),
  'persons-cordon': node(candidate, true),
  'persons-cordon-left': node({}, true),
  'others-cordon': node(candidate, true, other),
  'others-cordon-left': node({}, true, other),
};

/** A merge patch: undefined leaves the field alone, and null removes it. */
const patch = (
  unschedulable: boolean | null | undefined,
  owner?: string | null,
  annotations = {},
  labels = {},
): object => ({
  metadata: { labels, annotations: { [marks.cordonOwner]: owner, ...annotations } },
  spec: { unschedulable },
});
const notes = { [marks.drain]: '{"steps":1}', [marks.drainRefused]: 'a budget' };
const selected = { [marks.selected]: 'true' };
const cordon = patch(true, own, { [marks.drain]: '{}' });
const giveBack = patch(null, null, { [marks.drain]: null });
const unmark = patch(undefined, null, { [marks.drain]: null });
const allowed = 'allowed';
const byCordon = 'cordon only candidates, and lift only its own';
const byPool = 'only nodes of pool gpu';

const byExclusion = 'lift only its own exclusion';
const exclude = patch(
  undefined,
  undefined,
  { ...claim, [marks.drainNotBefore]: '2026-11-30T12:00:00Z' },
  exclusion('true'),
);
const rejoin = patch(
  null,
  null,
  { [marks.drain]: null, [marks.drainNotBefore]: null, [marks.excludedByUs]: null },
  exclusion(null),
);

/** Node, patch, and words of the answer. */
const cases: readonly (readonly [keyof typeof nodes, object, string])[] = [
  ['candidate', cordon, allowed],
  ['candidate', patch(true), byCordon],
  ['candidate', patch(true, other), byCordon],
  ['candidate', patch(undefined, own), byCordon],
  ['updated', cordon, byCordon],
  ['other-pool', cordon, byPool],
  ['own-cordon', patch(undefined, own, notes), allowed],
  ['own-cordon', patch(undefined, own, notes, selected), allowed],
  ['own-cordon', giveBack, allowed],
  ['own-cordon', patch(null, null, notes), allowed],
  ['own-cordon', patch(null), byCordon],
  ['own-cordon', patch(true, other), byCordon],
  ['own-cordon-updated', giveBack, allowed],
  ['own-cordon-updated', unmark, allowed],
  ['own-cordon-left', giveBack, allowed],
  ['own-cordon-left', patch(undefined, own, notes), byPool],
  ['own-cordon-left', patch(null, null, {}, selected), byPool],
  ['own-cordon-left', patch(null, null, { [marks.autoscalerScaleDownDisabled]: 'true' }), byPool],
  ['own-name-updated', unmark, allowed],
  ['own-name-updated', cordon, byCordon],
  ['own-name-updated', patch(true, null), byCordon],
  ['own-name-left', unmark, allowed],
  ['own-name-left', patch(true, null), byPool],
  ['own-cordon', exclude, allowed],
  ['own-cordon', patch(undefined, undefined, {}, exclusion('true')), byExclusion],
  ['candidate', exclude, byExclusion],
  ['own-exclusion', rejoin, allowed],
  ['own-exclusion-left', rejoin, allowed],
  ['earlier-exclusion', exclude, allowed],
  ['earlier-exclusion', rejoin, allowed],
  ['changed-exclusion', patch(undefined, undefined, { [marks.excludedByUs]: null }), allowed],
  ['changed-exclusion', rejoin, byExclusion],
  ['candidate', patch(undefined, undefined, claim), byExclusion],
  ['persons-true', exclude, byExclusion],
  ['persons-true', rejoin, byExclusion],
  ['persons-exclusion', exclude, byExclusion],
  ['persons-exclusion', rejoin, byExclusion],
  ['persons-cordon', cordon, byCordon],
  ['persons-cordon', giveBack, byCordon],
  ['persons-cordon', patch(false, own), byCordon],
  ['persons-cordon-left', giveBack, byPool],
  ['others-cordon', cordon, byCordon],
  ['others-cordon', giveBack, byCordon],
  ['others-cordon', patch(null), byCordon],
  ['others-cordon', unmark, byCordon],
  ['others-cordon-left', giveBack, byPool],
];

const answerOf = (request: Promise<unknown>): Promise<string> =>
  request.then(() => allowed, String);

/** `conductor` is the client of the conductor of `gpu`, whose policy must be active. */
export async function cordonCheck(
  administrator: KubeClient,
  conductor: KubeClient,
): Promise<Check> {
  for (const [name, { metadata, spec }] of Object.entries(nodes)) {
    await administrator.create(resources.nodes, { metadata: { ...metadata, name }, spec });
  }
  const problems: string[] = [];
  for (const [name, body, words] of cases) {
    const answer = await answerOf(
      conductor.patch(resources.nodes, { name }, { type: 'merge', body }, { dryRun: true }),
    );
    problems.push(
      ...unless(
        words === allowed ? answer === allowed : answer.includes(words),
        `${name} ${JSON.stringify(body)}: ${answer}`,
      ),
    );
  }
  for (const name of Object.keys(nodes)) await administrator.delete(resources.nodes, { name });
  const title =
    'conductor: it may cordon only candidates of its pool under its own name, and lift only its own cordon';
  return { title, figures: `${cases.length} patches`, problems };
}

export async function evictionCheck(
  administrator: KubeClient,
  conductor: KubeClient,
): Promise<Check> {
  const pod = { namespace: 'default', name: 'evicted' };
  await administrator.create(resources.pods, {
    metadata: pod,
    spec: { containers: [{ name: 'main', image: 'registry.example/main:1' }] },
  });
  const deletion = await answerOf(conductor.delete(resources.pods, pod));
  const eviction = await answerOf(conductor.evict(pod));
  return {
    title: 'conductor: it may evict a pod, but not delete it',
    problems: [
      ...unless(deletion.includes('cannot delete'), `deletion: ${deletion}`),
      ...unless(eviction === allowed, eviction),
    ],
  };
}
