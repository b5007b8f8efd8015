// Reads the problems that a node's agent reports on the Node.
import { marks, type Node } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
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

const reportShape = list(
  object({ code: text, place: text, detail: text, help: text, since: text }, ['code', 'detail']),
);
const maxProblems = 10;
const maxTextLength = 1000;
const defaultHelp = 'check the log of the node agent';

const unreadableReport: AgentProblem = {
  code: 'REPORT_UNREADABLE',
  detail: `the annotation ${marks.agentProblems} is malformed`,
  help: defaultHelp,
};

/**
 * Reads the report of our agent. Without one, it reads the condition `SystemdUnitsReady`, which
 * Gardener's agent also writes.
 */
export function readAgentProblems(node: Node): readonly AgentProblem[] {
  const report = node.metadata?.annotations?.[marks.agentProblems];
  const problems = report === undefined ? readFailedUnits(node) : parseReport(report);
  return problems.slice(0, maxProblems).map(truncateProblem);
}

function readFailedUnits({ status }: Node): readonly AgentProblem[] {
  const failure = status?.conditions?.find(
    (condition) => condition.type === 'SystemdUnitsReady' && condition.status === 'False',
  );
  if (failure === undefined) return [];

  return [
    {
      code: 'UNIT_FAILED',
      detail: failure.message || 'systemd units are unhealthy',
      help: 'check the units with systemctl status',
      since: failure.lastTransitionTime,
    },
  ];
}

/** Returns the readable entries of a report, and adds a problem if any part is malformed. */
function parseReport(report: string): readonly AgentProblem[] {
  try {
    const parsed = readAs<readonly AgentProblem[]>(JSON.parse(report), reportShape);
    const { value: entries = [], problems: malformedParts } = parsed;
    return malformedParts.length > 0 ? [...entries, unreadableReport] : entries;
  } catch {
    return [unreadableReport];
  }
}

function truncateProblem({ code, place, detail, help, since }: AgentProblem): AgentProblem {
  return {
    code: code.slice(0, maxTextLength),
    place: place?.slice(0, maxTextLength),
    detail: redact(detail).slice(0, maxTextLength),
    help: (help || defaultHelp).slice(0, maxTextLength),
    since: since?.slice(0, maxTextLength),
  };
}
