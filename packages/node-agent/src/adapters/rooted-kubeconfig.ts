import { resolve } from 'node:path';
import { isRecord } from '@gardener-inplace/api';
import { kubeconfigYaml, parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { belowRoot } from './below-root.js';

const paths = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'];

/**
 * A kubeconfig of the node, for an agent that sees the node's files below another root than `/`:
 * the paths in it lead to where they are.
 *
 * @param folder of the kubeconfig on the node, where its relative paths begin
 */
export async function kubeconfigBelowRoot(
  root: string,
  text: string,
  folder = '/',
): Promise<string> {
  if (root === '/') return text;
  let value: unknown;
  try {
    value = parseYamlDocuments(text, kubeconfigYaml)[0]?.value;
  } catch {
    // The client says what is wrong with it.
    return text;
  }
  if (!isRecord(value)) return text;
  const moved = async (entry: unknown): Promise<unknown> => {
    if (!isRecord(entry)) return entry;
    const fields = Object.entries(entry).map(async ([name, fieldValue]) => {
      const isPath = paths.includes(name) && typeof fieldValue === 'string' && fieldValue !== '';
      return [
        name,
        isPath ? await belowRoot(root, resolve(folder, fieldValue), 'followed') : fieldValue,
      ] as const;
    });
    return Object.fromEntries(await Promise.all(fields));
  };
  const entries = (list: unknown, key: string): unknown =>
    Array.isArray(list)
      ? Promise.all(
          list.map(async (entry: unknown) =>
            isRecord(entry) ? { ...entry, [key]: await moved(entry[key]) } : entry,
          ),
        )
      : list;
  return JSON.stringify({
    ...value,
    clusters: await entries(value['clusters'], 'cluster'),
    users: await entries(value['users'], 'user'),
  });
}
