import { marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { leaveNode } from '../../src/install/leave-node.js';

it("advises removing the attempt only if the node's last update has not failed", async () => {
  const [, command, conditionalCommand] = (await leaveNode(undefined))?.split('\n') ?? [];
  expect(command).toContain(`help: kubectl annotate node NAME ${marks.agentProblems}-`);
  expect(command).not.toContain(`${marks.attempt}-`);
  expect(conditionalCommand).toBe(
    `  help: unless its last update has failed, also run kubectl annotate node NAME ${marks.attempt}-`,
  );
});
