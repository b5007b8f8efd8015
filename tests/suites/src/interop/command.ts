import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { type Command, named, showUsage } from '../command.js';
import { obstacleToBuilding } from './programs/originals.js';
import { figures, programsOf, scenes } from './scenes/scenes.js';

export interface InteropOptions {
  /** Leaves logs and the machines' files. */
  readonly keep: boolean;
}

/** Each scene keeps about half a processor busy, and is slow to start where others are starting. */
const defaultAtOnce = Math.min(4, availableParallelism());

const usage = `usage: npm run interop -- [SCENE…] [--all] [--figures] [--list] [--build] [--keep] [--at-once N]

Plays real rollouts beside Gardener's own components, on two real API servers.
  --all        every scene, not only the default ones
  --figures    counts writes per node, ours beside machine-controller-manager's
  --list       names all scenes
  --build      only builds Gardener's programs for these scenes
  --keep       leaves logs and the machines' files where they are
  --at-once N  plays so many scenes side by side; ${defaultAtOnce} on this machine`;

export const command: Command = (args, pattern) => {
  const flag = { type: 'boolean' } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      all: flag,
      figures: flag,
      list: flag,
      build: flag,
      keep: flag,
      'at-once': { type: 'string', default: String(defaultAtOnce) },
      help: { type: 'boolean', short: 'h' },
    },
  });
  const unknown = positionals.filter((name) => !scenes.some((scene) => scene.name === name));
  if (unknown.length > 0) throw new Error(`unknown scene ${unknown.join(', ')}; --list names them`);
  if (values.help) return showUsage(usage);
  const atOnce = Number(values['at-once']);
  if (!Number.isInteger(atOnce) || atOnce < 1) {
    throw new Error(`--at-once takes a number from 1 on, not ${values['at-once']}`);
  }
  if (values.list) {
    for (const { name, title, isDefault } of scenes) {
      console.log(`${isDefault ? '*' : ' '} ${name.padEnd(35)} ${title}`);
    }
    return 0;
  }
  const names = [...positionals, ...(values.figures ? [figures.name] : [])];
  const isAll = values.all === true || pattern !== undefined;
  // Only the programs of scenes that jest will play are built. Jest ignores case too.
  const wanted = new RegExp(pattern ?? '', 'i');
  const asked = scenes.filter(
    ({ name, isDefault }) =>
      (names.length > 0 ? names.includes(name) : isAll || isDefault) && wanted.test(name),
  );
  if (asked.length === 0) {
    throw new Error(`no scene that was asked for matches ${pattern}; --list names them`);
  }
  const obstacle = obstacleToBuilding(asked.flatMap(programsOf));
  if (values.build && obstacle !== undefined) {
    console.log(`skipped: ${obstacle}\n0 passed, 0 failed, ${asked.length} skipped`);
  }
  if (values.build) return 0;
  const options: InteropOptions = { keep: values.keep === true };
  return { pattern: named(asked.map(({ name }) => name)), atOnce, options, stories: 'scenes' };
};
