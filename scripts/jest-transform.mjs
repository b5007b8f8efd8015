// Compiles a source file for jest, with the spreads that the bundles have.
import { readFileSync } from 'node:fs';
import swc from '@swc/jest';
import { fastSpreads } from './fast-spreads.mjs';

const rewriter = readFileSync(new URL('fast-spreads.mjs', import.meta.url), 'utf8');

export default {
  createTransformer(options) {
    const compiler = swc.createTransformer(options);
    return {
      canInstrument: compiler.canInstrument,
      getCacheKey: (source, ...rest) => compiler.getCacheKey(source + rewriter, ...rest),
      process: (source, ...rest) => compiler.process(fastSpreads(source, 'ts'), ...rest),
    };
  },
};
