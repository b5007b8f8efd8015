import { defineConfig } from 'tsup';
import { base, command } from '../../tsup.base.ts';

export default defineConfig([{ ...base, entry: ['src/index.ts', 'src/internal.ts'] }, command]);
