// Jest compiles every module again for each test file, itself included. That is a quarter of the
// time of a small file.
import vm from 'node:vm';

/** @type {Map<string, { code: string, data: Buffer }>} */
const compiled = new Map();

const findCachedData = (file, code) =>
  compiled.get(file)?.code === code ? compiled.get(file).data : undefined;

/** Node cannot serve an `import()` in code that was compiled earlier. */
const isReusable = (code) => !code.includes('import(');

/**
 * Lets V8 reuse what it has compiled for an earlier test file of this process. Each file still gets
 * its own instance of every module.
 */
export function reuseCompiledCode() {
  const { compileFunction, SourceTextModule } = vm;
  vm.compileFunction = (code, parameters, options) => {
    if (options?.parsingContext === undefined || !isReusable(code)) {
      return compileFunction(code, parameters, options);
    }
    const cachedData = findCachedData(options.filename, code);
    const made = compileFunction(code, parameters, {
      ...options,
      cachedData,
      produceCachedData: cachedData === undefined,
    });
    if (cachedData === undefined) compiled.set(options.filename, { code, data: made.cachedData });
    return made;
  };
  vm.SourceTextModule = class extends SourceTextModule {
    constructor(code, options) {
      const cachedData = findCachedData(options?.identifier, code);
      super(code, { ...options, cachedData });
      if (cachedData === undefined && isReusable(code)) {
        compiled.set(options?.identifier, { code, data: this.createCachedData() });
      }
    }
  };
}
