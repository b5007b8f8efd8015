// Runs the stages that `.ci/run` passes on standard input.
import { text } from 'node:stream/consumers';
import { requireNode } from '../stages/requirements.mjs';
import { parseStages } from './ci-stages.mjs';
import { runStages } from './run-stages.mjs';

requireNode();
const stages = await text(process.stdin)
  .then(parseStages)
  .catch(({ message }) => console.error(message));
process.exitCode = stages === undefined ? 1 : await runStages(stages, { maySkip: true });
