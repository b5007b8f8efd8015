import { expect, it } from '@jest/globals';
import { commandsFor } from '../../src/output/advised-commands.js';

it.each([
  { given: '/etc/admin.conf', advised: '/etc/admin.conf' },
  { given: 'users:\n- user:\n    token: hunter2\n', advised: 'FILE' },
  { given: '{"users":[{"user":{"token":"hunter2"}}]}', advised: 'FILE' },
])('advice repeats the kubeconfig $given as $advised', ({ given, advised }) => {
  const flags = { kubeconfig: given, 'target-kubeconfig': given };
  expect(commandsFor({ flags }).retry(['a'])).toBe(
    `kubectl inplace retry a --kubeconfig ${advised} --target-kubeconfig ${advised}`,
  );
});
