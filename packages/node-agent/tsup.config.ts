import { defineConfig } from 'tsup';
import { command, lazy } from '../../tsup.base.ts';

// The certificate library costs 20 MB and half a second, so it is loaded only when credentials are rotated.
export default defineConfig([lazy, command]);
