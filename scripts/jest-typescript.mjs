import { createRequire } from 'node:module';

/** How a jest project reads our sources. */
export const typeScript = {
  extensionsToTreatAsEsm: ['.ts'],
  moduleNameMapper: { '^(\\.{1,2}/(?!.*node_modules/).*)\\.js$': '$1' },
  transform: {
    '\\.ts$': [
      createRequire(import.meta.url).resolve('@swc/jest'),
      {
        swcrc: false,
        jsc: { parser: { syntax: 'typescript' }, target: 'es2022', keepClassNames: true },
        module: { type: 'es6' },
        sourceMaps: 'inline',
      },
    ],
  },
};
