import { test } from '@jest/globals';
import { findControlPlane } from '@gardener-inplace-tests/cluster/control-plane';
import { type Story, Unavailable } from '../checks/check.js';
import { tell } from '../checks/tell.js';
import { givenOptions } from '../command.js';
import type { E2EOptions } from './command.js';
import { stories } from './stories.js';

const { isRequired } = givenOptions<E2EOptions>();
const source = findControlPlane();

async function play(name: string, story: Story): Promise<void> {
  if (source.from === 'nowhere') throw new Unavailable(`no control plane: ${source.reason}`);
  if (source.from === 'kubeconfig') {
    throw new Unavailable('KUBECONFIG is set, and the suites need clusters of their own');
  }
  await tell(name, story);
}

const neverSkip = (error: unknown): never => {
  throw isRequired && error instanceof Unavailable
    ? new Error(`it is required, but cannot run: ${error.message}`)
    : error;
};

for (const { name, story, minutes } of stories) {
  test(name, () => play(name, story).catch(neverSkip), minutes * 60_000);
}
