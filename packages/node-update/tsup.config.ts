import { defineConfig } from 'tsup';
import { pureInOneChunk } from '../../tsup.base.ts';

export default defineConfig({
  ...pureInOneChunk(['src/index.ts', 'src/internal.ts']),
  platform: 'node',
  target: 'node20',
});
