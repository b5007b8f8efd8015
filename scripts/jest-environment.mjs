import { AsyncLocalStorage } from 'node:async_hooks';
import vm from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';
import { reuseCompiledCode } from './jest-code-cache.mjs';

reuseCompiledCode();

/** The storages that the present test file has used. */
const storages = new Set();
const { run } = AsyncLocalStorage.prototype;
AsyncLocalStorage.prototype.run = function (...args) {
  storages.add(this);
  return run.apply(this, args);
};

/** Jest's environment without its two largest costs. */
export default class LeanEnvironment extends TestEnvironment {
  /**
   * In jest's sandbox, a global such as `Object` is read through an interceptor and a Proxy, some 50 times slower than usual. Jest has no
   * option for a context with an ordinary global object.
   */
  constructor(config, context) {
    const { createContext } = vm;
    vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY);
    try {
      super(config, context);
    } finally {
      vm.createContext = createContext;
    }
  }

  /** Jest leaves a storage enabled for every file. Before Node 24, each of them slows down every later promise of the worker. */
  async teardown() {
    for (const storage of storages) storage.disable();
    storages.clear();
    await super.teardown();
  }
}
