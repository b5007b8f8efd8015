// Loaded into the agent's process and into its supervisor, before their own code. It wraps Node's
// modules; the agent has no hooks for it.
import childProcess, { type SpawnOptions } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Script } from 'node:vm';
import { ownChannel, supervisorChannel } from '../protocol.js';
import { announce, ask, settings } from './channel.js';
import { observeAgentFiles, observeSupervisorFiles } from './files.js';
import { observeRequests } from './network.js';
import { checkSoon, child, holdTime, useVirtualTime } from './time.js';

const { spawn } = childProcess;
const processes = [...settings.orphans];

if (process.argv[1] === settings.probeFile) {
  useVirtualTime();
  observeAgentFiles(() => processes);
  observeRequests();
  Object.assign(childProcess, { execFile: runStandIn, spawn: spawnProgram });
  runBundle(process.argv.splice(2, 1).join());
} else {
  // Blocks until the harness lets the supervisor run.
  ask({ when: 'after', verb: 'start', args: ['supervisor'], changesNothing: true });
  observeSupervisorFiles();
  // Through its interpreter, because the folder may be mounted noexec.
  Object.assign(childProcess, {
    spawn: (command: string, args: string[]) =>
      spawn('/bin/sh', [command, ...args], { stdio: [0, 1, 2, ownChannel] }),
    // Without the named pipe, the output goes straight to its file.
    spawnSync: (command: string) => {
      if (command !== 'sync') return { status: 1 };
      ask({ when: 'after', verb: 'sync', args: [] });
      return { status: 0 };
    },
  });
  process.on('exit', () => ask({ when: 'after', verb: 'exit', args: ['supervisor'] }));
}

/** The harness answers for systemctl, ctr and containerd. */
function runStandIn(
  command: string,
  rest: string[],
  _: unknown,
  done: (error: object | null, out: string, err: string) => void,
): object {
  const args = [command, ...rest];
  announce({ when: 'before', verb: 'run', args });
  const { exitCode = 0, output = '' } = ask({ when: 'after', verb: 'run', args });
  const release = holdTime();
  queueMicrotask(() => {
    done(exitCode === 0 ? null : { code: exitCode }, output, '');
    release();
  });
  return {};
}

/** A pool's `upToDate` is spawned without a supervisor. The harness answers for it too. */
function spawnProgram(command: string, args: string[], options: SpawnOptions): EventEmitter {
  if (command !== 'test-up-to-date') return spawnSupervisor(command, args, options);
  const standIn = new EventEmitter();
  runStandIn(command, args, options, (error) => standIn.emit('exit', error === null ? 0 : 1));
  return standIn;
}

function spawnSupervisor(
  command: string,
  args: string[],
  options: SpawnOptions,
): childProcess.ChildProcess {
  if (command !== process.execPath || !Array.isArray(options.stdio)) {
    throw new Error(`${command} is not the supervisor`);
  }
  announce({ when: 'before', verb: 'spawn', args: ['supervisor'] });
  const started = spawn(command, ['--require', settings.probeFile, ...args], {
    ...options,
    stdio: [...options.stdio, supervisorChannel],
  });
  if (started.pid !== undefined) processes.push(started.pid);
  announce({ when: 'after', verb: 'spawn', args: ['supervisor'], pid: started.pid });
  child.state = 'started';
  checkSoon();
  return started.once('exit', () => {
    child.state = 'none';
    checkSoon();
  });
}

/**
 * The code cache is saved at exit, when it also holds the functions that were compiled on first
 * use.
 */
function runBundle(file: string): void {
  const cache = `${file}.cache`;
  const script = new Script(readFileSync(file, 'utf8'), {
    filename: file,
    ...(existsSync(cache) && { cachedData: readFileSync(cache) }),
  });
  process.on('exit', () => {
    if (!settings.savesCodeCache) return;
    writeFileSync(`${cache}.${process.pid}`, script.createCachedData());
    renameSync(`${cache}.${process.pid}`, cache);
  });
  void (script.runInThisContext() as (load: unknown) => Promise<void>)(createRequire(file));
}
