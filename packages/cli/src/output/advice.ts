// Turns the help of blockers and warnings into advice with commands that can be pasted. The
// libraries say what to do without naming a tool, so this file chooses the commands.
import {
  type AgentProblem,
  type Blocker,
  type BlockerAction,
  type NodeReport,
  type PoolWarning,
  type RolloutForecast,
  type SetAside,
} from '@gardener-inplace/rollout';
import {
  advisesNothing,
  advisesWaiting,
  hasOwnHelp,
  nodesRecordAnnotation,
  seeExplain,
} from '@gardener-inplace/rollout/internal';
import type { PoolKind } from '../command-line/command.js';
import type { Commands } from './advised-commands.js';
import { nodeNameOf } from './node-report.js';
import { shorten } from './sanitize.js';

/** The facts about a pool that advice depends on. The functions are called only when needed. */
export interface Advice {
  readonly commands: Commands;
  readonly pool: { readonly name: string; readonly kind: PoolKind | undefined };
  /** Returns the pool as an unambiguous argument, such as `gpu` or `inplacepool/gpu`. */
  argument(): string;
  /** Lists the failed nodes, each with the action that its own blocker advises. */
  failures(): readonly (BlockerAction & { readonly node: string })[];
  /** Whether `retry` knows the node. */
  isMember(node: string): boolean;
  /** Whether `set-aside` may need `--pool` for the node or workload. */
  isAmbiguous(name: string): boolean;
  /** Whether other pools select the node too. */
  isShared(node: string): boolean;
  /**
   * Returns the command that cancels the node's drain. Returns undefined if the command would be
   * refused, or if a hold has already canceled the drain.
   */
  cancelDrain(node: string): string | undefined;
  /** Whether `roll` can select the pool's nodes. */
  isRollable(): boolean;
  /** Replaces "no action needed" where that may not be true. */
  readonly wait?: string | undefined;
  /** Whether the pool needs manual action. */
  readonly needsPerson?: boolean;
  /**
   * Whether the way back is printed further down, or the pool has none. In both cases the advice
   * does not refer to `explain` for it. Undefined if this output never includes the way back.
   */
  readonly wayBack?: 'below' | 'none';
  /** The namespace in which to look for the pods of a controller that is not active. */
  readonly controllerNamespace?: string | undefined;
}

/**
 * Formats a blocker's cause, followed by what to do about it.
 *
 * @param shownWith the nodes that the line is about
 * @example 'disk full; fix the cause, then run kubectl inplace retry gpu-1'
 */
export function formatBlocker(
  blocker: Blocker,
  advice: Advice,
  shownWith: readonly string[] = [],
): string {
  // "Nothing to do" is true of an updated node, but could be mistaken for the state of its pool.
  if (advice.needsPerson && advisesNothing(blocker)) return blocker.cause;
  return `${blocker.cause}; ${formatHelp(blocker, advice, shownWith)}`;
}

/**
 * Formats a blocker like its `detail`, which leaves out help that is the same for every blocker
 * with that code. A long cause is shortened.
 */
export function formatBlockerDetail(
  blocker: Blocker,
  advice: Advice,
  shownWith: readonly string[] = [],
): string {
  const sentence = hasOwnHelp(blocker) ? formatBlocker(blocker, advice, shownWith) : blocker.cause;
  return shortSentence(sentence, blocker);
}

/**
 * Shortens a blocker's sentence for text output. Only the cause is cut, so that an advised command
 * stays whole.
 */
export function shortSentence(
  sentence: string,
  blocker: Pick<Blocker, 'cause'> | undefined,
): string {
  if (blocker === undefined || !sentence.startsWith(blocker.cause)) return shorten(sentence);
  return shorten(blocker.cause) + sentence.slice(blocker.cause.length);
}

/**
 * Formats what to do about a blocker, a warning or an agent's problem.
 *
 * @param shownWith the nodes that the line is about
 * @example 'fix the cause, then run kubectl inplace retry gpu-1 gpu-2'
 */
