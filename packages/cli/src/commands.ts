// The table of all commands. Dispatch, `--help`, the manual and shell completion all read it.
import { previewCommands, shootCommands } from './command-groups/previews.js';
import { followCommands, recoveryCommands, steeringCommands } from './command-groups/rollouts.js';
import { installCommands, otherCommands } from './command-groups/setup.js';
import type { Command } from './command-line/command.js';

const groups = [
  followCommands,
  recoveryCommands,
  steeringCommands,
  previewCommands,
  shootCommands,
  installCommands,
  otherCommands,
];

/** Every command, in the order in which the help lists them. */
export const commands: readonly Command[] = groups.flatMap((group) =>
  group.commands.map((command) => ({ ...command, group: group.title })),
);
