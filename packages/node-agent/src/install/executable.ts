import { relative, resolve } from 'node:path';
import { describeStartFailure, runProgram } from '@gardener-inplace/kube-runtime';
import { actAsSupervisor } from '../adapters/command-trace.js';
import { agentProgram } from '../agent-program.js';
import type { AgentConfig } from '../config/agent-config.js';
import { badArguments, commandsHelp, isInstallerCommand, runInstaller } from './command-line.js';
import { layout, ownScope } from './layout.js';
import { exitCodeOf } from './pool-installer.js';

/**
 * The main function of the single executable: the agent and its installer. Called by the bundle of
 * `npm run agent-binary`.
 */
export async function runExecutable(version: string, licenses: () => string): Promise<void> {
  const [first = '', ...rest] = process.argv.slice(2);
  if (actAsSupervisor([first, ...rest])) return;
  if (first === 'licenses') return console.log(licenses());
  // Not `process.execPath`: started from a pod in the host's mount namespace, the executable has no
  // path there.
  if (isInstallerCommand(first)) {
    return runInstaller(first, rest, '/proc/self/exe').then(console.log, fail);
  }
  if (/^[^-]/.test(first)) {
    return fail(
      badArguments(
        `unknown command ${JSON.stringify(first)}`,
        'use install, update, uninstall or licenses',
      ),
    );
  }
  const program = agentProgram(version);
  const directory = first === '--config-dir' ? rest[0] : /^--config-dir=(.+)$/.exec(first)?.[1];
  if (directory === undefined) {
    return runProgram({ ...program, summary: `${program.summary}\n\n${commandsHelp}\n\nOptions:` });
  }
  // Started by gardenlet's unit, after /etc was reset. Any further arguments are meant for
  // gardener-node-agent.
  process.argv.splice(
    2,
    Infinity,
    '--config',
    resolve(directory, relative(layout.originalState, layout.config)),
  );
  return runProgram({
    ...program,
    readConfig: async (file) => withOwnScope(await program.readConfig(file)),
  });
}

const withOwnScope = (config: AgentConfig): AgentConfig =>
  config.root === '/' ? { ...config, commandPrefix: config.commandPrefix ?? ownScope } : config;

function fail(error: unknown): void {
  console.error(describeStartFailure(error));
  process.exitCode = exitCodeOf(error);
}
