// Reads the pods of a file: Pods themselves, and the pod templates of workloads of any kind.
import type { Pod } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { checkStructure } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { stringAt } from '../validation/identity.js';
import type { FileObject } from './file-object.js';
import { readWantedObjects } from './read-objects.js';

interface PodSpecField {
  readonly field: string;
  readonly spec: unknown;
  /** Set where the search had to stop. A template may be further down. */
  readonly isTooDeep?: true;
}

/** No workload comes near this depth, and neither does the schema of a CustomResourceDefinition. */
const maxDepth = 100;

/**
 * These kinds must have a template, so a missing one is an error. In other kinds, `spec.template`
 * may be a template of anything.
 */
const builtInWorkloads = new Set<unknown>([
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
]);

/**
 * Returns the Pods in a file, and one Pod for each pod template of its other objects.
 *
 * @throws Problem `NO_POD`, `STRUCTURE`, or what reading throws.
 */
export async function readPods(call: Pick<Call, 'stdin'>, path: string): Promise<readonly Pod[]> {
  const objects = await readWantedObjects(call, [path], (value) => findPodSpecs(value).length > 0);
  const pods = objects.flatMap((object) =>
    findPodSpecs(object.value).map((podSpec) => toCheckedPod(object, podSpec)),
  );
  if (pods.length > 0) return pods;
  throw new Problem('NO_POD', {
    where: objects[0].where(),
    detail: 'found neither a Pod nor a pod template',
    help: 'pass a Pod or a workload such as a Deployment; if a workload refers to a template, pass the object that contains it',
  });
}

function findPodSpecs(object: FileObject['value']): readonly PodSpecField[] {
  const { kind, metadata: _metadata, status: _status, ...content } = object;
  if (kind === 'Pod') return [specAt(object, 'spec')];

  // The group of a custom resource has a dot. Volcano, for example, has a Job of its own.
  const isBuiltIn = !stringAt(object, 'apiVersion').includes('.');
  if (isBuiltIn && kind === 'CronJob') {
    return [specAt(object, 'spec.jobTemplate.spec.template.spec')];
  }
  if (isBuiltIn && builtInWorkloads.has(kind)) return [specAt(object, 'spec.template.spec')];

  return Object.entries(content).flatMap(([name, value]) => searchPodSpecs(value, name, 1));
}

function specAt(object: unknown, field: string): PodSpecField {
  let spec = object;
  for (const name of field.split('.')) spec = isRecord(spec) ? spec[name] : undefined;
  return { field, spec };
}

/**
 * Whether an object is a pod spec, which is any object that lists containers. A field named `spec`
 * or `podSpec` counts even if that list is malformed, so that the mistake is reported.
 */
function isPodSpec(value: Readonly<Record<string, unknown>>, field: string): boolean {
  const { containers } = value;
  if (Array.isArray(containers) && containers.some(isRecord)) return true;

  const isNamedLikePodSpec = /(\.spec|[pP]odSpec)$/.test(field);
  return isNamedLikePodSpec && ('containers' in value || 'initContainers' in value);
}

/** Finds the pod specs anywhere in a field of an object whose kind is unknown. */
function searchPodSpecs(value: unknown, field: string, depth: number): readonly PodSpecField[] {
  if (depth > maxDepth) return [{ field, spec: undefined, isTooDeep: true }];
  if (Array.isArray(value)) {
    return value.flatMap((item, index) => searchPodSpecs(item, `${field}[${index}]`, depth + 1));
  }
  if (!isRecord(value)) return [];

  const nested = Object.entries(value).flatMap(([name, member]) =>
    searchPodSpecs(member, `${field}.${name}`, depth + 1),
  );
  return isPodSpec(value, field) ? [{ field, spec: value }, ...nested] : nested;
}

/** Wraps a spec in a Pod and checks its structure. Errors name the field of the original object. */
function toCheckedPod({ where }: FileObject, { field, spec, isTooDeep }: PodSpecField): Pod {
  const help = 'correct the object';
  if (isTooDeep) {
    throw new Problem('STRUCTURE', {
      where: where(),
      detail: 'the object is nested too deeply to find its templates',
      help,
    });
  }

  const problemAt = (place: string, detail: string): Problem =>
    new Problem('STRUCTURE', { where: `${where(place)} ${place}`, detail, help });
  const pod: unknown = { apiVersion: 'v1', kind: 'Pod', spec };
  const [error] = checkStructure('Pod', pod, { unknownFields: 'ignore' });
  if (error !== undefined) throw problemAt(field + error.field.slice('spec'.length), error.detail);
  if (!isRecord(spec)) throw problemAt(field, 'the pod has no spec');
  return pod as Pod;
}
