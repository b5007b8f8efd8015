import { AsyncLocalStorage } from 'node:async_hooks';
import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';

const builtIns = [
  ...['Array', 'BigInt', 'Boolean', 'Date', 'Error', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Promise', 'Reflect', 'RegExp', 'Set'],
  ...['String', 'Symbol', 'Uint8Array', 'WeakMap', 'WeakSet'],
];

/** Fake timers replace `globalThis.Date`, so the variable follows the property. */
const bind = (name) => `let ${name} = globalThis.${name};
  globalThis.Object.defineProperty(globalThis, '${name}', { configurable: true, get: () => ${name}, set: (value) => { ${name} = value; } });`;

/** The storages that the present test file has used. */
const storages = new Set();
const { run } = AsyncLocalStorage.prototype;
AsyncLocalStorage.prototype.run = function (...args) {
  storages.add(this);
  return run.apply(this, args);
};

/** Jest's environment without its two largest costs. */
export default class LeanEnvironment extends TestEnvironment {
  /** In the sandbox, a global such as `Object` is read through an interceptor and a Proxy, some 50 times slower than a variable. */
  constructor(config, context) {
    super(config, context);
    for (const name of builtIns) runInContext(bind(name), this.getVmContext());
  }

  /** Jest leaves a storage enabled for every file. Before Node 24, each of them slows down every later promise of the worker. */
  async teardown() {
    for (const storage of storages) storage.disable();
    storages.clear();
    await super.teardown();
  }
}
