import { setTimeout as sleep } from 'node:timers/promises';
import LeanEnvironment from '../../scripts/jest-environment.mjs';

/** What tests with real programs need beyond jest's sandbox. */
export default class SuiteEnvironment extends LeanEnvironment {
  get hasConcurrentTests() {
    return true;
  }

  handleTestEvent({ name, test, hook }, state) {
    if (name === 'setup') this.#openSandbox();
    if (name === 'test_done') skipIfUnavailable(test);
    if (name === 'hook_failure' && hook.type === 'beforeAll') failOnce(hook.parent, state);
  }

  /**
   * Jest's reporter holds standard output back for 100 ms, and drops what it still holds when the
   * run ends.
   */
  async teardown() {
    await sleep(150);
    await super.teardown();
  }

  /** Long tests print as they go, and end what they started when a signal arrives. */
  #openSandbox() {
    this.global.console = console;
    for (const method of ['on', 'once', 'off', 'exit']) {
      this.global.process[method] = process[method].bind(process);
    }
  }
}

/**
 * Jest can only skip a test before it starts. Ours find out while they run that the machine lacks
 * something.
 */
const skipIfUnavailable = (test) => {
  const [error] = test.errors.flat();
  if (test.errors.length !== 1 || error?.name !== 'Unavailable') return;
  console.log(`skipped: ${test.name}: ${error.message}`);
  Object.assign(test, { errors: [], status: 'skip' });
};

/**
 * Jest gives the error of a failed start to each test, and there may be hundreds. Only the first
 * that was asked for stays.
 */
const failOnce = (block, { testNamePattern }) => {
  const first = block.children.find(({ name }) => testNamePattern?.test(name) ?? true);
  if (first !== undefined) block.children = [first];
};
