import { fork } from 'node:child_process';
import { join } from 'node:path';
import { messageFrom } from '../message-from.js';
import { type Ceiling, toMebibytes } from '../row.js';

export const fleetRow = 'fleet: memory of the simulation';

const pools = 50;
const nodesPerPool = 100;
const wavePerPool = 2;
const input = `${pools * nodesPerPool} nodes in ${pools} pools, in one process with their API server and controller`;

/** The memory of a simulated fleet, once a wave of each pool is updated. */
export async function fleet(): Promise<Ceiling> {
  const child = fork(
    join(import.meta.dirname, 'fleet-probe.js'),
    [pools, nodesPerPool, wavePerPool].map(String),
    { stdio: 'inherit' },
  );
  const residentBytes = await messageFrom<number>(child);
  return { name: fleetRow, input, unit: 'MiB', ours: toMebibytes(residentBytes), limit: 1280 };
}
