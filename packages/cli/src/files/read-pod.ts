import { isRecord, type Pod } from '@gardener-inplace/api';
import { checkStructure } from '@gardener-inplace/validation';
import type { Call } from '../command-line/command.js';
import { Problem } from '../problem/problem.js';
import { readFiles } from './read-objects.js';

/** Where objects that make pods keep their template. */
const templatePaths = [
  ['spec', 'template'],
  ['spec', 'jobTemplate', 'spec', 'template'],
] as const;

/**
 * The Pod that a file states, or that the object in it would make: of a Deployment, StatefulSet, DaemonSet, Job, CronJob or
 * anything else with a pod template.
 *
 * @throws Problem `NO_POD`, `STRUCTURE`, or what reading throws.
 */
export async function readPod(call: Pick<Call, 'stdin'>, path: string): Promise<Pod> {
  const objects = await readFiles(call, [path], (object) => podIn(object) !== undefined);
  const [{ value, where } = objects[0], second] = objects.filter((object) => podIn(object.value) !== undefined);
  if (second !== undefined) {
    throw new Problem('SEVERAL_OBJECTS', {
      where: second.where(),
      detail: 'the file contains more than one workload',
      help: 'pass a file with a single workload',
    });
  }
  const at = podIn(value);
  if (at === undefined)
    throw new Problem('NO_POD', {
      where: where(),
      detail: 'found neither a Pod nor a pod template',
      help: 'pass a Pod or a workload such as a Deployment',
    });
  const pod = inside(value, at);
  const [error] = checkStructure('Pod', { apiVersion: 'v1', kind: 'Pod', ...(pod as object) }, { unknownFields: 'ignore' });
  if (error === undefined) return pod as Pod;
  const field = [...at, error.field].join('.');
  throw new Problem('STRUCTURE', { where: `${where(field)} ${field}`, detail: error.detail, help: 'correct the object' });
}

const podIn = (value: Readonly<Record<string, unknown>>): readonly string[] | undefined =>
  value['kind'] === 'Pod' ? [] : templatePaths.find((steps) => isRecord(inside(value, steps)));

const inside = (value: unknown, steps: readonly string[]): unknown =>
  steps.reduce((at: unknown, step) => (isRecord(at) ? at[step] : undefined), value);
