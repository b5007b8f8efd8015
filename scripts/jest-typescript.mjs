import { join } from 'node:path';

/** How a jest project reads our sources. */
export const typeScript = {
  extensionsToTreatAsEsm: ['.ts'],
  moduleNameMapper: { '^(\\.{1,2}/(?!.*node_modules/).*)\\.js$': '$1' },
  transform: {
    '\\.ts$': [
      join(import.meta.dirname, 'jest-transform.mjs'),
      {
        swcrc: false,
        jsc: { parser: { syntax: 'typescript' }, target: 'es2022', keepClassNames: true },
        module: { type: 'es6' },
        sourceMaps: 'inline',
      },
    ],
  },
};
