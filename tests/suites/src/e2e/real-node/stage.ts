import { marks, type Node, resources } from '@gardener-inplace/api';
import type { Check } from '../../checks/check.js';
import { eventually, type Finding, unless } from '../../checks/eventually.js';
import type { Landscape } from './landscape.js';
import type { Machine } from './machines/machine.js';
import { inlineFile, type PoolState, secretOf } from './pool/pool.js';

/** Limit of every wait. Generous, because the machines may share two cores with other work. */
export const limitSeconds = 240;

type Look = () => Promise<Finding | readonly string[]>;

/** What a scene works with. A check that fails throws, which ends the scene. */
export interface Stage extends Landscape {
  /** The first machine. Most clusters have no other. */
  readonly machine: Machine;
  /** Reports a check. */
  check(title: string, problems: readonly string[], figures?: string): void;
  /** Reports a check once `look` finds no problem. */
  eventually(title: string, look: Look): Promise<void>;
  /** Waits for a moment in the scene. Reported only if it never comes. */
  until(title: string, holds: () => boolean | Promise<boolean>): Promise<void>;
}

/**
 * Starts with a settled pool and leaves it settled, so that any selection of scenes can be played.
 */
export type Scene = (stage: Stage) => Promise<void>;

export class CheckFailed extends Error {
  readonly problems: readonly string[];
  constructor(title: string, problems: readonly string[]) {
    super(title);
    this.problems = problems;
  }
}

export function createStage(landscape: Landscape, report: (check: Check) => void): Stage {
  const check: Stage['check'] = (title, problems, figures) => {
    if (problems.length > 0) throw new CheckFailed(title, problems);
    report({ title, problems, ...(figures && { figures }) });
  };
  return {
    ...landscape,
    get machine() {
      return landscape.machines.get('node-1')!;
    },
    check,
    eventually: async (title, look) => check(title, [], await figuresOnceFine(title, look)),
    until: async (title, holds) => {
      await figuresOnceFine(title, async () => unless(await holds(), 'it has not happened'));
    },
  };
}

/**
 * An error counts as a problem, because machines reboot and the API server restarts. Returns the
 * figures.
 */
async function figuresOnceFine(title: string, look: Look): Promise<string> {
  const begin = performance.now();
  const lookCalmly = async (): Promise<Finding> => {
    const outcome = await look().catch((error: unknown) => {
      if (error instanceof CheckFailed) throw error;
      return [String(error)];
    });
    return 'problems' in outcome ? outcome : { problems: outcome };
  };
  const { problems, figures } = await eventually(title, lookCalmly, limitSeconds, 500);
  if (problems.length > 0) throw new CheckFailed(title, problems);
  return [`${Math.round((performance.now() - begin) / 1_000)} s`, figures]
    .filter(Boolean)
    .join('; ');
}

export const listNodes = async ({ client }: Stage): Promise<readonly Node[]> =>
  (await client.list<Node>(resources.nodes)).items;
export const getNode = ({ client, machine }: Stage): Promise<Node> =>
  client.get<Node>(resources.nodes, { name: machine.name });
export const conditionOf = ({ status }: Node, type: string) =>
  status?.conditions?.find((condition) => condition.type === type);
export const hasFailed = ({ metadata }: Node): boolean =>
  metadata?.labels?.[marks.updateResult] === 'failed';
const reasonOf = ({ metadata }: Node): string =>
  metadata?.annotations?.[marks.updateFailedReason] ?? 'no reason';

export const same = (what: string, actual: unknown, wanted: unknown): readonly string[] =>
  unless(actual === wanted, `${what}: ${String(actual)}, expected ${String(wanted)}`);

export const unitProperty = async (
  machine: Machine,
  unit: string,
  property: string,
): Promise<string> =>
  (await machine.run('systemctl', 'show', `--property=${property}`, '--value', unit)).trim();

/** How a node differs from one that has reached the state and has nothing to report. */
export function differencesOf(node: Node, state: PoolState): readonly string[] {
  const { name, labels = {}, annotations = {} } = node.metadata ?? {};
  const left = [marks.candidate, marks.selected, marks.updateResult].filter(
    (mark) => labels[mark] !== undefined,
  );
  const isApplied =
    annotations[marks.appliedChecksum] ===
    secretOf(state).metadata?.annotations?.[marks.secretChecksum];
  return [
    ...same('Ready', conditionOf(node, 'Ready')?.status, 'True'),
    ...same('kubelet', node.status?.nodeInfo?.kubeletVersion, `v${state.kubelet}`),
    ...same('system', node.status?.nodeInfo?.osImage, `Test Linux ${state.os}`),
    ...same('problems', annotations[marks.agentProblems], undefined),
    ...unless(isApplied, 'has not applied the Secret of its pool'),
    ...unless(node.spec?.unschedulable !== true, 'is cordoned'),
    ...unless(left.length === 0, `still has ${left.join(', ')}`),
  ].map((problem) => `${name} ${problem}`);
}

/** Checks that every node reaches the pool's state. */
export const settles = (stage: Stage, title: string): Promise<void> =>
  stage.eventually(title, async () => {
    const nodes = await listNodes(stage);
    if (nodes.some(hasFailed)) throw new CheckFailed(title, nodes.filter(hasFailed).map(reasonOf));
    return [
      ...same('nodes', nodes.length, stage.orders.nodes),
      ...nodes.flatMap((node) => differencesOf(node, stage.state())),
    ];
  });

/** Checks that exactly one node fails for this reason and stays cordoned. */
export async function fails(stage: Stage, title: string, reason: RegExp): Promise<void> {
  await stage.until(title, async () => (await listNodes(stage)).some(hasFailed));
  const failed = (await listNodes(stage)).filter(hasFailed);
  const said = failed.map(reasonOf).join();
  stage.check(
    title,
    [
      ...same('failed nodes', failed.length, 1),
      ...unless(reason.test(said), said),
      ...same('cordoned', failed[0]?.spec?.unschedulable, true),
    ],
    said,
  );
}

/**
 * Checks that the pool settles after a retry or a new template, either of which restarts a failed
 * update.
 */
export async function recovers(stage: Stage, title: string): Promise<void> {
  await stage.until(
    'the failure is cleared',
    async () => !(await listNodes(stage)).some(hasFailed),
  );
  await settles(stage, title);
}

/** Publishes a config in which one file has changed. Returns the check that it arrives. */
export async function changeFile(stage: Stage): Promise<(title: string) => Promise<void>> {
  const path = '/etc/greeting';
  const content = crypto.randomUUID();
  await stage.configure({ files: [inlineFile(path, content)] });
  return async (title) => {
    await stage.until(title, async () => (await stage.machine.drive.read(path)) === content);
    await settles(stage, title);
  };
}
