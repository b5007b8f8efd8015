import type { PoolFigures } from '@gardener-inplace/simulation';
import { automatic, manual, poolsOf } from '../manifests/pools.js';
import { ClusterProblem } from '../problem.js';
import { check } from './checks.js';
import { table } from './screen.js';
import type { Stage } from './stage.js';

const controllerProgram = 'gardener-inplace-controller';
const agentProgram = 'gardener-inplace-node-agent';

const perNode = (writes: number, nodes: number): string =>
  nodes === 0 ? '-' : (writes / nodes).toFixed(1);

/**
 * Prints the figures of the run and the observer's verdicts. Fails if an invariant was violated.
 */
export function showSummary({
  observer,
  landscape: { controller },
  manifests,
  screen,
}: Stage): void {
  screen.act('Summary from an independent observer');
  const now = new Date().toISOString();
  const pools = poolsOf(manifests).map(({ name }) => ({
    name,
    figures: observer.figures(name, now),
  }));
  const rows = pools.map(({ name, figures }) => rowOf(name, figures));
  const head = [
    'POOL',
    'NODES',
    'UPDATED',
    'WAVES',
    'AT ONCE',
    'LONGEST DOWNTIME',
    'EVICTIONS/POD',
    'CONTROLLER WRITES/NODE',
    'AGENT WRITES/NODE',
  ];
  table([head, ...rows]).forEach((line) => screen.line(line));
  const outside = observer.writesOutsidePools();
  screen.line(
    `other writes, such as Leases: ${outside[controllerProgram] ?? 0} by the controller, ${outside[agentProgram] ?? 0} by the agents`,
  );
  screen.line('');
  const { verdicts, violations } = observer.conclude(now);
  verdicts.forEach(({ number, title, broken }) =>
    screen.line(
      `${broken === 0 ? 'ok    ' : 'FAILED'} ${number === 0 ? ' F' : String(number).padStart(2)}  ${title}`,
    ),
  );
  screen.line(
    `checked ${observer.writes} API writes across ${controller.starts} controller processes; the first was killed mid-rollout`,
  );
  const [first] = violations;
  if (first !== undefined) {
    throw new ClusterProblem('NOT_OBSERVED', {
      where: `${first.object} at ${first.at}`,
      detail: `invariant ${first.invariant} was violated: ${first.detail} (${violations.length} in all)`,
      help: 'this is a bug in the controller or the agent',
    });
  }
  // An observer that missed the updates would find no violation either.
  for (const { name, figures } of pools.filter((pool) => [automatic, manual].includes(pool.name))) {
    const { updated, nodes } = figures;
    check(
      updated >= Math.max(1, nodes),
      `pool ${name}`,
      `the observer saw ${updated} of ${nodes} nodes updated`,
    );
  }
}

const rowOf = (
  pool: string,
  {
    nodes,
    updated,
    waves,
    mostAtOnce,
    longestUnavailableMilliseconds,
    evictionsPerPod,
    writes,
  }: PoolFigures,
): readonly string[] => [
  pool,
  String(nodes),
  String(updated),
  String(waves),
  String(mostAtOnce),
  `${(longestUnavailableMilliseconds / 1000).toFixed(1)} s`,
  evictionsPerPod?.toFixed(2) ?? '-',
  perNode(writes[controllerProgram] ?? 0, nodes),
  perNode(writes[agentProgram] ?? 0, nodes),
];
