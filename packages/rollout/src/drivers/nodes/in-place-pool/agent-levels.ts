// Decides whether a node's agent is new enough for what an InPlacePool asks of it. An agent states
// its level in its host report, and each feature of a pool needs a certain level. An agent that is
// rolled back while the pool uses a feature that it lacks can leave a stale report for six hours.
import type { InPlacePoolSpec, Node } from '@gardener-inplace/api';
import { replaceVariables, scriptIndex } from '@gardener-inplace/api/internal';
import { hostReportOf } from '@gardener-inplace/node-state/agent';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { listed, nameOf, own } from '../../../objects/helpers.js';
import { type KeyRow, policyKeys } from '../../../policy/keys.js';
import type { PoolPolicy } from '../../../policy/policy.js';
import type { Check } from '../../../policy/values.js';

/** The level from which agents know a feature. The levels of policy keys are in `policyKeys`. */
export const agentLevels = {
  first: 1,
  allCheckFields: 2,
  severalPools: 3,
  variablesInArguments: 4,
  requests: 5,
} as const;

/** A feature as messages name it, and the level of agent that it needs. */
type AgentNeed = readonly [feature: string, level: number];

/** Returns why the node must not start with its agent. Without a report, the level is unknown. */
export function oldAgentBlocker(
  node: Node,
  needs: readonly AgentNeed[],
): Blocker<'AGENT_TOO_OLD'> | undefined {
  if (needs.length === 0) return undefined;

  const report = hostReportOf(node);
  if (report === undefined) return undefined;

  const agentLevel = report.agentLevel ?? agentLevels.first;
  const missing = needs.filter(([, level]) => level > agentLevel).map(([feature]) => feature);
  if (missing.length === 0) return undefined;
  return blocked('AGENT_TOO_OLD', `the agent on ${nameOf(node)} does not know ${listed(missing)}`);
}

/** Lists the features of a pool that agents of the first level do not know. */
export function listAgentNeeds(
  { upToDate, prepare = [], apply = [] }: Pick<InPlacePoolSpec, 'upToDate' | 'prepare' | 'apply'>,
  policy: PoolPolicy = {},
): readonly AgentNeed[] {
  const needs = Object.keys(policy).map((key): AgentNeed => {
    const level = own<KeyRow>(policyKeys, key)?.agentLevel ?? agentLevels.first;
    return [`${key} in spec.policy`, level];
  });

  if (wouldOldAgentLoseTimeout(policy)) {
    needs.push(['all fields and variables of the checks and hooks', agentLevels.allCheckFields]);
  }
  if ([upToDate, prepare, apply].some(hasVariablesInArguments)) {
    needs.push(['variables in arguments', agentLevels.variablesInArguments]);
  }
  return needs.filter(([, level]) => level > agentLevels.first);
}

/**
 * Whether a check or hook would cost an agent of the first level its `updateTimeout`. Such an agent
 * treats the whole policy as invalid if it finds a field or variable that it does not know.
 */
function wouldOldAgentLoseTimeout({ updateTimeout, checks, hooks }: PoolPolicy): boolean {
  if (updateTimeout === undefined) return false;
  return [...(checks ?? []), ...(hooks ?? [])].some(hasNewerFieldOrVariable);
}

/** Matches the start of any variable other than `$(NODE)` and `$(POOL)`. */
const newerVariablePattern = /\$\((?!NODE\)|POOL\))/;

function hasNewerFieldOrVariable({ headers, body, notification, url, query }: Check): boolean {
  const hasNewerField = (headers ?? body ?? notification) !== undefined;
  return hasNewerField || newerVariablePattern.test(`${url} ${query}`);
}

/** Whether a word of the command has a variable. The script of a shell does not count. */
function hasVariablesInArguments(command: readonly string[]): boolean {
  const script = scriptIndex(command);
  const hasVariable = (word: string): boolean => replaceVariables(word, () => '') !== word;
  return command.some((word, index) => index !== script && hasVariable(word));
}