export function formatHelp(
  { code, help, action }: Pick<Blocker, 'code' | 'help' | 'action'>,
  advice: Advice,
  shownWith: readonly string[] = [],
): string {
  if (action === undefined) {
    if (advisesWaiting({ help })) return advice.wait ?? help;
    return helpsByCode.get(code)?.(help, advice) ?? help;
  }

  const subjects = chooseSubjects(action, shownWith);
  if (action.type === 'retry') return describeRetry(action, subjects, advice) ?? help;
  return describeAction(action, subjects, advice) ?? help;
}

/** Chooses the nodes, or the workload, that the command for an action names. */
function chooseSubjects(action: BlockerAction, shownWith: readonly string[]): readonly string[] {
  const subject = action.workload ?? action.node;
  if (subject !== undefined) return shownWith.includes(subject) ? shownWith : [subject];

  // A retry without a subject is about the failed nodes, and not about the nodes that wait.
  return action.type === 'retry' ? [] : shownWith;
}

/**
 * Describes a retry of the given nodes, or of all failed nodes if none are given. A pool's blocker
 * asks for a retry even if those nodes are gone, so their own blockers decide what can help.
 */
function describeRetry(
  action: BlockerAction,
  nodes: readonly string[],
  advice: Advice,
): string | undefined {
  const failures = advice
    .failures()
    .filter(({ node }) => nodes.length === 0 || nodes.includes(node));
  const [failure] = failures;
  if (failure === undefined) return describeAction(action, nodes, advice);

  const retriable = failures
    .filter(({ type, node }) => type === 'retry' && advice.isMember(node))
    .map(({ node }) => node);
  if (retriable.length > 0) return describeAction(action, retriable, advice);

  if (failure.type !== 'retry') {
    return describeAction(failure, [failure.workload ?? failure.node], advice);
  }
  const command = setAsideCommand(failure.node, 'repair', advice);
  return `${failure.node} has left the pool, so restore its labels and retry it; to go on without it, run ${command}`;
}

/** Joins the action's introduction, such as "fix the cause, then", with its command. */
function describeAction(
  action: BlockerAction,
  subjects: readonly string[],
  advice: Advice,
): string | undefined {
  const request = requestsByAction[action.type](subjects, advice);
  const intro = action.intro?.replace(` (${seeExplain})`, () => referToWayBack(advice));
  if (!request || intro === undefined) return request;
  return `${intro} ${request}`;
}

function referToWayBack(advice: Advice): string {
  if (advice.wayBack === undefined) return ` (see ${advice.commands.explain(advice.argument())})`;
  return advice.wayBack === 'below' ? ' (see below)' : '';
}

/** Asks the user to run a command. Returns undefined to keep the library's help. */
type Request = (subjects: readonly string[], advice: Advice) => string | undefined;

/** The request for each type of action. An action about the whole pool has no subjects. */
export const requestsByAction: Readonly<Record<BlockerAction['type'], Request>> = {
  retry: ifNamed((nodes, { commands }) => `run ${commands.retry(nodes)}`),
  resume: (_, advice) => `run ${advice.commands.resume(advice.argument())}`,
  release: ifNamed((nodes, { commands }) => `run ${commands.release(nodes)}`),
  select(nodes, advice) {
    if (advice.isRollable()) return `run ${advice.commands.roll(advice.pool.name)}`;
    return requestSelection(nodes, advice);
  },
  deselect: ifNamed((nodes, { commands }) => `run ${commands.deselect(nodes)}`),
  'give-up': ifNamed(([node], advice) => `run ${setAsideCommand(node, 'gone', advice)}`),
  accept: ifNamed(([name], advice) => `run ${setAsideCommand(name, 'accepted', advice)}`),
  'undo-set-aside': ifNamed(
    ([name], advice) => `run ${advice.commands.undoSetAside(name, poolIfAmbiguous(name, advice))}`,
  ),
  inspect: ifNamed((nodes, { commands }) => `see ${commands.describe(nodes)}`),
  'check-drain': ([node], advice) => `run ${advice.commands.drainCheck(node ?? advice.argument())}`,
};

