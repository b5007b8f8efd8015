// The entry point of the single executable. Depending on its arguments, the executable acts as the
// agent, as its installer, or as the supervisor of a command.
import { relative, resolve } from 'node:path';
import { runProgram } from '@gardener-inplace/kube-runtime';
import { describeStartFailure } from '@gardener-inplace/kube-runtime/internal';
import {
  enableSupervisorCommand,
  isSupervisorCall,
  runSupervisor,
} from '../adapters/command-trace.js';
import { agentProgram } from '../agent-program.js';
import type { AgentConfig } from '../config/agent-config.js';
import { badArguments, commandsHelp, isInstallerCommand, runInstaller } from './command-line.js';
import { layout, ownScope } from './layout.js';
import { exitCodeOf } from './pool-installer.js';

/** Runs what the command line asks for. The bundle of `npm run agent-binary` calls this. */
export async function runExecutable(version: string, licenses: () => string): Promise<void> {
  const args = process.argv.slice(2);
  enableSupervisorCommand();
  if (isSupervisorCall(args)) return runSupervisor(args);

  const [firstArgument = '', ...otherArguments] = args;
  if (firstArgument === 'licenses') return console.log(licenses());

  // The installer copies /proc/self/exe, not `process.execPath`. When a pod starts the executable
  // in the host's mount namespace, the executable has no path in that namespace.
  if (isInstallerCommand(firstArgument)) {
    return runInstaller(firstArgument, otherArguments, '/proc/self/exe').then(console.log, fail);
  }

  const isUnknownCommand = firstArgument !== '' && !firstArgument.startsWith('-');
  if (isUnknownCommand) {
    return fail(
      badArguments(
        `unknown command ${JSON.stringify(firstArgument)}`,
        'use install, update, uninstall or licenses',
      ),
    );
  }

  const program = agentProgram(version);
  const directory = readConfigDirectory(firstArgument, otherArguments[0]);
  if (directory === undefined) {
    return runProgram({ ...program, summary: `${program.summary}\n\n${commandsHelp}\n\nOptions:` });
  }

  // Only gardenlet's unit passes --config-dir. That unit starts this executable after /etc was
  // reset. Its arguments are meant for gardener-node-agent, so they are all replaced.
  const configFile = resolve(directory, relative(layout.originalState, layout.config));
  process.argv.splice(2, Infinity, '--config', configFile);
  return runProgram({
    ...program,
    readConfig: async (file) => withOwnScope(await program.readConfig(file)),
  });
}

/** Reads the value of `--config-dir DIR` or `--config-dir=DIR`. */
function readConfigDirectory(
  argument: string,
  nextArgument: string | undefined,
): string | undefined {
  if (argument === '--config-dir') return nextArgument;
  return /^--config-dir=(.+)$/.exec(argument)?.[1];
}

/** Makes `ownScope` the default `commandPrefix` on a real node. */
const withOwnScope = (config: AgentConfig): AgentConfig =>
  config.root === '/' ? { ...config, commandPrefix: config.commandPrefix ?? ownScope } : config;

function fail(error: unknown): void {
  console.error(describeStartFailure(error));
  process.exitCode = exitCodeOf(error);
}
