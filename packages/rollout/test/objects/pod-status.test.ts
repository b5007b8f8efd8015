import { describe, expect, it } from '@jest/globals';
import { isRejected, wasEndedByReboot } from '../../src/objects/pod-status.js';

describe('a container that exited', () => {
  it.each([
    { exit: { exitCode: 255, reason: 'Unknown' }, byReboot: true },
    { exit: { exitCode: 255 }, byReboot: true },
    { exit: { exitCode: 255, reason: 'Error' }, byReboot: false },
    { exit: { exitCode: 137, reason: 'Unknown' }, byReboot: false },
  ])('with $exit was ended by a reboot: $byReboot', ({ exit, byReboot }) => {
    expect(wasEndedByReboot(exit)).toBe(byReboot);
  });
});

describe('a pod', () => {
  const message = 'Pod was rejected: no room';

  it.each([
    { rule: 'is rejected by its reason', status: { reason: 'OutOfcpu' }, rejected: true },
    { rule: 'is rejected by its message', status: { reason: 'Evicted', message }, rejected: true },
    { rule: 'is not rejected by any failure', status: { reason: 'Evicted' }, rejected: false },
    {
      rule: 'is not rejected by a node that shuts down',
      status: { reason: 'NodeShutdown', message },
      rejected: false,
    },
    {
      rule: 'is not rejected unless it has failed',
      status: { phase: 'Pending' as const, message },
      rejected: false,
    },
  ])('$rule', ({ status, rejected }) => {
    expect(isRejected({ status: { phase: 'Failed', ...status } })).toBe(rejected);
  });
});
