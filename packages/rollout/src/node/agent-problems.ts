import { marks, type Node } from '@gardener-inplace/api';
import { list, object, readAs, text } from '@gardener-inplace/node-state/internal';

/** Something that a node's agent reports as wrong, during an update or outside one. */
export interface AgentProblem {
  /** For example `DISK_FULL` or `UNIT_FAILED`. Newer agents may add codes. */
  readonly code: string;
  /** The unit, file, image or object concerned. */
  readonly place?: string | undefined;
  readonly detail: string;
  /** What to do about it. */
  readonly help: string;
  /** When it began, RFC 3339. */
  readonly since?: string | undefined;
}

const shape = list(
  object({ code: text, place: text, detail: text, help: text, since: text }, ['code', 'detail']),
);
const maxProblems = 10;
const maxLength = 1000;
const checkLog = 'check the log of the node agent';

/**
 * Reads the report of our agent. Without one, it reads the condition `SystemdUnitsReady`, which
 * Gardener's agent also writes.
 */
export function readAgentProblems({ metadata, status }: Node): readonly AgentProblem[] {
  const report = metadata?.annotations?.[marks.agentProblems];
  if (report !== undefined) return parseReport(report).slice(0, maxProblems).map(truncateProblem);
  const units = status?.conditions?.find(
    (condition) => condition.type === 'SystemdUnitsReady' && condition.status === 'False',
  );
  if (units === undefined) return [];
  const detail = units.message || 'systemd units are unhealthy';
  return [
    truncateProblem({
      code: 'UNIT_FAILED',
      detail,
      help: 'check the units with systemctl status',
      since: units.lastTransitionTime,
    }),
  ];
}

function parseReport(report: string): readonly AgentProblem[] {
  const unreadable = [
    {
      code: 'REPORT_UNREADABLE',
      detail: `the annotation ${marks.agentProblems} is malformed`,
      help: checkLog,
    },
  ];
  try {
    const { value = [], problems } = readAs<readonly AgentProblem[]>(JSON.parse(report), shape);
    return problems.length > 0 ? [...value, ...unreadable] : value;
  } catch {
    return unreadable;
  }
}

const truncateProblem = ({ code, place, detail, help, since }: AgentProblem): AgentProblem => ({
  code: code.slice(0, maxLength),
  place: place?.slice(0, maxLength),
  detail: detail.slice(0, maxLength),
  help: (help || checkLog).slice(0, maxLength),
  since: since?.slice(0, maxLength),
});
