// Collects the pools, nodes and pods from the files of `validate`, because the check of an
// InPlacePool looks at them too. It keeps as little as it can, since a file may be a large dump.
import type { Node, Pod } from '@gardener-inplace/api';
import type { FileObject } from '../files/file-object.js';
import { recognizeKind } from '../files/kinds.js';
import type { Commands } from '../output/advised-commands.js';
import type { PoolCheck } from './in-place-pools.js';

export class PoolSurroundings {
  readonly #objects: FileObject['value'][] = [];
  readonly #podNamespaces = new Set<string>();
  #hasPool = false;
  #hasDroppedPods = false;

  /** Keeps an object if it is an InPlacePool, a Node or a Pod. */
  add(object: FileObject['value']): void {
    const kind = recognizeKind(object);
    if (kind === 'InPlacePool') {
      this.#hasPool = true;
      this.#objects.push(object);
    } else if (kind === 'Node') {
      this.#objects.push(copySlimNode(object));
    } else if (kind === 'Pod') {
      this.#addNamespace(object);
      // Only pods that follow a pool are kept, so that a dump without a pool costs little memory.
      if (this.#hasPool) this.#objects.push(object);
      else this.#hasDroppedPods = true;
    }
  }

  /** Loads the check for InPlacePools. Resolves to undefined if the files contain no pool. */
  async loadPoolCheck(commands: Commands): Promise<PoolCheck | undefined> {
    if (!this.#hasPool) return undefined;
    const { createPoolCheck } = await import('./in-place-pools.js');
    return createPoolCheck(this.#objects, this.#hasDroppedPods, [...this.#podNamespaces], commands);
  }

  #addNamespace({ metadata }: Pod): void {
    const namespace = metadata?.namespace ?? 'default';
    // The string is copied, because the original may keep the whole text of its file in memory.
    if (!this.#podNamespaces.has(namespace)) this.#podNamespaces.add(structuredClone(namespace));
  }
}

/** Copies what the check needs of a node. The original's strings may keep their file in memory. */
function copySlimNode({ metadata, spec, status }: Node): FileObject['value'] {
  const { name, labels } = metadata ?? {};
  return structuredClone({
    kind: 'Node',
    metadata: { name, labels },
    spec,
    status: { ...status, images: undefined },
  });
}
