import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';

const root = join(import.meta.dirname, '../../..');
const folders = (parent: string): readonly string[] =>
  readdirSync(join(root, parent)).map((name) => `${parent}/${name}/test`);

/** Every file of every test in the repository. */
const files = ['packages', 'tests', 'tests/cluster', 'tools', 'examples']
  .flatMap(folders)
  .filter((folder) => existsSync(join(root, folder)))
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => `${folder}/${name}`),
  );

/** Stands in for code, or asks how it was called. */
const listensToCalls =
  /\bjest\s*\.\s*(?:fn|mock|unstable_mockModule|spyOn|replaceProperty)\b|\btoHaveBeen[A-Z]\w*\(|\.mock\.calls\b/;

/** What leaves no state behind that a test could look at. */
const leavesNoState: Readonly<Record<string, string>> = {
  'packages/admission/test/server.slow.test.ts':
    'the limit of four seconds, which nobody wants to wait for',
  'packages/cli/test/bad-versions/endpoint.ts':
    'a request on its way, which virtual time has to wait for',
  'packages/controller/test/calls/commands.test.ts':
    'the timeout of a command, which must not pass before the command has started',
  'packages/controller/test/calls/requests.test.ts':
    'a machine that sleeps, and the proxy variable of the process',
  'packages/controller/test/node-rollout-first-try.slow.test.ts':
    'what is written to standard error',
  'packages/controller/test/planner-facts.slow.test.ts':
    'what the planners are given, and how often they are asked',
  'packages/declared-features/test/usage/usage.test.ts': 'what an example prints',
  'packages/kube-runtime/test/client/connection-options.slow.test.ts':
    'how long a socket tries one address, which can not be read',
  'packages/kube-runtime/test/client/exec-plugin.test.ts':
    'a signal that would end the test itself',
  'packages/kube-runtime/test/client/plain-http.slow.test.ts': 'the resolver of the system',
  'packages/kube-runtime/test/client/watch.slow.test.ts':
    'the keep-alive of a socket, which can not be read',
  'packages/kube-runtime/test/informer/handlers.test.ts': 'what is written to standard error',
  'packages/node-update/test/pools/reports.test.ts': 'the random part of a pause',
  'packages/test-cluster/test/cluster.slow.test.ts': 'a warning of the process',
  'packages/validation/test/path/growth.test.ts': 'how much work a search takes',
  'tests/bench/test/measure.test.ts': 'the clock and the processor time of the process',
};

describe('the state of the world is asserted, not the calls', () => {
  it('in every test but those of what leaves no state', () => {
    const own = 'packages/kube-runtime/test/state-not-calls.test.ts';
    const matchingFiles = files.filter(
      (file) => file !== own && listensToCalls.test(readFileSync(join(root, file), 'utf8')),
    );
    expect(matchingFiles.toSorted()).toEqual(Object.keys(leavesNoState));
  });

  it.each([
    'jest.fn()',
    'jest.mock("x")',
    'jest.spyOn(a, "b")',
    'expect(f).toHaveBeenCalledWith(1)',
    'f.mock.calls',
  ])('and %s is what that looks like', (text) => expect(text).toMatch(listensToCalls));
});
