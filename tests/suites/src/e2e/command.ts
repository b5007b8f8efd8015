import { parseArgs } from 'node:util';
import { type Command, named, showUsage } from '../command.js';
import { findOldestControlPlane, oldestApiServer } from './oldest-kubernetes.js';
import { scenes } from './real-node/scenes/scenes.js';
import { stories } from './stories.js';

export interface E2EOptions {
  /** A suite that can't run here has failed. */
  readonly isRequired: boolean;
  /** Of `real-node`. Default: all. */
  readonly scenes: readonly string[];
}

const known = stories.map(({ name }) => name);
const choice = `suites: ${known.join(', ')}\nscenes of real-node: ${[...scenes.keys()].join(', ')}`;
const usage = `usage: npm run e2e -- [SUITE|SCENE…] [--require] [--oldest]

  --require  fails a suite that cannot run on this machine, in place of skipping it
  --oldest   runs on Kubernetes ${oldestApiServer}, the oldest that we support; needs micromamba

${choice}`;

export const command: Command = async (args) => {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      require: { type: 'boolean' },
      oldest: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return showUsage(usage);
  const asked = positionals.flatMap((name) => {
    if (name === 'simulation') return ['life', 'rollout'];
    return [scenes.has(name) ? 'real-node' : name];
  });
  const unknown = asked.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new Error(`unknown suite ${unknown.join(', ')}\n${choice}`);
  if (values.oldest) {
    process.env['KUBEBUILDER_ASSETS'] = await findOldestControlPlane();
    console.log(`These suites run on Kubernetes ${oldestApiServer}.`);
  }
  const options: E2EOptions = {
    isRequired: values.require === true,
    scenes: positionals.filter((name) => scenes.has(name)),
  };
  return { pattern: asked.length === 0 ? undefined : named(asked), options, stories: 'suites' };
};
