import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';

const builtIns = [
  ...['Array', 'BigInt', 'Boolean', 'Date', 'Error', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Promise', 'Reflect', 'RegExp', 'Set'],
  ...['String', 'Symbol', 'Uint8Array', 'WeakMap', 'WeakSet'],
];

/** Fake timers replace `globalThis.Date`, so the variable follows the property. */
const bind = (name) => `let ${name} = globalThis.${name};
  globalThis.Object.defineProperty(globalThis, '${name}', { configurable: true, get: () => ${name}, set: (value) => { ${name} = value; } });`;

/**
 * Jest's environment, with variables for the common built-ins. In the sandbox, every use of a global such as `Object` goes through an
 * interceptor and a Proxy, which is some 50 times slower than reading a variable.
 */
export default class FastBuiltIns extends TestEnvironment {
  constructor(config, context) {
    super(config, context);
    for (const name of builtIns) runInContext(bind(name), this.getVmContext());
  }
}
