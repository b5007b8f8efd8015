import type { Mutation } from './bundle.js';

export interface SeededBug extends Mutation {
  readonly name: string;
  /** The case that must fail with this bug, and the problem that it must report. */
  readonly caughtBy: string;
  readonly problem: RegExp;
}

/** Bugs that are put into a copy of the agent on every run, to show that the cases can fail. */
export const seededBugs: readonly SeededBug[] = [
  {
    name: 'no-fsync-of-files',
    file: 'adapters/rooted-files.ts',
    replace: 'await file.sync();',
    by: "if (!path.includes('/opt/bin/')) await file.sync();",
    caughtBy: 'kubelet/boot-old/after:run:systemctl:restart:kubelet.service:1',
    problem: /^\/opt\/bin\/kubelet: expected/,
  },
  {
    name: 'no-fsync-after-removal',
    file: 'adapters/rooted-files.ts',
    replace: 'await remove(localPath);',
    by: 'return remove(localPath);',
    caughtBy: 'reverted/kill/after:run:systemctl:restart:second.service:1',
    problem: /^\/etc\/second.conf is not synced/,
  },
  {
    name: 'command-runs-twice',
    file: 'adapters/command-runner.ts',
    replace: 'if (trace?.result === undefined)',
    by: 'if (trace?.result !== undefined) return {};\nif (trace?.result === undefined)',
    caughtBy: 'system/kill/after:command:begin:1.1.0:1',
    problem: /ran again although its end was known/,
  },
  {
    name: 'wrong-key',
    file: 'adapters/certificate-requests.ts',
    replace: "'pkcs8', keys.privateKey",
    by: "'pkcs8', (await crypto.subtle.generateKey(algorithm, true, ['sign'])).privateKey",
    caughtBy: 'ca/kill/after:link:state/agent.lock:1',
    problem: /has a certificate for another key/,
  },
  {
    name: 'lock-draft-stays',
    file: 'adapters/agent-lock.ts',
    replace: 'await removeLeftovers(path);',
    by: ';',
    caughtBy: 'key/kill/after:link:state/agent.lock:1',
    problem: /agent\.lock\.\d+ was left behind/,
  },
];
