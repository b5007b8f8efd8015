import { findControlPlane, findGo } from '@gardener-inplace-tests/cluster/control-plane';
import {
  buildGardenerProgram,
  type GardenerProgram,
} from '@gardener-inplace-tests/oracle/gardener-programs';
import { Unavailable } from '../../checks/check.js';

/**
 * The file of one of Gardener's own programs.
 * @throws Error if the scene does not list it
 */
export type Originals = (name: GardenerProgram) => string;

function requireControlPlane(): void {
  const source = findControlPlane();
  if (source.from === 'nowhere') throw new Unavailable(`no control plane: ${source.reason}`);
  if (source.from === 'go') {
    throw new Unavailable('the control plane is not built: npm run control-plane');
  }
  if (source.from === 'kubeconfig') {
    throw new Unavailable('KUBECONFIG is set, and scenes need clusters of their own');
  }
}

/**
 * Builds the programs that are missing.
 * @throws Unavailable without a control plane or Go, and Error if a build fails
 */
export function buildOriginals(names: readonly GardenerProgram[]): Originals {
  requireControlPlane();
  const files = new Map<GardenerProgram, string>();
  for (const name of new Set(names)) {
    const built = buildGardenerProgram(name, console.log);
    if (!built.ok) throw findGo().ok ? new Error(built.reason) : new Unavailable(built.reason);
    files.set(name, built.file);
  }
  return (name) => {
    const file = files.get(name);
    if (file === undefined) {
      throw new Error(`${name} was not built: add it to the programs of the scene`);
    }
    return file;
  };
}

/**
 * Builds before the first story, since a build would hold up those beside it. Returns why this
 * machine cannot, if so.
 */
export function obstacleToBuilding(names: readonly GardenerProgram[]): string | undefined {
  try {
    buildOriginals(names);
    return undefined;
  } catch (error) {
    if (error instanceof Unavailable) return error.message;
    throw error;
  }
}
