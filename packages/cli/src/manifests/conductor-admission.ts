// Builds the ValidatingAdmissionPolicy that limits what the conductor may change on Nodes. RBAC can
// only allow patching every field of every node. The policy needs Kubernetes 1.30 or later.
//
// A function in this file that returns a string returns a CEL expression.
import { marks } from '@gardener-inplace/api';
import type { Manifest } from '@gardener-inplace/kube-runtime';

/** The CEL variable for the Node after the request, or for the Node before it. */
type NodeVariable = 'object' | 'oldObject';

interface ServiceAccountName {
  readonly name: string;
  readonly namespace: string;
}

/** An entry of the policy's `spec.validations`. A request is refused if the expression is false. */
interface Validation {
  readonly expression: string;
  readonly message: string;
  readonly reason: 'Forbidden';
}

const drainAnnotations = [
  marks.cordonOwner,
  marks.drain,
  marks.drainRefused,
  marks.drainNotBefore,
  marks.excludedByUs,
];

/**
 * The labels and annotations that the conductor sets to select and drain a node, to request
 * staging, and to protect a canary from the autoscaler.
 */
const conductorMarks = {
  labels: [marks.selected, marks.excludeFromLoadBalancers],
  annotations: [
    marks.autoscalerScaleDownDisabled,
    marks.autoscalerPrevious,
    'inplace.gardener.cloud/canary-protection',
    marks.stagingRequest,
    ...drainAnnotations,
  ],
};

/**
 * The other fields that a patch of a Node can change. The server ignores `status` in such a patch,
 * and `managedFields` changes with every write.
 */
const protectedFields = [
  'metadata.finalizers',
  'metadata.ownerReferences',
  'metadata.generateName',
];

/**
 * Builds the policy and its binding, which limit the conductor to its own marks on the nodes of its
 * pool. Both are named after the service account, and match the requests of no other user.
 */
