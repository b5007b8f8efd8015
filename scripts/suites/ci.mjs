// Runs the stages that `.ci/run` passes on standard input.
import { text } from 'node:stream/consumers';
import { requireNode } from '../stages/require-node.mjs';
import { parseStages } from './ci-stages.mjs';
import { runStages } from './run-stages.mjs';

requireNode();
process.exitCode = await runStages(parseStages(await text(process.stdin)), { maySkip: true });
