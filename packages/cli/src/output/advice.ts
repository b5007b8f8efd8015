// The libraries say what to do without naming a tool. This file chooses the commands.
import {
  type AgentProblem,
  type Blocker,
  type BlockerAction,
  blockerCodes,
  type NodeReport,
  type PoolWarning,
  type RolloutForecast,
} from '@gardener-inplace/rollout';
import type { PoolKind } from '../command-line/command.js';
import type { Commands } from './advised-commands.js';
import { shorten } from './sanitize.js';

/** What advice has to know of a pool. The functions are called only if a sentence needs them. */
export interface Advice {
  readonly commands: Commands;
  readonly pool: { readonly name: string; readonly kind: PoolKind | undefined };
  /** The pool as an argument that means no other pool. */
  argument(): string;
  /** The failed nodes, each with what its own line advises. */
  failures(): readonly (BlockerAction & { readonly node: string })[];
  /** Whether `retry` knows the node. */
  isMember(node: string): boolean;
  /** Whether `set-aside` may need `--pool` for the node or workload. */
  isAmbiguous(name: string): boolean;
  /** Whether other pools select the node too. */
  isShared(node: string): boolean;
  /**
   * The command that cancels the node's drain. Undefined if it would be refused, or if a hold has
   * already canceled the drain.
   */
  cancelDrain(node: string): string | undefined;
  /** Whether `roll` can select the pool's nodes. */
  isRollable(): boolean;
  /** Replaces "no action needed" where that may not be true. */
  readonly wait?: string | undefined;
  /** Whether the pool needs manual action. */
  readonly needsPerson?: boolean;
  /**
   * Set in an answer that ends with the way back if there is one, and so need not advise `explain`
   * for it.
   */
  readonly wayBack?: 'below' | 'none';
  /** Where the pods of a controller that is not active belong. */
  readonly controllerNamespace?: string | undefined;
}

const poolFor = (name: string, advice: Advice): string | undefined =>
  advice.isAmbiguous(name) ? advice.pool.name : undefined;
const setAside = (name: string, as: 'gone' | 'repair' | 'accepted', advice: Advice): string =>
  advice.commands.setAside(name, as, poolFor(name, advice));

/**
 * By action. One that is about the whole pool gets no nodes. Undefined leaves the library's help as
 * it is.
 */
export const requests: Readonly<
  Record<BlockerAction['type'], (nodes: readonly string[], advice: Advice) => string | undefined>
> = {
  retry: (nodes, { commands }) => nodes[0] && `run ${commands.retry(nodes)}`,
  resume: (_, advice) => `run ${advice.commands.resume(advice.argument())}`,
  release: (nodes, { commands }) => nodes[0] && `run ${commands.release(nodes)}`,
  select([node], advice) {
    if (advice.isRollable()) return `run ${advice.commands.roll(advice.pool.name)}`;
    return (
      node &&
      `run ${advice.commands.select(node, advice.isShared(node) ? advice.pool.name : undefined)}`
    );
  },
  deselect: (nodes, { commands }) => nodes[0] && `run ${commands.deselect(nodes)}`,
  'give-up': ([node], advice) => node && `run ${setAside(node, 'gone', advice)}`,
  accept: ([name], advice) => name && `run ${setAside(name, 'accepted', advice)}`,
  'undo-set-aside': ([name], advice) =>
    name && `run ${advice.commands.undoSetAside(name, poolFor(name, advice))}`,
  inspect: (nodes, { commands }) => nodes[0] && `see ${commands.describe(nodes)}`,
  'check-drain': ([node], advice) => `run ${advice.commands.drainCheck(node ?? advice.argument())}`,
};

function wayBackHint(advice: Advice): string {
  if (advice.wayBack === undefined) return ` (see ${advice.commands.explain(advice.argument())})`;
  return advice.wayBack === 'below' ? ' (see below)' : '';
}

function describeAction(
  action: BlockerAction,
  nodes: readonly string[],
  advice: Advice,
): string | undefined {
  const request = requests[action.type](nodes, advice);
  const intro = action.intro?.replace(" (see the kubectl plugin's explain)", () =>
    wayBackHint(advice),
  );
  return request && (intro === undefined ? request : `${intro} ${request}`);
}

/**
 * A blocker of the pool asks for a retry whatever has become of the failed nodes. Their own lines
 * know whether one can help.
 */
function retryRequest(
  action: BlockerAction,
  named: readonly string[],
  advice: Advice,
): string | undefined {
  const failures = advice
    .failures()
    .filter(({ node }) => named.length === 0 || named.includes(node));
  const retried = failures
    .filter(({ type, node }) => type === 'retry' && advice.isMember(node))
    .map(({ node }) => node);
  const [first] = failures;
  if (first === undefined || retried.length > 0) {
    return describeAction(action, first === undefined ? named : retried, advice);
  }
  if (first.type !== 'retry') return describeAction(first, [first.workload ?? first.node], advice);
  const command = setAside(first.node, 'repair', advice);
  return `${first.node} has left the pool, so restore its labels and retry it; to go on without it, run ${command}`;
}