export function conductorAdmission(
  pool: string,
  { name, namespace }: ServiceAccountName,
): readonly Manifest[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name, labels: { 'app.kubernetes.io/name': name } };
  const user = `system:serviceaccount:${namespace}:${name}`;
  // The conductor uses the same name to mark itself as the owner of a cordon or a taint.
  const owner = name;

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
      onlyOwnPool(pool, owner),
      onlyOwnKeys('labels'),
      onlyOwnKeys('annotations'),
      ...onlyOwnTaint(owner),
      onlyOwnCordon(owner),
      onlyOwnExclusion(owner),
      ...protectedFields.map((path) =>
        validation(isUnchanged(path), `the conductor may not change ${path}`),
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

/**
 * Allows changes only to the nodes of the pool. A node may leave the pool while the conductor has
 * it tainted or cordoned, so removing that taint or cordon is allowed on any node.
 */
function onlyOwnPool(pool: string, owner: string): Validation {
  const isInPool = `${label('oldObject', marks.pool)}.orValue("") == "${pool}"`;
  const removesOwnTaint = allOf(
    hasOwnTaint('oldObject', owner),
    not(hasOwnTaint('object', owner)),
    isUnchanged('metadata.labels'),
    isUnchanged('metadata.annotations'),
  );
  const givesNodeBack = allOf(
    liftsOwnCordon(owner),
    isMetadataUnchangedExcept('annotations', isKeyIn(drainAnnotations)),
    isMetadataUnchangedExcept('labels', `key == "${marks.excludeFromLoadBalancers}"`),
    isUnchanged('spec.taints'),
  );
  return validation(
    `${isInPool} || (${removesOwnTaint}) || (${givesNodeBack})`,
    `the conductor may change only nodes of pool ${pool}`,
  );
}

/** Allows changes only to the conductor's own labels, or to its own annotations. */
function onlyOwnKeys(map: 'labels' | 'annotations'): Validation {
  const keys = conductorMarks[map];
  return validation(
    isMetadataUnchangedExcept(map, isKeyIn(keys)),
    `the conductor may change only the ${map} ${keys.join(', ')}`,
  );
}

/** Allows no change to `spec`, except for the cordon and the taint that names the conductor. */
function onlyOwnTaint(owner: string): readonly Validation[] {
  const keepsOtherFields = isUnchangedExcept(
    'dyn(object).?spec',
    'dyn(oldObject).?spec',
    'key in ["taints", "unschedulable"]',
  );
  const otherTaints = (node: NodeVariable): string =>
    `${taints(node)}.filter(taint, !(${isOwnTaint(owner)}))`;

  const message = `the conductor may not change spec, except for its cordon and the taint ${marks.closed}=${owner}:NoSchedule`;
  return [validation(keepsOtherFields, message), validation(keeps(otherTaints), message)];
}

/**
 * Requires that a cordon is set and lifted together with the annotation that names its owner. The
 * conductor can therefore neither lift nor take over a cordon that it has not set.
 */
function onlyOwnCordon(owner: string): Validation {
  const keepsCordon = allOf(keeps(isCordoned), keeps(cordonOwner));
  const cordonsCandidate = allOf(
    `${label('oldObject', marks.candidate)}.hasValue()`,
    not(isCordoned('oldObject')),
    isCordoned('object'),
    `${cordonOwner('object')} == "${owner}"`,
  );
  return validation(
    anyOf(keepsCordon, cordonsCandidate, liftsOwnCordon(owner)),
    'the conductor may cordon only candidates, and lift only its own cordon',
  );
}

/**
 * Guards the label that excludes a node from load balancers. The conductor may set it only on a
 * node that it has cordoned, and may not take over a label that is already there.
 */
function onlyOwnExclusion(owner: string): Validation {
  const keepsExclusion = allOf(
    keeps(exclusionLabel),
    `(${isMarkedAsExcludedByUs('oldObject')} || !${isMarkedAsExcludedByUs('object')})`,
  );
  const setsOwnExclusion = allOf(
    `(!${hasExclusion('oldObject')} || ${hasOwnExclusion('oldObject')})`,
    hasOwnExclusion('object'),
    `${cordonOwner('object')} == "${owner}"`,
  );
  const removesOwnExclusion = allOf(
    hasOwnExclusion('oldObject'),
    not(hasExclusion('object')),
    not(isMarkedAsExcludedByUs('object')),
  );
  return validation(
    anyOf(keepsExclusion, setsOwnExclusion, removesOwnExclusion),
    'the conductor may exclude only the nodes that it drains from load balancers, and lift only its own exclusion',
  );
}

const validation = (expression: string, message: string): Validation => ({
  expression,
  message,
  reason: 'Forbidden',
});

// Expressions about taints.

const taints = (node: NodeVariable): string => `${field(node, 'spec.taints')}.orValue([])`;

const hasOwnTaint = (node: NodeVariable, owner: string): string =>
  `${taints(node)}.exists(taint, ${isOwnTaint(owner)})`;

/** Tests the CEL variable `taint`. */
const isOwnTaint = (owner: string): string =>
  allOf(
    `taint.key == "${marks.closed}"`,
    `taint.?value.orValue("") == "${owner}"`,
    'taint.effect == "NoSchedule"',
  );

// Expressions about the cordon.

const isCordoned = (node: NodeVariable): string =>
  `${field(node, 'spec.unschedulable')}.orValue(false)`;

const cordonOwner = (node: NodeVariable): string =>
  `${annotation(node, marks.cordonOwner)}.orValue("")`;

/** Holds if the request removes the conductor's name from the node, and sets no new cordon. */
const liftsOwnCordon = (owner: string): string =>
  allOf(
    `${cordonOwner('oldObject')} == "${owner}"`,
    `${cordonOwner('object')} == ""`,
    `(${isCordoned('oldObject')} || !${isCordoned('object')})`,
  );

// Expressions about the exclusion from load balancers.

const exclusionLabel = (node: NodeVariable): string => label(node, marks.excludeFromLoadBalancers);

const hasExclusion = (node: NodeVariable): string => `${exclusionLabel(node)}.hasValue()`;

const isMarkedAsExcludedByUs = (node: NodeVariable): string =>
  `${annotation(node, marks.excludedByUs)}.hasValue()`;

/** Mirrors `hasOwnExclusion` in the package node-state. */
function hasOwnExclusion(node: NodeVariable): string {
  const value = `${exclusionLabel(node)}.orValue("")`;
  return `(${value} == "gardener-inplace" || (${value} == "true" && ${isMarkedAsExcludedByUs(node)}))`;
}

// General expressions. `.?` and `[?…]` yield an optional value, so a missing field is not an error.

const field = (node: NodeVariable, path: string): string => [node, ...path.split('.')].join('.?');

const label = (node: NodeVariable, key: string): string =>
  `${field(node, 'metadata.labels')}[?"${key}"]`;

const annotation = (node: NodeVariable, key: string): string =>
  `${field(node, 'metadata.annotations')}[?"${key}"]`;

/** Holds if an expression has the same value after the request as before it. */
const keeps = (expression: (node: NodeVariable) => string): string =>
  `${expression('object')} == ${expression('oldObject')}`;

const isUnchanged = (path: string): string => keeps((node) => field(node, path));

/**
 * Holds if two maps or objects have the same entries, apart from those for which `mayChange` holds.
 * That expression tests the CEL variable `key`.
 */
const isUnchangedExcept = (after: string, before: string, mayChange: string): string =>
  `[${after}, ${before}].all(side, side.orValue({}).all(key, ${mayChange} || ${after}[?key] == ${before}[?key]))`;

function isMetadataUnchangedExcept(map: 'labels' | 'annotations', mayChange: string): string {
  const path = `metadata.${map}`;
  return isUnchangedExcept(field('object', path), field('oldObject', path), mayChange);
}

const isKeyIn = (keys: readonly string[]): string => `key in ${JSON.stringify(keys)}`;

/** Adds no parentheses, so an operand that contains `||` needs its own. */
const allOf = (...operands: readonly string[]): string => operands.join(' && ');

const anyOf = (...operands: readonly string[]): string =>
  operands.map((operand) => `(${operand})`).join(' || ');

/** Adds no parentheses, so the operand must be a single term. */
const not = (operand: string): string => `!${operand}`;
