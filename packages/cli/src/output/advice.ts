import { marks } from '@gardener-inplace/api';
import {
  type AgentProblem,
  type Blocker,
  type BlockerAction,
  blockerCodes,
  type NodeReport,
  type PoolWarning,
  type RolloutForecast,
} from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';

// The libraries say what to do without naming a tool. This file names the commands.

/** The help of every blocker that usually ends by itself. */
const nothingToDo = blockerCodes.START.help;

/** By action, with the node's name. `record` gets the library's help for an unreadable record. */
export const advice: Readonly<Record<BlockerAction['type'] | 'wait' | 'record' | 'accept-workload', (node: string) => string>> = {
  wait: () => nothingToDo,
  record: (help) => help,
  retry: (node) => `run kubectl inplace retry ${node}`,
  resume: () => 'run kubectl inplace resume POOL',
  release: (node) => `run kubectl inplace release ${node}`,
  select: () => 'use kubectl inplace roll or select',
  deselect: (node) => `run kubectl label node ${node} ${marks.selected}-`,
  'give-up': (node) => `run kubectl inplace set-aside ${node} --because gone`,
  accept: (node) => `run kubectl inplace set-aside ${node} --because accepted`,
  'accept-workload': (workload) => `run kubectl inplace set-aside ${workload} --because accepted`,
  'undo-set-aside': (node) => `run kubectl inplace set-aside ${node} --undo`,
  inspect: (node) => `see kubectl describe node ${node}`,
  'check-drain': () => 'run kubectl inplace drain-check',
};

/** Help that depends on this program, for blockers without an action, warnings and an agent's problems. */
const helps = new Map<string, (help: string, commands: Advice) => string>([
  ['UNREADABLE', (help) => `${help} in -o yaml`],
  ['RECORD_UNREADABLE', (help, commands) => commands.record(help)],
  [
    'SET_ASIDE',
    (help, commands) =>
      help.replace(/undo the decision(?: about (\S+))?/, (_, name?: string) => commands['undo-set-aside'](name ?? 'NODE')),
  ],
  ['POLICY_UNKNOWN', (help) => `${help} with --policy`],
  ['CHECK_MISSING', () => 'run kubectl inplace roll with --policy and the file that defines it'],
  ['ACCESS_MISSING', () => 'grant this right; "kubectl inplace manifests agent" prints the roles'],
]);

/** The commands that fit a pool. */
export type Advice = typeof advice;

export const adviceWith = (commands: Partial<Advice>): Advice => ({ ...advice, ...commands });

function helpOf({ code, help, action }: Pick<Blocker, 'code' | 'help' | 'action'>, commands: Advice): string {
  if (action === undefined && help === nothingToDo) return commands.wait('');
  if (action === undefined) return helps.get(code)?.(help, commands) ?? help;
  const { type, node = 'NODE', workload } = action;
  const command = workload === undefined ? commands[type](node) : commands['accept-workload'](workload);
  return action.intro === undefined ? command : `${action.intro} ${command}`;
}

/** The cause, and what to do about it. */
export const sentenceOf = (blocker: Blocker, commands = advice): string => `${blocker.cause}; ${helpOf(blocker, commands)}`;

/** The same for several nodes with one cause, so the command names none of them. */
export const sharedSentenceOf = ({ action, ...blocker }: Blocker, commands = advice): string =>
  sentenceOf({ ...blocker, ...(action && { action: { ...action, node: 'NODE' } }) }, commands);

/** The blocker's `detail` for text output, which leaves out help that is the same for every blocker with its code. */
export const detailOf = (blocker: Blocker): string => shorten(blocker.detail === blocker.cause ? blocker.cause : sentenceOf(blocker));

const withHelp = <Found extends PoolWarning | AgentProblem>(found: Found, commands: Advice): Found => ({
  ...found,
  help: helpOf(found, commands),
});

/** The report of a pool, with commands in its sentences. */
export const advisedReport = <Report extends { readonly nodes: readonly NodeReport[]; readonly warnings: readonly PoolWarning[] }>(
  report: Report,
  commands = advice,
): Report => ({
  ...report,
  warnings: report.warnings.map((each) => withHelp(each, commands)),
  nodes: report.nodes.map((node) => ({
    ...node,
    detail: sentenceOf(node.blocker, commands),
    ...(node.agentProblems && { agentProblems: node.agentProblems.map((each) => withHelp(each, commands)) }),
  })),
});

/** The forecast, with commands in its reasons. */
export const advisedForecast = (rollout: RolloutForecast, commands = advice): RolloutForecast => ({
  ...rollout,
  nodes: rollout.nodes.map((node) => (node.blocker === undefined ? node : { ...node, reason: sentenceOf(node.blocker, commands) })),
});
