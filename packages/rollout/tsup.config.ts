import { defineConfig } from 'tsup';
import { pureInOneChunk } from '../../tsup.base.ts';

const plannerEntries = [
  'src/index.ts',
  'src/drain.ts',
  'src/machines.ts',
  'src/conductor.ts',
  'src/nodes.ts',
  'src/reading.ts',
  'src/internal.ts',
];

// The webhook and the node agent only read policies, so `/policy` loads without the planner.
export default defineConfig(pureInOneChunk(plannerEntries, 'src/policy.ts'));
