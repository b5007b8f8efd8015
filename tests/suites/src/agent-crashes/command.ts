import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { type Command, showUsage } from '../command.js';
import { type Options, planCases } from './plan.js';

const usage = `Usage: npm run check -- agent-crashes [OPTIONS] [NAME...]

Kills the node agent at its file, process and API operations, and checks how the node ends up.
NAME is a case, or the beginning of names, such as "ca" or "system/boot-old".

  --all          play every case instead of a sample
  --every-point  also make cases of crashes that leave the same world as an earlier one
  --list         print the names of the cases
  --trace        print the operations and the agent's log`;

export const command: Command = async (args) => {
  const flag = { type: 'boolean' } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { all: flag, 'every-point': flag, list: flag, trace: flag, help: flag },
  });
  if (values.help) return showUsage(usage);
  const options: Options = {
    all: values.all,
    everyPoint: values['every-point'],
    trace: values.trace,
    names: positionals,
  };
  if (!values.list || process.platform !== 'linux') {
    return { options, atOnce: values.trace ? 1 : Math.min(availableParallelism() + 1, 8) };
  }
  for (const { name } of (await planCases(options)).cases) console.log(name);
  return 0;
};
