// Makes a kubeconfig of the node usable for an agent that sees the node's files below a `root`.
import { resolve } from 'node:path';
import { isRecord } from '@gardener-inplace/api/internal';
import { parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { kubeconfigYaml } from '@gardener-inplace/kube-runtime/internal';
import { belowRoot } from './below-root.js';

/** The fields of a cluster or user that name a file. */
const pathFields = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'];

/**
 * Rewrites the paths in a kubeconfig so that they lead to the files below `root`. A malformed
 * kubeconfig is returned unchanged, so that the client can report what is wrong with it.
 *
 * @param folder the kubeconfig's directory on the node, where its relative paths begin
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
    return text;
  }
  if (!isRecord(value)) return text;

  const locate: Locate = (path) => belowRoot(root, resolve(folder, path), 'followed');
  return JSON.stringify({
    ...value,
    clusters: await rewriteEntries(value['clusters'], 'cluster', locate),
    users: await rewriteEntries(value['users'], 'user', locate),
  });
}

type Locate = (path: string) => Promise<string>;

/** Rewrites the list `clusters` or `users`, whose entries have their settings under `key`. */
async function rewriteEntries(
  list: unknown,
  key: 'cluster' | 'user',
  locate: Locate,
): Promise<unknown> {
  if (!Array.isArray(list)) return list;
  return Promise.all(
    list.map(async (entry: unknown) =>
      isRecord(entry) ? { ...entry, [key]: await rewritePaths(entry[key], locate) } : entry,
    ),
  );
}

async function rewritePaths(settings: unknown, locate: Locate): Promise<unknown> {
  if (!isRecord(settings)) return settings;

  const fields = Object.entries(settings).map(async ([name, value]) => {
    const isPath = pathFields.includes(name) && typeof value === 'string' && value !== '';
    return [name, isPath ? await locate(value) : value] as const;
  });
  return Object.fromEntries(await Promise.all(fields));
}
