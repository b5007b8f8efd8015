// `kubectl inplace help` prints the list of commands or the help of one. With `--markdown`, it
// prints the help of all commands as a page.
import { type Call, type Command, commandNamed } from '../command-line/command.js';
import { commandHelp, overview } from '../help/help.js';
import { markdownHelp } from '../help/markdown.js';

export async function execute(
  { flags, positionals, stdout }: Call,
  commands: readonly Command[],
): Promise<void> {
  const [name] = positionals;
  if (flags.markdown) stdout.write(markdownHelp(commands));
  else if (name === undefined) stdout.write(overview(commands, stdout));
  else stdout.write(commandHelp(commandNamed(commands, name), stdout));
}
