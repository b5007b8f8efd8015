import { marks } from '@gardener-inplace/api';
import type { AgentProblem, Blocker, BlockerAction, NodeReport, PoolWarning, RolloutForecast } from '@gardener-inplace/state-machine';
import { shorten } from './sanitize.js';

// The libraries say what to do without naming a tool. This file names the commands.

const commands: Readonly<Record<BlockerAction['type'], (node: string) => string>> = {
  retry: (node) => `run kubectl inplace retry ${node}`,
  resume: () => 'run kubectl inplace resume POOL',
  release: (node) => `run kubectl inplace release ${node}`,
  select: () => 'use kubectl inplace roll or select',
  deselect: (node) => `run kubectl label node ${node} ${marks.selected}-`,
  'give-up': (node) => `run kubectl inplace set-aside ${node} --because gone`,
  accept: (node) => `run kubectl inplace set-aside ${node} --because accepted`,
  'undo-set-aside': (node) => `run kubectl inplace set-aside ${node} --undo`,
  inspect: (node) => `see kubectl describe node ${node}`,
  'check-drain': () => 'run kubectl inplace drain-check',
};

/** Help that depends on this program, for blockers without an action, warnings and an agent's problems. */
const helps = new Map<string, (help: string) => string>([
  ['UNREADABLE', (help) => `${help} in -o yaml`],
  ['RECORD_UNREADABLE', () => "upgrade kubectl inplace, or stop all conductors and remove the annotation from the pool's Lease"],
  ['SET_ASIDE', () => `to stop showing a node, ${commands['undo-set-aside']('NODE')}`],
  ['POLICY_UNKNOWN', (help) => `${help} with --policy`],
  ['CHECK_MISSING', () => 'run kubectl inplace roll with --policy and the file that defines it'],
  ['ACCESS_MISSING', () => 'grant this right; "kubectl inplace manifests agent" prints the roles'],
]);

/** An InPlacePool has no conductor and no Lease, and holds its own policy. */
const plainCommands: typeof commands = { ...commands, select: (node) => `run kubectl inplace select ${node}` };
const plainHelps: typeof helps = new Map([
  ...[...helps].filter(([code]) => code === 'SET_ASIDE'),
  [
    'RECORD_UNREADABLE',
    () => 'upgrade the controller and kubectl inplace, or check all nodes and etcd members, then remove status.record from the pool',
  ],
]);

function helpOf({ code, help, action }: Pick<Blocker, 'code' | 'help' | 'action'>, isPlain: boolean): string {
  if (action === undefined) return (isPlain ? plainHelps : helps).get(code)?.(help) ?? help;
  const command = (isPlain ? plainCommands : commands)[action.type](action.node ?? 'NODE');
  return action.intro === undefined ? command : `${action.intro} ${command}`;
}

/** The cause, and what to do about it. */
const sentenceOf = (blocker: Blocker, isPlain = false): string => `${blocker.cause}; ${helpOf(blocker, isPlain)}`;

/** The same for several nodes with one cause, so the command names none of them. */
export const sharedSentenceOf = ({ action, ...blocker }: Blocker, isPlain = false): string =>
  sentenceOf({ ...blocker, ...(action && { action: { ...action, node: 'NODE' } }) }, isPlain);

/** The blocker's `detail` for text output, which leaves out help that is the same for every blocker with its code. */
export const detailOf = (blocker: Blocker): string => shorten(blocker.detail === blocker.cause ? blocker.cause : sentenceOf(blocker));

const withHelp = <Found extends PoolWarning | AgentProblem>(found: Found, isPlain: boolean): Found => ({
  ...found,
  help: helpOf(found, isPlain),
});

/** The report of a pool, with commands in its sentences. */
export const advisedReport = <Report extends { readonly nodes: readonly NodeReport[]; readonly warnings: readonly PoolWarning[] }>(
  report: Report,
  isPlain = false,
): Report => ({
  ...report,
  warnings: report.warnings.map((each) => withHelp(each, isPlain)),
  nodes: report.nodes.map((node) => ({
    ...node,
    detail: sentenceOf(node.blocker, isPlain),
    ...(node.agentProblems && { agentProblems: node.agentProblems.map((each) => withHelp(each, isPlain)) }),
  })),
});

/** The forecast, with commands in its reasons. */
export const advisedForecast = (rollout: RolloutForecast, isPlain = false): RolloutForecast => ({
  ...rollout,
  nodes: rollout.nodes.map((node) => (node.blocker === undefined ? node : { ...node, reason: sentenceOf(node.blocker, isPlain) })),
});
