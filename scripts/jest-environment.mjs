import { AsyncLocalStorage } from 'node:async_hooks';
import vm from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';
import { reuseCompiledCode } from './jest-code-cache.mjs';

if (vm.SourceTextModule === undefined) {
  throw new Error(
    'Jest needs NODE_OPTIONS=--experimental-vm-modules. `pnpm exec jest FILE` and `npm test -- FILE` set that flag.',
  );
}

reuseCompiledCode();

/** Jest's environment without its largest costs. */
export default class LeanEnvironment extends TestEnvironment {
  /**
   * In jest's sandbox, a global such as `Object` is read through an interceptor and a Proxy, some
   * 50 times slower than usual. Jest has no option for a context with an ordinary global object.
   */
  constructor(config, context) {
    const { createContext } = vm;
    vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY);
    try {
      super(config, context);
    } finally {
      vm.createContext = createContext;
    }
    if (this.hasConcurrentTests) return;
    AsyncLocalStorage.prototype.run = runInTurn;
    AsyncLocalStorage.prototype.getStore = function () {
      return running.has(this) ? running.get(this) : getStore.call(this);
    };
  }

  get hasConcurrentTests() {
    return false;
  }
}

const { run, getStore } = AsyncLocalStorage.prototype;

/** By storage of jest: the test or hook that is running. */
const running = new WeakMap();

/**
 * Jest keeps the running test in a storage, which slows down every promise before Node 24. While
 * tests run one after the other, a variable does the same.
 * @this {AsyncLocalStorage<unknown>}
 */
function runInTurn(store, callback, ...args) {
  if (store?.test === undefined && store?.hook === undefined) {
    return run.call(this, store, callback, ...args);
  }
  const outer = running.get(this);
  running.set(this, store);
  return callback(...args).finally(() => running.set(this, outer));
}
