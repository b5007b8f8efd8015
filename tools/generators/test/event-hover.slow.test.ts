import { fileURLToPath } from 'node:url';
import { transitions } from '@gardener-inplace/node-state';
import { expect, it } from '@jest/globals';
import ts from 'typescript';

const senders: Readonly<Record<string, string>> = {
  orchestrator: 'Your controller',
  agent: "The node's agent",
  user: "A user's tool",
};
const senderOf = new Map(
  transitions.flatMap(({ on, by }) =>
    senders[by] === undefined ? [] : [[on, senders[by]] as const],
  ),
);

it('an editor says of each event who sends it, and when', () => {
  const file = fileURLToPath(new URL('hovered.ts', import.meta.url));
  const calls = [...senderOf.keys()].map((event) => `transitionNode({}, '${event}', { now: '' });`);
  const text = ["import { transitionNode } from '@gardener-inplace/node-state';", ...calls].join(
    '\n',
  );
  const readFile = (name: string): string | undefined =>
    name === file ? text : ts.sys.readFile(name);
  const editor = ts.createLanguageService({
    ...ts.sys,
    readFile,
    useCaseSensitiveFileNames: () => true,
    getCompilationSettings: () => ({
      module: ts.ModuleKind.NodeNext,
      customConditions: ['@gardener-inplace/source'],
      strict: true,
      types: [],
      lib: ['lib.es2022.d.ts'],
    }),
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => [file],
    getScriptVersion: () => '1',
    getScriptSnapshot: (name) => ts.ScriptSnapshot.fromString(readFile(name) ?? ''),
  });
  const hovers = calls.map((call) =>
    ts.displayPartsToString(editor.getQuickInfoAtPosition(file, text.indexOf(call))?.documentation),
  );
  expect(hovers.map((hover) => hover.replaceAll('\n', ' '))).toEqual(
    [...senderOf.values()].map((sender) =>
      expect.stringMatching(`^${sender} sends this.* (when|once|to|in place) `),
    ),
  );
  expect(new Set(hovers).size).toBe(22);
});
