import type { Node } from '@gardener-inplace/api';
import type { Kubelets } from '@gardener-inplace/simulation';
import type { MachineAgent } from './agent.js';
import type { Programs } from '../landscape/programs.js';

export interface MachineOptions {
  readonly node: Node;
  /** The machine's files: one directory. */
  readonly root: string;
  /** Version of the operating system it comes with. */
  readonly osVersion: string;
  /** A version of the operating system under which the machine offers no GPUs. Default: none. */
  readonly imageWithoutGPUs?: string | undefined;
  readonly kubelets: Kubelets;
  readonly programs: Programs;
  readonly agent: MachineAgent;
  /** Told when something on the machine failed that nobody waits for. */
  readonly onFailure: (error: unknown) => void;
}
