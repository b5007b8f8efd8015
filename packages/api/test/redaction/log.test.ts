import { expect, it } from '@jest/globals';
import { redactingLogger } from '../../src/redaction/log.js';

type Fields = Readonly<Record<string, unknown>>;

function openLog() {
  const lines: Fields[] = [];
  const create = (base: Fields): Parameters<typeof redactingLogger>[0] => {
    const write = (fields: Fields, message: string) => {
      lines.push({ ...base, ...fields, message });
    };
    return { debug: write, info: write, warn: write, error: write, fatal: write, child: create };
  };
  return { log: redactingLogger(create({})), lines };
}

it('cleans the strings of a line and of a child', () => {
  const { log, lines } = openLog();
  log.child({ from: 'https://a/hunter2' }).warn({ detail: 'token=hunter2', count: 2 }, 'Failed');
  expect(lines).toEqual([
    { from: 'https://a', detail: 'token=[redacted]', count: 2, message: 'Failed' },
  ]);
});

it('logs a clean copy of an error, of the same class and code', () => {
  const { log, lines } = openLog();
  const fields = { code: 2, cmd: 'sh -c a\nflash hunter2' };
  const err = Object.assign(new RangeError(`Command failed: ${fields.cmd}`), fields);
  log.error({ err }, 'Failed');

  const logged = lines[0]?.['err'] as Error;
  expect(logged).toBeInstanceOf(RangeError);
  expect(logged).toMatchObject({ message: 'sh failed', code: 2 });
  expect(`${logged.stack} ${JSON.stringify(logged)}`).not.toContain('hunter2');
  expect(err.message).toContain('hunter2');
});
