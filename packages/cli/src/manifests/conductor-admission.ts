import { marks } from '@gardener-inplace/api';
import type { Manifest } from '@gardener-inplace/kube-runtime';

const drainMarks = [
  marks.cordonOwner,
  marks.drain,
  marks.drainRefused,
  marks.drainNotBefore,
  marks.excludedByUs,
];

/**
 * The conductor's labels and annotations on a Node: the selection, its drain, the request to stage,
 * and a canary's protection.
 */
const ownMarks = {
  labels: [marks.selected, marks.excludeFromLoadBalancers],
  annotations: [
    marks.autoscalerScaleDownDisabled,
    marks.autoscalerPrevious,
    'inplace.gardener.cloud/canary-protection',
    marks.stagingRequest,
    ...drainMarks,
  ],
};

/**
 * The other fields that a patch of a Node can change. The server ignores `status` there, and
 * `managedFields` changes with every write.
 */
const foreignFields = ['metadata.finalizers', 'metadata.ownerReferences', 'metadata.generateName'];

/** CEL that gives the optional value of a field. */
const fieldExpression = (object: 'object' | 'oldObject', path: string): string =>
  [object, ...path.split('.')].join('.?');

const refusing = (expression: string, message: string): object => ({
  expression,
  message,
  reason: 'Forbidden',
});

/**
 * CEL that holds if the entries of a map or the fields of an object are unchanged, apart from those
 * for which `isOwn` holds.
 */
const unchangedExcept = (now: string, before: string, isOwn: string): string =>
  `[${now}, ${before}].all(side, side.orValue({}).all(key, ${isOwn} || ${now}[?key] == ${before}[?key]))`;

const onlyOwnKeys = (map: keyof typeof ownMarks): object =>
  refusing(
    unchangedExcept(
      fieldExpression('object', `metadata.${map}`),
      fieldExpression('oldObject', `metadata.${map}`),
      `key in ${JSON.stringify(ownMarks[map])}`,
    ),
    `the conductor may change only the ${map} ${ownMarks[map].join(', ')}`,
  );

const isUnchanged = (path: string): string =>
  `${fieldExpression('object', path)} == ${fieldExpression('oldObject', path)}`;

/**
 * The taint that closes a node names its owner. No other taint may change, and no other field of
 * `spec` but the cordon.
 */
function onlyOwnTaint(owner: string): readonly object[] {
  const others = (object: 'object' | 'oldObject'): string =>
    `${taintsExpression(object)}.filter(taint, !(${isOwnTaint(owner)}))`;
  const message = `the conductor may not change spec, except for its cordon and the taint ${marks.closed}=${owner}:NoSchedule`;
  return [
    refusing(
      unchangedExcept(
        'dyn(object).?spec',
        'dyn(oldObject).?spec',
        'key in ["taints", "unschedulable"]',
      ),
      message,
    ),
    refusing(`${others('object')} == ${others('oldObject')}`, message),
  ];
}

const taintsExpression = (object: 'object' | 'oldObject'): string =>
  `${fieldExpression(object, 'spec.taints')}.orValue([])`;

const isOwnTaint = (owner: string): string =>
  `taint.key == "${marks.closed}" && taint.?value.orValue("") == "${owner}" && taint.effect == "NoSchedule"`;

const cordonOwnerExpression = (object: 'object' | 'oldObject'): string =>
  `${fieldExpression(object, 'metadata.annotations')}[?"${marks.cordonOwner}"].orValue("")`;

const isCordoned = (object: 'object' | 'oldObject'): string =>
  `${fieldExpression(object, 'spec.unschedulable')}.orValue(false)`;

const isReleased = (owner: string): string =>
  `${cordonOwnerExpression('oldObject')} == "${owner}" && ${cordonOwnerExpression('object')} == "" && (${isCordoned('oldObject')} || !${isCordoned('object')})`;

/**
 * A cordon comes and goes with its owner's name, so the conductor can neither lift nor adopt that
 * of anyone else.
 */
function onlyOwnCordon(owner: string): object {
  const isSame = `${isCordoned('object')} == ${isCordoned('oldObject')} && ${cordonOwnerExpression('object')} == ${cordonOwnerExpression('oldObject')}`;
  const isCandidate = `${fieldExpression('oldObject', 'metadata.labels')}[?"${marks.candidate}"].hasValue()`;
  const isTaken = `${isCandidate} && !${isCordoned('oldObject')} && ${isCordoned('object')} && ${cordonOwnerExpression('object')} == "${owner}"`;
  return refusing(
    `(${isSame}) || (${isTaken}) || (${isReleased(owner)})`,
    'the conductor may cordon only candidates, and lift only its own cordon',
  );
}

