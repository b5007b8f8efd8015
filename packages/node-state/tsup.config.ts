import { defineConfig } from 'tsup';
import { pureInOneChunk } from '../../tsup.base.ts';

export default defineConfig(
  pureInOneChunk([
    'src/index.ts',
    'src/agent.ts',
    'src/marks.ts',
    'src/diagrams.ts',
    'src/internal.ts',
  ]),
);
