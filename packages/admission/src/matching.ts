import { isDeepStrictEqual } from 'node:util';
import type { AdmissionRequest } from '@gardener-inplace/admission-handlers';
import { operations } from '@gardener-inplace/api';
import { admit, type Component } from '@gardener-inplace/declared-features';
import type { WebhookQuestion } from './questions.js';

interface Rule {
  readonly apiGroups: readonly string[];
  readonly apiVersions: readonly string[];
  readonly resources: readonly string[];
  readonly operations: readonly ('CREATE' | 'UPDATE')[];
}

/**
 * Selects the writes that an API server sends to a webhook. The webhook allows all others, so an
 * outage need not block them.
 */
export interface Matching {
  readonly rules: readonly Rule[];
  /**
   * In CEL. Reading an absent field is an error that refuses the write, so the expressions test for
   * every optional field first.
   */
  readonly matchConditions: readonly { readonly name: string; readonly expression: string }[];
}

/** The questions about Gardener's kinds, named after their resource. */
export type GardenerQuestion = Exclude<WebhookQuestion, 'declared-features'>;

const writeOperations = ['CREATE', 'UPDATE'] as const;

/** The annotations that request an operation, which a rule may refuse. */
export const judgedAnnotations = (question: GardenerQuestion): readonly string[] =>
  question === 'shoots' ? [operations.annotation, operations.maintenanceAnnotation] : [];

interface GardenerObject {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, unknown>> };
  readonly spec?: unknown;
}

/**
 * The operations in an annotation. gardener-apiserver trims, deduplicates and shuffles them on
 * every update (`cleanUpOperation`), so the text can change although the client did not touch it.
 */
const operationsIn = (value: unknown): readonly unknown[] => {
  if (value === undefined) return [];
  return typeof value === 'string'
    ? value.split(';').map((operation) => operation.trim())
    : [value];
};

/**
 * Whether an update keeps the spec and asks for no new operation. Refusing it could not undo
 * anything, but would block labels and finalizers, and with them the object's deletion.
 * `gardenerMatching` says the same in CEL.
 */
export function asksForNothing(
  question: GardenerQuestion,
  { operation, object, oldObject }: AdmissionRequest,
): boolean {
  const after = object as GardenerObject | null | undefined;
  const before = oldObject as GardenerObject | null | undefined;
  if (operation !== 'UPDATE' || !after?.spec || !isDeepStrictEqual(after.spec, before?.spec)) {
    return false;
  }
  return judgedAnnotations(question).every((name) => {
    const stored = new Set(operationsIn(before?.metadata?.annotations?.[name]));
    return operationsIn(after.metadata?.annotations?.[name]).every((asked) => stored.has(asked));
  });
}

function gardenerMatching(question: GardenerQuestion): Matching {
  const isMachineApi = question === 'machinedeployments';
  const group = isMachineApi ? 'machine.sapcloud.io' : 'core.gardener.cloud';
  const version = isMachineApi ? 'v1alpha1' : 'v1beta1';
  const hasAnnotation = (object: string, name: string) =>
    `has(${object}.metadata.annotations) && '${name}' in ${object}.metadata.annotations`;
  const operationList = (object: string, name: string) =>
    `${object}.metadata.annotations['${name}'].split(';').map(entry, entry.trim())`;
  const addsNoOperation = (name: string) =>
    `${hasAnnotation('oldObject', name)} && ${operationList('object', name)}.all(asked, asked in ${operationList('oldObject', name)})`;
  const expression = [
    "request.operation != 'UPDATE'",
    '!has(object.spec) || !has(oldObject.spec) || object.spec != oldObject.spec',
    ...judgedAnnotations(question).map(
      (name) => `(${hasAnnotation('object', name)} && !(${addsNoOperation(name)}))`,
    ),
  ].join(' || ');
  const rule = { apiGroups: [group], apiVersions: [version], resources: [question] };
  return {
    rules: [{ ...rule, operations: writeOperations }],
    matchConditions: [{ name: 'asks-for-a-change', expression }],
  };
}

/**
 * Whether a server of this version and gates checks the resource. A trial call finds out: `admit`
 * refuses an update without an object if it checks the resource, and otherwise allows it.
 */
const isChecked = (path: string, server: Component | undefined): boolean => {
  const [resource = '', subresource = ''] = path.split('/');
  const request = { operation: 'UPDATE', resource, subresource, object: null } as const;
  return server === undefined || !admit(request, { nodes: new Map() }, server).allowed;
};

const generationExpression = (pod: string): string =>
  `(has(${pod}.metadata.generation) ? ${pod}.metadata.generation : 0)`;

/** A pod's generation counts the changes of its spec. Upstream's plugin goes by it too. */
const boundPodChanges = {
  name: 'changes-the-spec-of-a-bound-pod',
  expression: `request.resource.resource != 'pods' || (has(object.spec.nodeName) && ${generationExpression('object')} != ${generationExpression('oldObject')})`,
};

const sliceNeedsFeature = {
  name: 'offers-resources-of-a-node',
  expression:
    "request.resource.resource != 'resourceslices' || " +
    '(has(object.spec.devices) && object.spec.devices != null && object.spec.devices.exists(device, has(device.nodeAllocatableResources)))',
};

function declaredFeaturesMatching(server: Component | undefined): Matching {
  const pods = ['pods', 'pods/resize', 'pods/dynamic'].filter((path) => isChecked(path, server));
  const slices = ['resourceslices'].filter((path) => isChecked(path, server));
  const checks = [
    {
      rule: {
        apiGroups: [''],
        apiVersions: ['v1'],
        resources: pods,
        operations: ['UPDATE'] as const,
      },
      condition: boundPodChanges,
    },
    // The server converts other versions to v1. In v1beta1, the fields of a device are in another
    // place.
    {
      rule: {
        apiGroups: ['resource.k8s.io'],
        apiVersions: ['v1'],
        resources: slices,
        operations: writeOperations,
      },
      condition: sliceNeedsFeature,
    },
  ].filter(({ rule }) => rule.resources.length > 0);
  return {
    rules: checks.map(({ rule }) => rule),
    matchConditions: checks.map(({ condition }) => condition),
  };
}

/**
 * There are no rules if nothing is checked for this server. Without `server`, the result suits
 * every version and gate.
 */
export const buildMatching = (question: WebhookQuestion, server: Component | undefined): Matching =>
  question === 'declared-features' ? declaredFeaturesMatching(server) : gardenerMatching(question);
