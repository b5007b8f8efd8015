// Runs the stages that `.ci/run` passes on standard input: all of them, or those that its arguments
// name.
import { text } from 'node:stream/consumers';
import { requireNode } from '../stages/requirements.mjs';
import { node } from '../stages/stage.mjs';
import { chooseStages, closingNotes, parseStages, formatUsage } from './ci-stages.mjs';
import { runStages } from './run-stages.mjs';

/** @param {readonly string[]} args */
const runCi = async (args) => {
  const all = parseStages(await text(process.stdin));
  if (args.includes('--help') || args.includes('-h')) {
    console.log(formatUsage(all));
    return 0;
  }
  const chosen = chooseStages(all, args);
  // The later stages rely on the build of the first.
  const built = chosen[0] === all[0] ? 0 : await node(['scripts/stages.mjs', 'build']);
  return (
    built ||
    runStages(chosen, { maySkip: true, notes: (failed) => closingNotes(all, chosen, failed) })
  );
};

requireNode();
process.exitCode = await runCi(process.argv.slice(2)).catch(({ message }) => {
  console.error(message);
  return 1;
});
