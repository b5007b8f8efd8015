import { parseArgs } from 'node:util';
import { type Command, literally, showUsage } from '../command.js';
import { everyQuestion } from './questions.js';

const usage = `usage: npm run check -- server-conformance [--only TEXT] [--list]

  --only  rows and checks whose title has this in it
  --list  print the titles and ask nothing`;

export const command: Command = async (args) => {
  const { only, list, help } = parseArgs({
    args: [...args],
    options: {
      only: { type: 'string' },
      list: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  }).values;
  if (help) return showUsage(usage);
  if (only === undefined && !list) return {};
  const pattern = literally(only ?? '');
  const { rows, afterForgetting, checks } = await everyQuestion();
  const titles = [...rows, ...afterForgetting, ...checks]
    .map(({ title }) => title)
    .filter((title) => new RegExp(pattern, 'i').test(title));
  if (titles.length === 0) {
    throw new Error(
      `no row or check has ${JSON.stringify(only)} in its title; --list prints the titles`,
    );
  }
  if (!list) return { pattern };
  console.log(titles.join('\n'));
  return 0;
};
