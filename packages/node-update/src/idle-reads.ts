import type { Node, Secret } from '@gardener-inplace/api';
import type { NodeApi } from './ports.js';

export interface IdleReads {
  readonly api: NodeApi;
  /** Call before each reconciliation, with whether the last one ended with nothing to do. */
  readonly begin: (wasIdle: boolean) => void;
}

/**
 * Spares the API server the reads of an idle agent. Reads are served from the watches only while
 * these show what the last live reads showed. Once either object differs, both are read live: one
 * watch may lag behind the other, and a new order must never meet an old config.
 */
export function withIdleReads(live: NodeApi): IdleReads {
  if (live.watchedNode === undefined) return { api: live, begin: () => undefined };
  let lastNode: string | undefined;
  let lastSecret: { readonly name: string; readonly version: string | undefined } | undefined;
  let spare: { node?: Node | undefined; secret?: Secret | undefined } = {};

  const begin = (wasIdle: boolean): void => {
    const node = live.watchedNode?.();
    const secret = lastSecret && live.watchedSecret?.(lastSecret.name);
    const isSameSecret =
      lastSecret === undefined ||
      (secret !== undefined && secret.metadata?.resourceVersion === lastSecret.version);
    spare =
      wasIdle && node !== undefined && relevantPart(node) === lastNode && isSameSecret
        ? { node, secret }
        : {};
  };
  const api: NodeApi = {
    getNode: async () => {
      const node = spare.node ?? (await live.getNode());
      spare.node = undefined;
      lastNode = node && relevantPart(node);
      return node;
    },
    getSecret: async (name) => {
      const secret =
        spare.secret?.metadata?.name === name ? spare.secret : await live.getSecret(name);
      spare.secret = undefined;
      lastSecret = { name, version: secret?.metadata?.resourceVersion };
      return secret;
    },
    patchNode: (body) => {
      lastNode = undefined;
      spare = {};
      return live.patchNode(body);
    },
    listPods: () => live.listPods(),
    deletePod: (pod) => live.deletePod(pod),
    watchNode: (changed, signal) => live.watchNode(changed, signal),
    watchSecret: (name, changed, signal) => live.watchSecret(name, changed, signal),
  };
  return { api, begin };
}

/**
 * What can give or withdraw an order. The kubelet's heartbeats, its images and the marks of other
 * controllers cannot.
 */
const relevantPart = ({ metadata, spec, status }: Node): string =>
  JSON.stringify([
    metadata?.uid,
    gardenersMarks(metadata?.labels),
    gardenersMarks(metadata?.annotations),
    spec?.unschedulable,
    status?.conditions?.filter(({ type }) => type === 'InPlaceUpdate') ?? [],
  ]);

const gardenersMarks = (marks: Readonly<Record<string, string>> = {}): readonly unknown[] =>
  Object.entries(marks).filter(([key]) =>
    /(?:gardener\.cloud|sapcloud\.io|^checksum)\//u.test(key),
  );
