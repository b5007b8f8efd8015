import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePorts, retryTakenPorts } from '@gardener-inplace-tests/cluster/control-plane';
import {
  type Program,
  programOf,
  type Programs,
  technicalID,
} from '@gardener-inplace-tests/cluster';
import { stringify } from 'yaml';
import { untilListening } from './listening.js';
import type { Originals } from './originals.js';

/** Who decides about machines: our controller, or machine-controller-manager. */
export type Leader = 'ours' | 'original';
export type Ending = 'SIGTERM' | 'SIGKILL';

export interface LeadersOptions {
  readonly programs: Programs;
  readonly directory: string;
  /** Kubeconfig files by program and side. */
  readonly access: (program: string, side: 'control' | 'target') => Promise<string>;
  readonly originals: Originals;
}

/** One leader at a time, as in a landscape that moves from one to the other. */
export interface Leaders {
  /** Ends the one that leads, if any, then starts the other. */
  handOver(to: Leader, ending?: Ending): Promise<void>;
  /** Ends the one that leads, if any. */
  stop(ending?: Ending): Promise<void>;
  readonly leader: Leader | undefined;
}

/**
 * Starts machine-controller-manager or the machine controller. Both insist on a port for their
 * metrics.
 */
export const startOriginal = (
  name: 'machine-controller-manager' | 'machine-controller',
  { programs, directory, access, originals }: LeadersOptions,
  moreFlags: readonly string[] = [],
): Promise<Program> =>
  retryTakenPorts(async () => {
    const [port = 0] = await freePorts(1);
    const flags = [
      `--control-kubeconfig=${await access(name, 'control')}`,
      `--target-kubeconfig=${await access(name, 'target')}`,
      `--namespace=${technicalID}`,
      '--address=127.0.0.1',
      `--port=${port}`,
      '--v=3',
    ];
    const log = join(directory, `${name}.log`);
    return untilListening(
      programs.start(originals(name), [...flags, ...moreFlags], log),
      port,
      log,
    );
  });

/**
 * The controller serves its probes on all addresses, as a pod must. This script starts it with that
 * port on loopback.
 */
const controllerOnLoopback = (): string => `import { Server } from 'node:net';
const { listen } = Server.prototype;
Server.prototype.listen = function (port, _host, listening) {
  return listen.call(this, port, '127.0.0.1', listening);
};
await import(${JSON.stringify(pathToFileURL(programOf('controller')))});
`;

export function createLeaders(options: LeadersOptions): Leaders {
  const { programs, directory, access } = options;
  let running: { readonly leader: Leader; readonly program: Program } | undefined;

  const startOurs = async (): Promise<Program> => {
    const config = join(directory, 'controller.yaml');
    const [kubeconfig, targetKubeconfig] = await Promise.all([
      access('controller', 'control'),
      access('controller', 'target'),
    ]);
    const policy = { taintAfterUpdate: true };
    await writeFile(
      config,
      stringify({ namespace: technicalID, kubeconfig, targetKubeconfig, policy, probePort: 0 }),
    );
    const script = join(directory, 'controller.mjs');
    await writeFile(script, controllerOnLoopback());
    return programs.start(script, ['--config', config], join(directory, 'controller.log'));
  };

  const stop = async (ending: Ending = 'SIGTERM'): Promise<void> => {
    running?.program.kill(ending);
    await running?.program.ended;
  };

  return {
    stop,
    handOver: async (to, ending) => {
      await stop(ending);
      running = {
        leader: to,
        program: await (to === 'ours'
          ? startOurs()
          : startOriginal('machine-controller-manager', options)),
      };
    },
    get leader() {
      return running?.leader;
    },
  };
}
