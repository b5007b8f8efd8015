import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { until } from '@gardener-inplace-tests/cluster/until';
import {
  ownChannel,
  type ProbeSettings,
  type Reply,
  type Report,
  settingsVariable,
  supervisorChannel,
} from '../protocol.js';

interface Channel {
  /** The next report; undefined once the process has ended. */
  readonly next: () => Promise<Report | undefined>;
  readonly reply: (reply: Reply) => void;
}

export interface AgentProcess extends Channel {
  readonly supervisorChannel: Channel;
  readonly signal: (signal: NodeJS.Signals) => void;
  /** The exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>;
}

export interface Supervisor extends Channel {
  readonly pid: number;
  readonly parent: AgentProcess;
  /** Its last report has not been answered. */
  isBlocked?: boolean;
}

/** The only limit in real time. It ends a case whose process hangs. */
const silenceSeconds = 90;

export function startAgent(
  bundle: string,
  configFile: string,
  settings: ProbeSettings,
  log: (text: string) => void,
): AgentProcess {
  const child = spawn(process.execPath, [settings.probeFile, bundle, '--config', configFile], {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'pipe'],
    env: {
      PATH: '/usr/bin:/bin',
      TMPDIR: `${settings.root}/tmp`,
      [settingsVariable]: JSON.stringify(settings),
    },
  });
  child.stderr?.setEncoding('utf8').on('data', log);
  return {
    ...channelOf(child.stdio[ownChannel] as Duplex),
    supervisorChannel: channelOf(child.stdio[supervisorChannel] as Duplex),
    signal: (signal) => {
      child.kill(signal);
    },
    ended: new Promise((resolve) =>
      child.once('exit', (code, signal) => resolve(code ?? String(signal))),
    ),
  };
}

function channelOf(socket: Duplex): Channel {
  // A killed process resets its connection.
  socket.on('error', () => undefined);
  const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
  return {
    reply: (reply) => {
      socket.write(`${JSON.stringify(reply)}\n`);
    },
    next: () =>
      new Promise((resolve, reject) => {
        const timer = setTimeout(
          () => reject(new Error(`a process reported nothing for ${silenceSeconds} s`)),
          silenceSeconds * 1000,
        );
        void lines
          .next()
          .then((line) =>
            resolve(line.done === true ? undefined : (JSON.parse(line.value) as Report)),
          )
          .catch(reject)
          .finally(() => clearTimeout(timer));
      }),
  };
}

/** Kills the supervisor together with the command, which is in its process group. */
export async function killSupervisor({ pid }: Supervisor): Promise<void> {
  if (isAlive(pid)) process.kill(-pid, 'SIGKILL');
  await untilGone(pid);
}

export const untilGone = (pid: number): Promise<void> =>
  until(`the end of process ${pid}`, () => !isAlive(pid), { pauseMilliseconds: 2 });

function isAlive(pid: number): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}
