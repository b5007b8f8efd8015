import type { Check } from '../../checks/check.js';
import type { AuditedCall } from '../../checks/audit-log.js';
import { automatic } from '../landscape/example.js';
import { look } from '../landscape/look.js';
import type { Leader } from '../programs/leaders.js';
import { readWrites } from './audit.js';
import { reserved } from './changes.js';
import { restCheck } from './rest.js';
import { changeCheck } from './rollout.js';
import type { Stage } from './stage.js';

/**
 * Our controller's share of what machine-controller-manager's two programs write: it does the work
 * of both.
 */
const goal = 0.38;

/** By whom writes are counted, and who leads then. */
const columns = [
  { title: 'ours', leader: 'ours', user: 'controller' },
  { title: 'beside', leader: 'ours', user: 'machine-controller' },
  { title: 'manager', leader: 'original', user: 'machine-controller-manager' },
  { title: 'machines', leader: 'original', user: 'machine-controller' },
] as const satisfies readonly { title: string; leader: Leader; user: string }[];

/**
 * Questions are sent as writes and store nothing; evictions and events are as many as there are
 * pods and news.
 */
const uncounted = ['selfsubjectaccessreviews', 'events', 'pods'];
const limitSeconds = 300;
/**
 * Upstream's two programs race and retry, so one update takes them anything from 37 to 45 writes
 * per node.
 */
const updatesPerLeader = 3;

const kindOf = ({ plural, subresource }: AuditedCall): string =>
  subresource === undefined ? plural : `${plural}/${subresource}`;

/**
 * Writes per node by kind, and how many our controller needs of what the two original programs
 * need.
 */
export function compare(
  writes: Readonly<Record<Leader, readonly AuditedCall[]>>,
  nodes: number,
): { readonly lines: string[]; readonly share: number } {
  const counted = columns.map(({ leader, user }) =>
    writes[leader].filter((write) => write.user === user && !uncounted.includes(write.plural)),
  );
  const kinds = [...new Set(counted.flat().map(kindOf))].sort();
  const row = (title: string, cells: readonly string[]): string =>
    `${title.padEnd(28)}${cells.map((cell) => cell.padStart(10)).join('')}`;
  const perNode = (all: readonly AuditedCall[]): string => (all.length / nodes).toFixed(1);
  const [ours = 0, , manager = 0, machines = 0] = counted.map(({ length }) => length);
  const lines = [
    row(
      'writes per node',
      columns.map(({ title }) => title),
    ),
    ...kinds.map((kind) =>
      row(
        kind,
        counted.map((all) => perNode(all.filter((write) => kindOf(write) === kind))),
      ),
    ),
    row('all', counted.map(perNode)),
  ];
  return { lines, share: ours / (manager + machines) };
}

/** The same updates led by one after the other, on the same nodes with the same agents. */
export async function* compareWrites(stage: Stage): AsyncIterable<Check> {
  const { clusters, leaders } = stage.landscape;
  const led = async function* (
    leader: Leader,
    firstMebibytes: number,
  ): AsyncGenerator<Check, readonly AuditedCall[]> {
    await leaders.handOver(leader);
    const begun = new Date().toISOString();
    for (let update = 0; update < updatesPerLeader; update += 1) {
      const change = reserved(`${firstMebibytes + 10 * update}Mi`);
      yield await changeCheck(stage, change);
      yield await restCheck(
        `the automatic pool reaches ${change.title}`,
        clusters,
        [automatic],
        limitSeconds,
      );
    }
    // Deployments, sets, machines and nodes are all named after their pool.
    return (await readWrites(clusters)).filter(
      ({ at, name }) => at > begun && name.includes(`-${automatic}-`),
    );
  };
  const ours = yield* led('ours', 600);
  const original = yield* led('original', 700);
  const nodes = (await look(clusters)).nodes(automatic).length;
  const { lines, share } = compare({ ours, original }, nodes * updatesPerLeader);
  for (const line of lines) stage.report(line);
  yield {
    title: `our controller writes at most ${goal} of what machine-controller-manager and its machine controller write`,
    figures: share.toFixed(2),
    problems: share <= goal ? [] : [`it is ${share.toFixed(2)}`],
  };
}
