import { watch } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Machine } from '@gardener-inplace-tests/cluster';
import { type MachineClass, marks, type Node } from '@gardener-inplace/api';

/** What the machine controller's driver writes of a machine. */
interface Order {
  readonly template?: Node;
  readonly class: MachineClass & {
    readonly nodeTemplate?: {
      readonly capacity?: Readonly<Record<string, string>>;
      readonly region?: string;
      readonly zone?: string;
    };
    readonly providerSpec?: { readonly machineImage?: { readonly version?: string } };
  };
}

export interface MachineFolderOptions {
  /** Folder with one file per machine that exists. */
  readonly folder: string;
  /** Those that run, by name; filled here. */
  readonly machines: Map<string, Machine>;
  /** A machine that is off. */
  readonly create: (node: Node, osVersion: string) => Machine;
  readonly onFailure: (error: unknown) => void;
}

/** Files that a driver is still writing begin with a dot. */
const fileOf = /^([^.].*)\.json$/;

/**
 * The data centre behind the driver: boots a machine for every file, and wipes it when the file
 * goes.
 */
export function followMachineFolder({
  folder,
  machines,
  create,
  onFailure,
}: MachineFolderOptions): { stop(): Promise<void> } {
  let last = Promise.resolve();
  let isStopped = false;

  const look = async (): Promise<void> => {
    if (isStopped) return;
    const names = (await readdir(folder)).flatMap((file) => fileOf.exec(file)?.[1] ?? []);
    for (const [name, machine] of machines) {
      if (names.includes(name)) continue;
      machines.delete(name);
      await machine.release();
    }
    for (const name of names.filter((found) => !machines.has(found))) {
      const order = JSON.parse(await readFile(join(folder, `${name}.json`), 'utf8')) as Order;
      const node = nodeOf(name, order);
      const machine = create(node, order.class.providerSpec?.machineImage?.version ?? '');
      machines.set(name, machine);
      await machine.boot(node);
    }
  };
  const lookSoon = (): void => {
    last = last.then(look).catch(onFailure);
  };
  const watcher = watch(folder, lookSoon);
  lookSoon();
  return {
    stop: async () => {
      isStopped = true;
      watcher.close();
      await last;
      await Promise.all([...machines.values()].map((machine) => machine.stop()));
    },
  };
}

/** The Node that the machine's kubelet will register. */
const nodeOf = (name: string, { template, class: { nodeTemplate } }: Order): Node => ({
  metadata: {
    name,
    labels: {
      'kubernetes.io/hostname': name,
      ...template?.metadata?.labels,
      [marks.zone]: nodeTemplate?.zone ?? '',
    },
    annotations: template?.metadata?.annotations ?? {},
  },
  spec: { providerID: `file:///${name}`, taints: template?.spec?.taints ?? [] },
  status: { capacity: { pods: '110', ...nodeTemplate?.capacity } },
});
