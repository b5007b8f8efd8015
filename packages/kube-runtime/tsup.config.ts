import { defineConfig } from 'tsup';
import { sharing } from '../../tsup.base.ts';

// The entries recognise each other's errors by their class.
export default defineConfig({
  ...sharing,
  entry: ['src/index.ts', 'src/yaml.ts', 'src/internal.ts'],
});
