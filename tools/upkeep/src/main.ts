import { parseArgs } from 'node:util';
import { checkAgentNode, raiseAgentNode } from './agent-node.js';
import { addGardener } from './gardener.js';
import { addKubernetes } from './kubernetes.js';
import { type Report, restore } from './repository.js';
import { changeSupport } from './support.js';

const usage = `Usage: npm run upkeep -- COMMAND

  kubernetes VERSION [--ported]
                        add the next Kubernetes minor (1.39), or refresh a supported one; needs Go.
                        Fails while changed logic is not confirmed with --ported
  gardener VERSION      move to a newer Gardener release (1.156 or 1.156.1); needs Go
  support [--node 26.1.0] [--oldest-node 22.12] [--oldest-typescript 5.4]
                        change these versions and rewrite the support table
  agent-node [--check]  move the agent's executable to the newest Node of its major, or only report one
  picture               retake the picture in the README; needs Chromium

After an error, the files are restored. See docs/maintainers/releasing.md.`;

function perform(command: string | undefined, args: string[]): Report {
  const string = { type: 'string' } as const;
  if (command === 'support') {
    return changeSupport(
      parseArgs({
        args,
        options: { node: string, 'oldest-node': string, 'oldest-typescript': string },
      }).values,
    );
  }
  if (command === 'agent-node' && args.length === 0) return raiseAgentNode();
  const [version, ...rest] = args;
  if (command === 'kubernetes' && version !== undefined && rest.join() === '--ported') {
    return addKubernetes(version, true);
  }
  if (version !== undefined && rest.length === 0) {
    if (command === 'kubernetes') return addKubernetes(version);
    if (command === 'gardener') return addGardener(version);
  }
  throw new Error(usage);
}

const bullets = (items: readonly string[]): string =>
  items.map((item) => `- ${item.replaceAll('\n', '\n  ')}`).join('\n');

function reportCheck(problems: readonly string[]): number {
  console.log(problems.join('\n') || "The Node of the agent's executable is up to date.");
  return problems.length === 0 ? 0 : 1;
}

function main([command, ...args]: string[]): number {
  if (command === 'agent-node' && args.join() === '--check') return reportCheck(checkAgentNode());
  if ([command, ...args].includes('--help')) {
    console.log(usage);
    return 0;
  }
  const { done, decisions, unfinished } = perform(command, args);
  console.log(`\nDone:\n${bullets(done)}\n`);
  console.log(
    decisions.length === 0 ? 'Nothing to decide.' : `For you to decide:\n${bullets(decisions)}`,
  );
  if (unfinished === undefined) return 0;
  console.error(`\n${unfinished}`);
  return 1;
}

// Ctrl-C also ends the program that we are waiting for. That counts as a failure, which restores
// the files.
process.on('SIGINT', () => undefined);
try {
  process.exitCode = main(process.argv.slice(2));
} catch (error) {
  restore();
  console.error(
    `${error instanceof Error ? error.message : String(error)}\nNo files were changed.`,
  );
  process.exitCode = 1;
}
