// The processes of a command, which a restarted agent has to find too. A daemon has left both its
// parent and the command's session.
import { readdir, readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

/** Between SIGTERM and SIGKILL. */
const graceMilliseconds = 10_000;
const pollMilliseconds = 50;

interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
  /** Tells it from a later process with the same id. */
  readonly identity: string;
  readonly hasAttempt: boolean;
}

const readProcFile = (pid: string, file: string): Promise<string> =>
  readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => '');

async function liveProcesses(attempt: string): Promise<readonly Process[]> {
  const pids = (await readdir('/proc').catch(() => [])).filter(
    (name) => /^\d+$/.test(name) && Number(name) !== process.pid,
  );
  const processes: Process[] = [];
  // One at a time: a node has more processes than the agent may open files.
  for (const pid of pids) {
    const stat = await readProcFile(pid, 'stat');
    const [state, parent, , session, ...more] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    if (session === undefined || state === 'Z') continue;
    const hasAttempt = (await readProcFile(pid, 'environ'))
      .split('\0')
      .includes(`INPLACE_ATTEMPT=${attempt}`);
    processes.push({
      pid: Number(pid),
      parent: Number(parent),
      session: Number(session),
      identity: `${pid} ${more[15]}`,
      hasAttempt,
    });
  }
  return processes;
}

/**
 * The command's session and its descendants. Ids are reused, so the session counts only while one
 * of its processes has the attempt.
 *
 * @param session undefined if it was not recorded; then every process with the attempt in its
 *   environment counts
 * @param known the identities of earlier members, which may have lost their parent since
 */
export async function findCommandProcesses(
  attempt: string,
  session: number | undefined,
  known?: ReadonlySet<string>,
): Promise<readonly Process[]> {
  const all = await liveProcesses(attempt);
  const isOurs = all.some((each) => each.session === session && each.hasAttempt);
  const isMember = (candidate: Process): boolean =>
    session === undefined ? candidate.hasAttempt : isOurs && candidate.session === session;
  const members = new Set(all.filter((each) => isMember(each) || known?.has(each.identity)));
  for (const { pid } of members) {
    for (const candidate of all) if (candidate.parent === pid) members.add(candidate);
  }
  return [...members];
}

/**
 * Sends SIGTERM once, and SIGKILL to what is left after the grace period. What a trap starts to
 * tidy up gets that time too.
 */
export async function stopProcesses(attempt: string, session: number | undefined): Promise<void> {
  const known = new Set<string>();
  const end = performance.now() + graceMilliseconds;
  let isFirst = true;
  let kills = 0;
  // A process that waits for a dead disk outlasts SIGKILL.
  while (kills < 10) {
    const remaining = await findCommandProcesses(attempt, session, known);
    if (remaining.length === 0) return;
    for (const { identity } of remaining) known.add(identity);
    if (performance.now() >= end) kills += 1;
    if (isFirst || kills > 0) {
      for (const { pid } of remaining) send(pid, isFirst ? 'SIGTERM' : 'SIGKILL');
    }
    await sleep(pollMilliseconds);
    isFirst = false;
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // Already gone, which is what was wanted.
  }
}
