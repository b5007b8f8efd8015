import { parseArgs } from 'node:util';
import { type Command, showUsage } from '../command.js';

const usage = `usage: npm run check -- site

Builds the manual's site and uses it in Chromium. Screenshots go to .cache/site-screenshots.`;

export const command: Command = (args) => {
  const { values } = parseArgs({
    args: [...args],
    options: { help: { type: 'boolean', short: 'h' } },
  });
  return values.help ? showUsage(usage) : {};
};
