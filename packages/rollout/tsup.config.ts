import { defineConfig } from 'tsup';
import { pure } from '../../tsup.base.ts';

export default defineConfig({
  ...pure,
  entry: ['src/index.ts', 'src/policy.ts', 'src/drain.ts', 'src/machines.ts', 'src/conductor.ts', 'src/nodes.ts', 'src/reading.ts'],
});
