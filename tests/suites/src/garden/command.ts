import { parseArgs } from 'node:util';
import { type Command, named, showUsage } from '../command.js';
import { obstacleToBuilding } from '../interop/programs/originals.js';
import { type GardenOptions, stories } from './stories.js';

const usage = `usage: npm run check -- garden [STORY…] [--build] [--keep] [--seed N]

Runs our webhook, controller, agent and plugin in a real Gardener.
${stories.map(({ name, title }) => `  ${name.padEnd(14)}${title}`).join('\n')}

  --build       only builds Gardener's programs
  --keep        leaves logs, kubeconfigs and the machines' files where they are
  --seed N      chooses other edits and maintenances for the predictions; default 1`;

export const command: Command = (args) => {
  const flag = { type: 'boolean' } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      build: flag,
      keep: flag,
      seed: { type: 'string', default: '1' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return showUsage(usage);
  const unknown = positionals.filter((name) => !stories.some((story) => story.name === name));
  if (unknown.length > 0) throw new Error(`unknown story ${unknown.join(', ')}; --help names them`);
  if (!/^\d{1,9}$/.test(values.seed)) {
    throw new Error(`--seed takes a whole number, not ${values.seed}`);
  }
  const asked = stories.filter(
    ({ name }) => positionals.length === 0 || positionals.includes(name),
  );
  const obstacle = obstacleToBuilding(asked.flatMap(({ programs }) => programs));
  if (values.build && obstacle !== undefined) {
    console.log(`skipped: ${obstacle}\n0 passed, 0 failed, ${asked.length} skipped`);
  }
  if (values.build) return 0;
  const options: GardenOptions = { keep: values.keep === true, seed: Number(values.seed) };
  return { pattern: named(asked.map(({ name }) => name)), atOnce: 2, options, stories: 'scenes' };
};