const exclusionExpression = (object: 'object' | 'oldObject'): string =>
  `${fieldExpression(object, 'metadata.labels')}[?"${marks.excludeFromLoadBalancers}"]`;

const claimsExclusion = (object: 'object' | 'oldObject'): string =>
  `${fieldExpression(object, 'metadata.annotations')}[?"${marks.excludedByUs}"].hasValue()`;

/** `hasOwnExclusion` of node-state, in CEL. */
function hasOwnExclusion(object: 'object' | 'oldObject'): string {
  const value = `${exclusionExpression(object)}.orValue("")`;
  return `(${value} == "gardener-inplace" || (${value} == "true" && ${claimsExclusion(object)}))`;
}

/**
 * The conductor sets the label only behind its own cordon, and cannot claim one that is there
 * already.
 */
function onlyOwnExclusion(owner: string): object {
  const claimsNoMore = `(${claimsExclusion('oldObject')} || !${claimsExclusion('object')})`;
  const wasFree = `(!${exclusionExpression('oldObject')}.hasValue() || ${hasOwnExclusion('oldObject')})`;
  const isSame = `${exclusionExpression('object')} == ${exclusionExpression('oldObject')} && ${claimsNoMore}`;
  const isSet = `${wasFree} && ${hasOwnExclusion('object')} && ${cordonOwnerExpression('object')} == "${owner}"`;
  const isRemoved = `${hasOwnExclusion('oldObject')} && !${exclusionExpression('object')}.hasValue() && !${claimsExclusion('object')}`;
  return refusing(
    `(${isSame}) || (${isSet}) || (${isRemoved})`,
    'the conductor may exclude only the nodes that it drains from load balancers, and lift only its own exclusion',
  );
}

/** A node that has left the pool while it was closed or cordoned may still be given back. */
function onlyOwnPool(pool: string, owner: string): object {
  const isClosed = (object: 'object' | 'oldObject'): string =>
    `${taintsExpression(object)}.exists(taint, ${isOwnTaint(owner)})`;
  const onlyDrainMarks = unchangedExcept(
    fieldExpression('object', 'metadata.annotations'),
    fieldExpression('oldObject', 'metadata.annotations'),
    `key in ${JSON.stringify(drainMarks)}`,
  );
  const onlyExclusion = unchangedExcept(
    fieldExpression('object', 'metadata.labels'),
    fieldExpression('oldObject', 'metadata.labels'),
    `key == "${marks.excludeFromLoadBalancers}"`,
  );
  const isGivenBack = [
    isReleased(owner),
    onlyDrainMarks,
    onlyExclusion,
    isUnchanged('spec.taints'),
  ];
  const isOpened = [
    isClosed('oldObject'),
    `!${isClosed('object')}`,
    isUnchanged('metadata.labels'),
    isUnchanged('metadata.annotations'),
  ];
  return refusing(
    `${fieldExpression('oldObject', 'metadata.labels')}[?"${marks.pool}"].orValue("") == "${pool}" || (${isOpened.join(' && ')}) || (${isGivenBack.join(' && ')})`,
    `the conductor may change only nodes of pool ${pool}`,
  );
}

/**
 * RBAC can only allow patching every field of every node. This policy (Kubernetes 1.30 or later)
 * narrows that to the conductor's own marks on the nodes of its pool. It has the name of the
 * service account, and matches the requests of no other user.
 */
export function conductorAdmission(
  pool: string,
  { name, namespace }: { name: string; namespace: string },
): readonly Manifest[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name, labels: { 'app.kubernetes.io/name': name } };
  const user = `system:serviceaccount:${namespace}:${name}`;
  const spec = {
    failurePolicy: 'Fail',
    matchConstraints: {
      resourceRules: [
        { apiGroups: [''], apiVersions: ['*'], operations: ['UPDATE'], resources: ['nodes'] },
      ],
    },
    // An error in this condition would refuse a kubelet too, so it tolerates a missing name.
    matchConditions: [
      { name: 'conductor', expression: `request.userInfo.?username.orValue("") == "${user}"` },
    ],
    validations: [
      onlyOwnPool(pool, name),
      onlyOwnKeys('labels'),
      onlyOwnKeys('annotations'),
      ...onlyOwnTaint(name),
      onlyOwnCordon(name),
      onlyOwnExclusion(name),
      ...foreignFields.map((path) =>
        refusing(isUnchanged(path), `the conductor may not change ${path}`),
      ),
    ],
  };
  return [
    { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata,
      spec: { policyName: name, validationActions: ['Deny'] },
    },
  ];
}
