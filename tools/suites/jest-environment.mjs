import LeanEnvironment from '../../scripts/jest-environment.mjs';

/** What tests with real programs need beyond jest's sandbox. */
export default class SuiteEnvironment extends LeanEnvironment {
  handleTestEvent({ name, test }) {
    if (name === 'setup') this.#openSandbox();
    if (name === 'test_done') skipIfUnavailable(test);
  }

  /** Long tests print as they go, and end what they started when a signal arrives. */
  #openSandbox() {
    this.global.console = console;
    for (const method of ['on', 'once', 'off', 'exit']) this.global.process[method] = process[method].bind(process);
  }
}

/** Jest can only skip a test before it starts. Ours find out while they run that the machine lacks something. */
const skipIfUnavailable = (test) => {
  const [error] = test.errors.flat();
  if (test.errors.length !== 1 || error?.name !== 'Unavailable') return;
  console.log(`skipped: ${test.name}: ${error.message}`);
  Object.assign(test, { errors: [], status: 'skip' });
};
