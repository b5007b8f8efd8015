import { defineConfig } from 'tsup';
import { pureInOneChunk } from '../../tsup.base.ts';

// The entries share their code in CommonJS too, because the engines recognise the errors of an
// adapter by their class.
export default defineConfig({
  ...pureInOneChunk(['src/index.ts', 'src/internal.ts']),
  platform: 'node',
  target: 'node20',
});
