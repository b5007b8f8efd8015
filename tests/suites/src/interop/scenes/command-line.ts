import { programOf, technicalID } from '@gardener-inplace-tests/cluster';
import { resources } from '@gardener-inplace/api';
import type { PoolReport } from '@gardener-inplace/rollout';
import { leadersOf } from '@gardener-inplace/rollout/machines';
import type { Check } from '../../checks/check.js';
import { eventually, unless } from '../../checks/eventually.js';
import type { Landscape } from '../landscape/landscape.js';
import type { Leader } from '../programs/leaders.js';

export interface Answer {
  readonly code: number | null;
  readonly output: string;
}

/** What a user gets from `kubectl inplace`. */
export async function inplace(
  { programs, access }: Landscape,
  ...words: readonly string[]
): Promise<Answer> {
  const [control, target] = await Promise.all([
    access('person', 'control'),
    access('person', 'target'),
  ]);
  return programs.run(programOf('cli'), [
    ...words,
    '--kubeconfig',
    control,
    '--target-kubeconfig',
    target,
    '-n',
    technicalID,
  ]);
}

/** What `status` says of each node. */
export async function statusOf(landscape: Landscape, pool: string): Promise<PoolReport['nodes']> {
  const { code, output } = await inplace(landscape, 'status', pool, '-o', 'json');
  if (code !== 0) throw new Error(`kubectl inplace status ends with ${code}: ${output}`);
  const { pools } = JSON.parse(output) as {
    readonly pools: readonly { readonly report: PoolReport }[];
  };
  return pools.flatMap(({ report }) => report.nodes);
}

/** One command that has to work, with the first line of what it said. */
export async function commandCheck(
  landscape: Landscape,
  ...words: readonly string[]
): Promise<Check> {
  const { code, output } = await inplace(landscape, ...words);
  return {
    title: `kubectl inplace ${words.filter((word) => word !== '--yes').join(' ')}`,
    figures: output.split('\n')[0] ?? '',
    problems: unless(code === 0, `exit code ${code}: ${output}`),
  };
}

const leases: Readonly<Record<Leader, string>> = {
  ours: 'gardener-inplace-controller',
  original: 'machine-controller-manager',
};

/**
 * Until a killed controller's Lease is over, and another one is held, nobody can tell that it is
 * gone.
 */
const limitSeconds = 90;

/**
 * In the middle of a rollout, the commands name the controller that leads, and show nothing as
 * decided that this controller does not decide.
 */
export const truthCheck = (landscape: Landscape, pool: string): Promise<Check> => {
  const leader = leases[landscape.leaders.leader ?? 'ours'];
  const look = async () => {
    // Polling the Leases costs far less than starting three commands again and again.
    const { items } = await landscape.clusters.control.client.list(resources.leases, {
      namespace: technicalID,
    });
    if (leadersOf(items, new Date()).leader !== leader) {
      return { problems: [`${leader} does not hold its Lease`] };
    }
    const answers = await Promise.all(
      ['status', 'explain', 'plan'].map((command) => inplace(landscape, command, pool)),
    );
    return {
      problems: answers.flatMap(({ output }) =>
        unless(output.includes(`led by ${leader}`), output),
      ),
    };
  };
  return eventually(
    `kubectl inplace status, explain and plan speak for ${leader}`,
    look,
    limitSeconds,
  );
};
