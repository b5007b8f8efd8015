import { previewing, shoots } from './command-groups/previews.js';
import { following, recovering, steering } from './command-groups/rollouts.js';
import { installing, other } from './command-groups/setup.js';
import type { Command } from './command-line/command.js';

const groups = [following, recovering, steering, previewing, shoots, installing, other];

/** Every command: what `--help`, the manual and completions are printed from. */
export const commands: readonly Command[] = groups.flatMap(({ title, commands: rows }) =>
  rows.map((row) => ({ ...row, group: title })),
);
