import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { isRecord } from '@gardener-inplace/api';
import { parseDocument } from 'yaml';
import type { Call } from '../command-line/command.js';
import { decodeText } from '../files/decode-text.js';

interface NamedContext {
  readonly name?: unknown;
  readonly context?: { readonly namespace?: unknown };
}

/**
 * Namespace of the kubeconfig's context; undefined where none is stated or nothing can be read. Several files are merged as kubectl
 * does: the first that says something wins. What is wrong with a kubeconfig is told by whoever opens it.
 */
export async function contextNamespace({ flags, env }: Pick<Call, 'flags' | 'env'>): Promise<string | undefined> {
  const paths = flags.kubeconfig ?? (env['KUBECONFIG'] || join(env['HOME'] ?? homedir(), '.kube', 'config'));
  const configs = await Promise.all(paths.split(delimiter).map(readConfig));
  const current =
    flags.context ?? configs.map((config) => config['current-context']).find((name) => typeof name === 'string' && name !== '');
  const contexts = configs.flatMap(({ contexts: list }) => (Array.isArray(list) ? (list as readonly (NamedContext | null)[]) : []));
  const namespace = contexts.find((context) => context?.name === current)?.context?.namespace;
  return typeof namespace === 'string' && namespace !== '' ? namespace : undefined;
}

async function readConfig(path: string): Promise<Readonly<Record<string, unknown>>> {
  try {
    const value: unknown = parseDocument(decodeText(path, await readFile(path)), { merge: true }).toJS({ maxAliasCount: 100 });
    return isRecord(value) ? value : {};
  } catch {
    return {};
  }
}

/** The names of the kubeconfig's contexts, and the one in use. */
export async function kubeconfigContexts({
  flags,
  env,
}: Pick<Call, 'flags' | 'env'>): Promise<{ readonly current: string | undefined; readonly names: readonly string[] }> {
  const paths = flags.kubeconfig ?? (env['KUBECONFIG'] || join(env['HOME'] ?? homedir(), '.kube', 'config'));
  const configs = await Promise.all(paths.split(delimiter).map(readConfig));
  const isName = (name: unknown): name is string => typeof name === 'string' && name !== '';
  const contexts = configs.flatMap(({ contexts: list }) => (Array.isArray(list) ? (list as readonly (NamedContext | null)[]) : []));
  return {
    current: flags.context ?? configs.map((config) => config['current-context']).find(isName),
    names: contexts.map((each) => each?.name).filter(isName),
  };
}
