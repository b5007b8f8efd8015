import { defineConfig } from 'tsup';
import { lazy } from '../../tsup.base.ts';

const entry = ['src/index.ts', 'src/internal.ts'];

// The certificate library costs 20 MB and half a second, so it is loaded only when credentials are
// rotated.
export default defineConfig([
  // The program shares its code with the library.
  { ...lazy, entry: [...entry, 'src/bin.ts'], format: ['esm'], clean: ['!*.cjs'] },
  { ...lazy, entry, format: ['cjs'], clean: false },
]);
