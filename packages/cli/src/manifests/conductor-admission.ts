import { marks } from '@gardener-inplace/api';
import type { Manifest } from '@gardener-inplace/kube-runtime';

/** All that the conductor writes on a Node: the selection, the request to stage, and what keeps the cluster autoscaler away from a canary. */
const ownMarks = {
  labels: [marks.selected],
  annotations: [
    marks.autoscalerScaleDownDisabled,
    marks.autoscalerPrevious,
    'inplace.gardener.cloud/canary-protection',
    marks.stagingRequest,
  ],
};

/** The other fields that a patch of a Node can change. The server ignores `status` there, and `managedFields` changes with every write. */
const foreignFields = ['spec', 'metadata.finalizers', 'metadata.ownerReferences', 'metadata.generateName'];

/** CEL that gives the optional value of a field. */
const fieldOf = (object: 'object' | 'oldObject', path: string): string => [object, ...path.split('.')].join('.?');

const refusing = (expression: string, message: string): object => ({ expression, message, reason: 'Forbidden' });

function onlyOwnKeys(map: keyof typeof ownMarks): object {
  const [now, before] = [fieldOf('object', `metadata.${map}`), fieldOf('oldObject', `metadata.${map}`)];
  const isAllowed = `key in ${JSON.stringify(ownMarks[map])} || ${now}[?key] == ${before}[?key]`;
  return refusing(
    `[${now}, ${before}].all(side, side.orValue({}).all(key, ${isAllowed}))`,
    `the conductor may change only the ${map} ${ownMarks[map].join(', ')}`,
  );
}

/**
 * RBAC can only allow patching every field of every node. This policy (Kubernetes 1.30 or later) narrows that to the conductor's own
 * marks on the nodes of its pool. It has the name of the service account, and matches the requests of no other user.
 */
export function conductorAdmission(pool: string, { name, namespace }: { name: string; namespace: string }): readonly Manifest[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name, labels: { 'app.kubernetes.io/name': name } };
  const user = `system:serviceaccount:${namespace}:${name}`;
  const spec = {
    failurePolicy: 'Fail',
    matchConstraints: { resourceRules: [{ apiGroups: [''], apiVersions: ['*'], operations: ['UPDATE'], resources: ['nodes'] }] },
    // An error in this condition would refuse a kubelet too, so it tolerates a missing name.
    matchConditions: [{ name: 'conductor', expression: `request.userInfo.?username.orValue("") == "${user}"` }],
    validations: [
      refusing(
        `${fieldOf('oldObject', 'metadata.labels')}[?"${marks.pool}"].orValue("") == "${pool}"`,
        `the conductor may change only nodes of pool ${pool}`,
      ),
      onlyOwnKeys('labels'),
      onlyOwnKeys('annotations'),
      ...foreignFields.map((path) =>
        refusing(`${fieldOf('object', path)} == ${fieldOf('oldObject', path)}`, `the conductor may not change ${path}`),
      ),
    ],
  };
  return [
    { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec },
    { apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata, spec: { policyName: name, validationActions: ['Deny'] } },
  ];
}
