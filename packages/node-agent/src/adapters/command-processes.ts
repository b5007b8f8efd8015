// Finds and stops the processes of a command. They are looked up in /proc, so that a restarted
// agent finds them too. A daemon that the command has started is not among them, because it has
// left both its parent and the command's session.
import { readdir, readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

/** The time between SIGTERM and SIGKILL. */
const graceMilliseconds = 10_000;
const pollMilliseconds = 50;

/** A process that waits for a dead disk survives SIGKILL, so the attempts are limited. */
const maximumKills = 10;

/** The position of `starttime` among the fields that follow the session in /proc/PID/stat. */
const startTimeField = 15;

interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
  /** The ID and start time, which tell this process from a later one with the same ID. */
  readonly identity: string;
  /** Whether `INPLACE_ATTEMPT` in its environment names the attempt that is looked for. */
  readonly hasAttempt: boolean;
}

const readProcFile = (pid: string, file: string): Promise<string> =>
  readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => '');

async function listLiveProcesses(attempt: string): Promise<readonly Process[]> {
  const pids = (await readdir('/proc').catch(() => [])).filter(
    (name) => /^\d+$/.test(name) && Number(name) !== process.pid,
  );
  const processes: Process[] = [];
  // The files are read one at a time, because a node may have more processes than the agent may
  // open files.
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
      identity: `${pid} ${more[startTimeField]}`,
      hasAttempt,
    });
  }
  return processes;
}

/**
 * Finds the processes in the command's session, and their descendants. Session IDs are reused, so
 * the session counts only while one of its processes has the attempt in its environment.
 *
 * @param session undefined if it was not recorded; then every process with the attempt counts
 * @param knownIdentities processes that were found earlier, and may have lost their parent since
 */
export async function findCommandProcesses(
  attempt: string,
  session: number | undefined,
  knownIdentities?: ReadonlySet<string>,
): Promise<readonly Process[]> {
  const processes = await listLiveProcesses(attempt);
  const isCommandSession = processes.some((each) => each.session === session && each.hasAttempt);
  const isMember = (candidate: Process): boolean =>
    session === undefined
      ? candidate.hasAttempt
      : isCommandSession && candidate.session === session;
  const members = new Set(
    processes.filter((each) => isMember(each) || knownIdentities?.has(each.identity)),
  );

  // The loop also visits the members that it adds, so it reaches all descendants.
  for (const { pid } of members) {
    for (const candidate of processes) if (candidate.parent === pid) members.add(candidate);
  }
  return [...members];
}

/**
 * Sends SIGTERM once, and SIGKILL to the processes that are left after the grace period. So a
 * process that a shell's trap starts for cleaning up can use the rest of that period.
 */
export async function stopProcesses(attempt: string, session: number | undefined): Promise<void> {
  const knownIdentities = new Set<string>();
  const end = performance.now() + graceMilliseconds;
  let isFirstRound = true;
  let kills = 0;

  while (kills < maximumKills) {
    const remaining = await findCommandProcesses(attempt, session, knownIdentities);
    if (remaining.length === 0) return;
    for (const { identity } of remaining) knownIdentities.add(identity);
    if (performance.now() >= end) kills += 1;
    if (isFirstRound || kills > 0) {
      for (const { pid } of remaining) sendSignal(pid, isFirstRound ? 'SIGTERM' : 'SIGKILL');
    }
    await sleep(pollMilliseconds);
    isFirstRound = false;
  }
}

function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has already exited.
  }
}
