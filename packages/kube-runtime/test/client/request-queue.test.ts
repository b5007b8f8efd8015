import { EventEmitter } from 'node:events';
import type { ClientRequest } from 'node:http';
import { describe, expect, it } from '@jest/globals';
import { RequestQueue } from '../../src/client/request-queue.js';

/** Plays steps such as `add a` on a queue with one place. Returns the state of each request. */
async function play(steps: readonly string[]): Promise<Record<string, string>> {
  const queue = new RequestQueue(1);
  const states: Record<string, string> = {};
  const requests = new Map<string, { events: EventEmitter; caller: AbortController }>();

  function add(name: string): void {
    const events = Object.assign(new EventEmitter(), { destroy: () => undefined });
    const caller = new AbortController();
    requests.set(name, { events, caller });
    states[name] = 'waiting';
    const send = () => {
      if (name === 'broken') throw new Error('unsendable');
      states[name] = 'sent';
      return events as unknown as ClientRequest;
    };
    queue.add({ signal: caller.signal, isWatch: name === 'watch' }, send, ({ message }) => {
      states[name] = message;
    });
  }

  for (const step of steps) {
    const [action, name = ''] = step.split(' ');
    if (action === 'add') add(name);
    if (action === 'end') requests.get(name)?.events.emit('close');
    if (action === 'abort') requests.get(name)?.caller.abort();
    if (action === 'close') queue.close();
    await new Promise(setImmediate);
  }
  return states;
}

const closed = 'the client is closed';

describe('RequestQueue', () => {
  it.each<[string, readonly string[], Record<string, string>]>([
    [
      'starts requests in order, as places become free',
      ['add a', 'add b', 'add c', 'end a'],
      { a: 'sent', b: 'sent', c: 'waiting' },
    ],
    ['lets a watch pass', ['add a', 'add watch'], { a: 'sent', watch: 'sent' }],
    ['gives a watch no place', ['add watch', 'add a'], { watch: 'sent', a: 'sent' }],
    [
      'frees the place of an aborted request',
      ['add a', 'add b', 'abort a'],
      { a: 'aborted', b: 'sent' },
    ],
    [
      'never sends a request that was aborted while it waited',
      ['add a', 'add b', 'abort b', 'end a'],
      { a: 'sent', b: 'aborted' },
    ],
    [
      'frees the place of a request that cannot be sent',
      ['add broken', 'add a'],
      { broken: 'unsendable', a: 'sent' },
    ],
    [
      'cancels on close all that has not ended',
      ['add a', 'end a', 'add b', 'add c', 'add watch', 'close'],
      { a: 'sent', b: closed, c: closed, watch: closed },
    ],
  ])('%s', async (_, steps, expected) => {
    expect(await play(steps)).toEqual(expected);
  });
});