const undoHelp = (help: string, advice: Advice): string =>
  help.replace(
    /undo the decision about (\S+)/,
    (_, name: string) => requests['undo-set-aside']([name], advice) ?? '',
  );

/**
 * Help that depends on this program, for blockers without an action, warnings and an agent's
 * problems.
 */
const helpsByCode = new Map<string, (help: string, advice: Advice) => string>([
  ['UNREADABLE', (help) => `${help} in -o yaml`],
  [
    'RECORD_UNREADABLE',
    (help, { pool }) =>
      pool.kind === 'lease'
        ? `it is the annotation inplace.gardener.cloud/nodes-record of the pool's Lease; ${help}`
        : help,
  ],
  ['SET_ASIDE', undoHelp],
  ['POLICY_UNKNOWN', (help) => `${help} with --policy`],
  ['CHECK_MISSING', () => 'pass the file that defines it to roll with --policy'],
  [
    'NOBODY_LEADS',
    (help, { commands, controllerNamespace: where }) =>
      where ? `${help}, starting with ${commands.pods(where)}` : help,
  ],
  [
    'ACCESS_MISSING',
    (_, { commands, pool }) =>
      pool.kind === 'inplacepool'
        ? "grant this RBAC permission, or install the agent's roles again"
        : `grant this RBAC permission; to print the roles, run ${commands.agentRoles(pool.name)}`,
  ],
]);

/**
 * What to do.
 *
 * @param shownWith the nodes whose line this is
 */
export function formatHelp(
  { code, help, action }: Pick<Blocker, 'code' | 'help' | 'action'>,
  advice: Advice,
  shownWith: readonly string[] = [],
): string {
  if (action === undefined && help === blockerCodes.START.help) return advice.wait ?? help;
  if (action === undefined) return helpsByCode.get(code)?.(help, advice) ?? help;
  const subject = action.workload ?? action.node;
  const subjects = subject === undefined ? [] : [subject];
  const isSubjectShown = subject !== undefined && shownWith.includes(subject);
  const named = isSubjectShown ? shownWith : subjects;
  if (action.type === 'retry') return retryRequest(action, named, advice) ?? help;
  return describeAction(action, subject === undefined ? shownWith : named, advice) ?? help;
}

/** The cause, and what to do about it. */
export function formatBlocker(
  blocker: Blocker,
  advice: Advice,
  shownWith: readonly string[] = [],
): string {
  // It is true of the node, but must not pass for the state of the pool.
  if (advice.needsPerson && blocker.help === blockerCodes.DONE.help) return blocker.cause;
  return `${blocker.cause}; ${formatHelp(blocker, advice, shownWith)}`;
}

/**
 * A blocker's sentence for text output. Only its cause is shortened, so that an advised command
 * stays whole.
 */
export const shortSentence = (
  sentence: string,
  blocker: Pick<Blocker, 'cause'> | undefined,
): string =>
  blocker !== undefined && sentence.startsWith(blocker.cause)
    ? shorten(blocker.cause) + sentence.slice(blocker.cause.length)
    : shorten(sentence);

/** The same for nodes that one sentence can be about. */
export function sentenceKey({
  node,
  missingNode = node,
  blocker: { cause, help, action },
}: NodeReport): string {
  const subject = action?.node === missingNode ? undefined : action?.node;
  return JSON.stringify([cause, help, action?.type, subject]);
}

/**
 * The blocker's `detail` for text output, which leaves out help that is the same for every blocker
 * with its code.
 */
export const formatBlockerDetail = (
  blocker: Blocker,
  advice: Advice,
  shownWith: readonly string[] = [],
): string =>
  shortSentence(
    blocker.detail === blocker.cause ? blocker.cause : formatBlocker(blocker, advice, shownWith),
    blocker,
  );

const withHelp = <Found extends PoolWarning | AgentProblem>(
  problem: Found,
  advice: Advice,
): Found => ({
  ...problem,
  help: formatHelp(problem, advice),
});

/** The report of a pool, with commands in its sentences. */
export const advisedReport = <
  Report extends {
    readonly nodes: readonly NodeReport[];
    readonly warnings: readonly PoolWarning[];
  },
>(
  report: Report,
  advice: Advice,
): Report => ({
  ...report,
  warnings: report.warnings.map((each) => withHelp(each, advice)),
  nodes: report.nodes.map((node) => ({
    ...node,
    detail: formatBlocker(node.blocker, advice, [node.missingNode ?? node.node]),
    ...(node.agentProblems && {
      agentProblems: node.agentProblems.map((each) => withHelp(each, advice)),
    }),
  })),
});

/**
 * The forecast, with commands in its reasons. Nodes with the same reason keep the same sentence.
 */
export function advisedForecast(rollout: RolloutForecast, advice: Advice): RolloutForecast {
  const unselected = rollout.nodes
    .filter(({ blocker }) => blocker?.action?.type === 'select')
    .map(({ name }) => name);
  const describeReason = (blocker: Blocker): string =>
    formatBlocker(blocker, advice, blocker.action?.type === 'select' ? unselected : []);
  return {
    ...rollout,
    nodes: rollout.nodes.map((node) =>
      node.blocker ? { ...node, reason: describeReason(node.blocker) } : node,
    ),
  };
}
