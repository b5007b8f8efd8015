import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Program, programOf, type Programs, technicalID } from '@gardener-inplace-examples/quickstart';
import { stringify } from 'yaml';

/** Who decides about machines: our controller, or machine-controller-manager. */
export type Leader = 'ours' | 'original';
export type Ending = 'SIGTERM' | 'SIGKILL';

export interface LeadersOptions {
  readonly programs: Programs;
  readonly directory: string;
  /** Kubeconfig files by program and side. */
  readonly access: (program: string, side: 'control' | 'target') => Promise<string>;
  /** What `buildGardenerProgram('machine-controller-manager')` built. */
  readonly machineControllerManager: string;
}

/** One leader at a time, as in a landscape that moves from one to the other. */
export interface Leaders {
  /** Ends the one that leads, if any, then starts the other. */
  handOver(to: Leader, ending?: Ending): Promise<void>;
  readonly leader: Leader | undefined;
}

/** The flags that Gardener's own programs share. */
export async function originalFlags(name: string, { access }: Pick<LeadersOptions, 'access'>): Promise<readonly string[]> {
  return [
    `--control-kubeconfig=${await access(name, 'control')}`,
    `--target-kubeconfig=${await access(name, 'target')}`,
    `--namespace=${technicalID}`,
    '--address=127.0.0.1',
    // The kernel chooses, so the port cannot be taken. Nothing reads their metrics.
    '--port=0',
    '--v=3',
  ];
}

export function createLeaders(options: LeadersOptions): Leaders {
  const { programs, directory, access, machineControllerManager } = options;
  let running: { readonly leader: Leader; readonly program: Program } | undefined;

  const startOurs = async (): Promise<Program> => {
    const config = join(directory, 'controller.yaml');
    const [kubeconfig, targetKubeconfig] = await Promise.all([access('controller', 'control'), access('controller', 'target')]);
    const policy = { taintAfterUpdate: true };
    await writeFile(config, stringify({ namespace: technicalID, kubeconfig, targetKubeconfig, policy, probePort: 0 }));
    return programs.start(programOf('controller'), ['--config', config], join(directory, 'controller.log'));
  };
  const startOriginal = async (): Promise<Program> => {
    const name = 'machine-controller-manager';
    return programs.start(machineControllerManager, await originalFlags(name, options), join(directory, `${name}.log`));
  };

  return {
    handOver: async (to, ending = 'SIGTERM') => {
      running?.program.kill(ending);
      await running?.program.ended;
      running = { leader: to, program: await (to === 'ours' ? startOurs() : startOriginal()) };
    },
    get leader() {
      return running?.leader;
    },
  };
}