const requestSelection = ifNamed(([node], advice) => {
  const pool = advice.isShared(node) ? advice.pool.name : undefined;
  return `run ${advice.commands.select(node, pool)}`;
});

/**
 * Builds a request whose command needs a node or workload to name. The request returns undefined if
 * there is none, and an empty string if the name is empty.
 */
function ifNamed(
  describe: (subjects: readonly [string, ...string[]], advice: Advice) => string,
): Request {
  return ([first, ...others], advice) => (first ? describe([first, ...others], advice) : first);
}

const setAsideCommand = (name: string, reason: SetAside['as'], advice: Advice): string =>
  advice.commands.setAside(name, reason, poolIfAmbiguous(name, advice));

const poolIfAmbiguous = (name: string, advice: Advice): string | undefined =>
  advice.isAmbiguous(name) ? advice.pool.name : undefined;

/**
 * Rewords help for this plugin, by its code. The table applies to blockers without an action, to
 * warnings, and to an agent's problems.
 */
const helpsByCode = new Map<string, (help: string, advice: Advice) => string>([
  ['UNREADABLE', (help) => `${help} in -o yaml`],
  [
    'RECORD_UNREADABLE',
    (help, { pool }) =>
      pool.kind === 'lease'
        ? `it is the annotation ${nodesRecordAnnotation} of the pool's Lease; ${help}`
        : help,
  ],
  ['POLICY_UNKNOWN', (help) => `${help} with --policy`],
  ['CHECK_MISSING', () => 'pass the file that defines it to roll with --policy'],
  [
    'NOBODY_LEADS',
    (help, { commands, controllerNamespace }) =>
      controllerNamespace ? `${help}, starting with ${commands.pods(controllerNamespace)}` : help,
  ],
  [
    'ACCESS_MISSING',
    (_, { commands, pool }) =>
      pool.kind === 'inplacepool'
        ? "grant this RBAC permission, or install the agent's roles again"
        : `grant this RBAC permission; to print the roles, run ${commands.agentRoles(pool.name)}`,
  ],
]);

/** Returns a key that is equal for nodes whose blockers one sentence can describe. */
export function sentenceKey(node: NodeReport): string {
  const { cause, help, action } = node.blocker;
  const otherNode = action?.node === nodeNameOf(node) ? undefined : action?.node;
  return JSON.stringify([cause, help, action?.type, otherNode]);
}

interface NodesAndWarnings {
  readonly nodes: readonly NodeReport[];
  readonly warnings: readonly PoolWarning[];
}

/** Adds commands to the sentences of a pool's report. */
export function addAdviceToReport<Report extends NodesAndWarnings>(
  report: Report,
  advice: Advice,
): Report {
  return {
    ...report,
    warnings: report.warnings.map((warning) => advisedProblem(warning, advice)),
    nodes: report.nodes.map((node) => advisedNode(node, advice)),
  };
}

function advisedNode(node: NodeReport, advice: Advice): NodeReport {
  const detail = formatBlocker(node.blocker, advice, [nodeNameOf(node)]);
  if (node.agentProblems === undefined) return { ...node, detail };

  const agentProblems = node.agentProblems.map((problem) => advisedProblem(problem, advice));
  return { ...node, detail, agentProblems };
}

function advisedProblem<T extends PoolWarning | AgentProblem>(problem: T, advice: Advice): T {
  return { ...problem, help: formatHelp(problem, advice) };
}

/** Adds commands to the reasons of a forecast. Nodes with the same reason get the same sentence. */
export function addAdviceToForecast(rollout: RolloutForecast, advice: Advice): RolloutForecast {
  const unselected = rollout.nodes
    .filter(({ blocker }) => blocker?.action?.type === 'select')
    .map(({ name }) => name);

  const nodes = rollout.nodes.map((node) => {
    if (node.blocker === undefined) return node;
    const shownWith = node.blocker.action?.type === 'select' ? unselected : [];
    return { ...node, reason: formatBlocker(node.blocker, advice, shownWith) };
  });
  return { ...rollout, nodes };
}
