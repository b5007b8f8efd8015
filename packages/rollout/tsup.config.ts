import { defineConfig } from 'tsup';
import { pureInOneChunk } from '../../tsup.base.ts';

export default defineConfig(
  pureInOneChunk([
    'src/index.ts',
    'src/policy.ts',
    'src/drain.ts',
    'src/machines.ts',
    'src/conductor.ts',
    'src/nodes.ts',
    'src/reading.ts',
    'src/internal.ts',
  ]),
);
