import { readManifests } from '@gardener-inplace/cli';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import { checkStructure, type StructureKind } from '@gardener-inplace/validation';
import { ClusterProblem } from '../problem.js';
import { unknownFieldsOf } from './known-fields.js';
import type { Mapping } from './mapping.js';
import { checkWorkload } from './workload.js';

const structured: readonly string[] = [
  'CloudProfile',
  'Shoot',
  'Node',
  'PodDisruptionBudget',
] satisfies readonly StructureKind[];

const codes: Readonly<Record<string, ClusterProblem['code']>> = {
  FILE_UNREADABLE: 'MANIFEST_UNREADABLE',
  NOT_TEXT: 'MANIFEST_UNREADABLE',
  NOT_YAML: 'MANIFEST_NOT_YAML',
  NO_OBJECT: 'MANIFEST_MISSING',
};

/**
 * The objects of a file: at least one, each of one of the kinds, well-formed, and none of a name
 * twice.
 */
export async function readObjects(
  path: string,
  kinds: readonly string[],
): Promise<readonly KubeObject[]> {
  const objects = await readManifests(path).catch(
    (error: Error & { code?: string; facts?: ClusterProblem['facts'] }) => {
      throw error.facts
        ? new ClusterProblem(codes[error.code ?? ''] ?? 'MANIFEST_INVALID', error.facts)
        : error;
    },
  );
  const ids = new Set<string>();
  return objects.map((document) => {
    const where = document.where();
    const object = checked(document.value, kinds, where);
    const { namespace = '', name } = object.metadata ?? {};
    const id = `${object.kind}/${namespace}/${name}`;
    if (ids.has(id)) {
      throw new ClusterProblem('MANIFEST_INVALID', {
        where: `${where} ${object.kind}/${name}`,
        detail: `another ${object.kind} before it has this name`,
        help: 'give each its own name',
      });
    }
    ids.add(id);
    return object;
  });
}

function checked(value: unknown, kinds: readonly string[], where: string): KubeObject {
  const { kind, metadata } = (
    typeof value === 'object' && value !== null ? value : {}
  ) as KubeObject;
  if (kind === undefined || !kinds.includes(kind)) {
    throw new ClusterProblem('MANIFEST_INVALID', {
      where,
      detail:
        kind === undefined
          ? 'an object has no kind'
          : `kind ${JSON.stringify(kind)} does not belong here`,
      help: `this file holds objects of kind ${kinds.join(', ')}`,
    });
  }
  if (typeof metadata?.name !== 'string' || metadata.name === '') {
    throw new ClusterProblem('MANIFEST_INVALID', {
      where,
      detail: `a ${kind} has no metadata.name`,
      help: 'give it a name',
    });
  }
  const structure = structured.includes(kind)
    ? checkStructure(kind as StructureKind, value, { unknownFields: 'error' })
    : checkWorkload(value as Mapping);
  const [error] = [...unknownFieldsOf(kind, value as Mapping), ...structure];
  if (error !== undefined) {
    throw new ClusterProblem('MANIFEST_INVALID', {
      where: `${where} ${kind}/${metadata.name} ${error.field}`,
      detail: error.detail,
      help: 'correct or remove the field',
    });
  }
  return value as KubeObject;
}
