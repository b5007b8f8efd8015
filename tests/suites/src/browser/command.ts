import { parseArgs } from 'node:util';
import { type Command, showUsage } from '../command.js';

export interface BrowserOptions {
  readonly install: boolean;
}

const usage = `usage: npm run browser -- [--install]

  --install  installs Chromium on Debian if it is missing`;

export const command: Command = (args) => {
  const { values } = parseArgs({
    args: [...args],
    options: { install: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } },
  });
  return values.help
    ? showUsage(usage)
    : { options: { install: values.install === true } satisfies BrowserOptions };
};
