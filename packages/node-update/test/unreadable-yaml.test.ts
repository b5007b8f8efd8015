import { expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import {
  annotationsOf,
  config,
  runUntilIdle,
  secretName,
  secretOf,
  settledNode,
  textFile,
} from './fixture.js';

const brokenSecret = (text: string) => nodeAgentSecretOf(config(), { name: secretName, text });

it.each(['*TOPSECRET', '|TOPSECRET', '"TOPSECRET\\q"', '@TOPSECRET'])(
  'the value %s does not reach the Node',
  async (value) => {
    const memory = await settledNode();
    memory.setSecret(brokenSecret(`spec:\n  password: ${value}\n`));
    await runUntilIdle(memory);
    expect(annotationsOf(memory)[marks.heldBack]).toMatch(
      /^PARSE: the text is not YAML: [a-z ,;*]+( at line 2, column \d+)?$/,
    );
  },
);

it.each(['[', '- ', '{a: '])(
  'a Secret that repeats "%s" is refused before the parser runs out of stack',
  async (level) => {
    const memory = await settledNode();
    memory.setSecret(brokenSecret(level.repeat(2000)));
    await runUntilIdle(memory);
    expect(annotationsOf(memory)[marks.heldBack]).toMatch(
      /^PARSE: the text is not YAML: the YAML is nested too deeply at line 1/,
    );
  },
);

it('the Node stops naming the error of a config once a newer one is being applied', async () => {
  const memory = await settledNode();
  memory.setSecret(brokenSecret('{'));
  await runUntilIdle(memory);
  expect(annotationsOf(memory)[marks.heldBack]).toMatch(/^PARSE/);

  memory.setSecret(secretOf(config({ files: [textFile('/etc/new', 'new')] })));
  const down = new AbortController();
  const { files } = memory.ports;
  const write: typeof files.write = async (path, ...rest) => {
    if (path === '/etc/new') down.abort(new Error('the agent stops before the config is applied'));
    down.signal.throwIfAborted();
    await files.write(path, ...rest);
  };
  await runUntilIdle(
    { ...memory, ports: { ...memory.ports, files: { ...files, write } } },
    { signal: down.signal },
  );
  expect([down.signal.aborted, annotationsOf(memory)[marks.heldBack]]).toEqual([true, undefined]);
});
