import { isRecord, type Pod } from '@gardener-inplace/api';
import { checkStructure } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { stringAt } from '../validation/identity.js';
import { type FileObject, readFiles } from './read-objects.js';

/** The spec of a pod, and the field that holds it. */
interface PodSpecField {
  readonly field: string;
  readonly spec: unknown;
  /** Set where the search had to stop. A template may be further down. */
  readonly isTooDeep?: true;
}

/** Far more levels than any workload has, or the schema in its CustomResourceDefinition. */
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
 * The Pods in a file, and one Pod for each pod template of its other objects, whatever their kind.
 *
 * @throws Problem `NO_POD`, `STRUCTURE`, or what reading throws.
 */
export async function readPods(call: Pick<Call, 'stdin'>, path: string): Promise<readonly Pod[]> {
  const objects = await readFiles(call, [path], (value) => podSpecsIn(value).length > 0);
  const pods = objects.flatMap((object) =>
    podSpecsIn(object.value).map((found) => checkedPod(object, found)),
  );
  if (pods.length > 0) return pods;
  throw new Problem('NO_POD', {
    where: objects[0].where(),
    detail: 'found neither a Pod nor a pod template',
    help: 'pass a Pod or a workload such as a Deployment; if a workload refers to a template, pass the object that contains it',
  });
}

function podSpecsIn(object: FileObject['value']): readonly PodSpecField[] {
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
  const spec = field
    .split('.')
    .reduce((value: unknown, name) => (isRecord(value) ? value[name] : undefined), object);
  return { field, spec };
}

/**
 * Any object that lists containers is a pod spec. A `spec` or `podSpec` is one even if that list is
 * malformed, so that it is reported.
 */
function isPodSpec(value: Readonly<Record<string, unknown>>, field: string): boolean {
  const { containers } = value;
  if (Array.isArray(containers) && containers.some(isRecord)) return true;
  return /(\.spec|[pP]odSpec)$/.test(field) && ('containers' in value || 'initContainers' in value);
}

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

function checkedPod({ where }: FileObject, { field, spec, isTooDeep }: PodSpecField): Pod {
  const help = 'correct the object';
  if (isTooDeep) {
    throw new Problem('STRUCTURE', {
      where: where(),
      detail: 'the object is nested too deeply to find its templates',
      help,
    });
  }
  const problemAt = (place: string, detail: string) =>
    new Problem('STRUCTURE', { where: `${where(place)} ${place}`, detail, help });
  const pod: unknown = { apiVersion: 'v1', kind: 'Pod', spec };
  const [error] = checkStructure('Pod', pod, { unknownFields: 'ignore' });
  if (error !== undefined) throw problemAt(field + error.field.slice('spec'.length), error.detail);
  if (!isRecord(spec)) throw problemAt(field, 'the pod has no spec');
  return pod as Pod;
}
