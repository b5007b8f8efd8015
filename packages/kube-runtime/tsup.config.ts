import { defineConfig } from 'tsup';
import { sharing } from '../../tsup.base.ts';

export default defineConfig({
  ...sharing,
  entry: ['src/index.ts', 'src/yaml.ts', 'src/internal.ts'],
});
