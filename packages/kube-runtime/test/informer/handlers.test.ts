import { runInNewContext } from 'node:vm';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import type { ChangeHandlers, InformerOptions } from '../../src/index.js';
import { page, play } from '../support/play-informer.js';
import { node, type Node } from '../support/resources.js';

afterEach(() => {
  jest.restoreAllMocks();
});

const error = new Error('no rack');
const fail = (): never => {
  throw error;
};
const ignore = (): void => undefined;

/** Adds, changes and deletes a node. Returns what was printed, and the changes that were seen. */
async function playChanges(handlers: ChangeHandlers<Node>, options: InformerOptions<Node> = {}) {
  const printed: unknown[][] = [];
  jest.spyOn(console, 'error').mockImplementation((...line) => printed.push(line));
  const { informer, clock, current, told } = await play([page('10')], options);
  informer.onChange(handlers);
  current().send({ type: 'ADDED', object: node('a', '11') });
  current().send({ type: 'MODIFIED', object: node('a', '12') });
  current().send({ type: 'DELETED', object: node('a', '13') });
  await clock.advance(0);
  return { printed, told };
}

const allChanges = ['added a@11', 'updated a 11→12', 'deleted a@13'];
const heading = 'A handler, indexer or transform of the informer for nodes failed:';

describe.each<[string, ChangeHandlers<Node>, InformerOptions<Node>]>([
  ['added', { added: fail }, {}],
  ['updated', { updated: fail }, {}],
  ['deleted', { deleted: fail }, {}],
  ['an async handler', { added: async () => fail() }, {}],
  [
    'a promise of another realm',
    { added: () => runInNewContext('Promise.reject(error)', { error }) },
    {},
  ],
  ['an indexer', { added: ignore }, { indexers: { rack: fail } }],
  ['a transform', { added: ignore }, { transform: fail }],
])('the error of %s', (_, handlers, options) => {
  it('is printed, and the informer goes on', async () => {
    const { printed, told } = await playChanges(handlers, options);
    expect(printed).toContainEqual([heading, error]);
    expect(told).toEqual(allChanges);
  });

  it('goes only to onHandlerError if there is one', async () => {
    const errors: unknown[] = [];
    const onHandlerError = (each: unknown) => errors.push(each);
    const { printed } = await playChanges(handlers, { ...options, onHandlerError });
    expect(errors).toContain(error);
    expect(printed).toEqual([]);
  });

  it('is printed if onHandlerError throws', async () => {
    const { printed, told } = await playChanges(handlers, { ...options, onHandlerError: fail });
    expect(printed).toContainEqual([heading, error]);
    expect(told).toEqual(allChanges);
  });
});

describe('onChange', () => {
  class WithHelper {
    added() {
      this.enqueue();
    }
    enqueue() {}
  }
  class Misnamed {
    onAdd() {}
  }
  const none = 'onChange: expected an object with at least one of added, updated and deleted';

  it.each<[string, unknown, string]>([
    ['nothing', undefined, none],
    ['null', null, none],
    ['a function', ignore, none],
    ['an empty object', {}, none],
    ['only undefined handlers', { added: undefined }, none],
    ['a class without handlers', new Misnamed(), none],
    ['a misnamed handler', { add: ignore }, 'onChange: unknown handler "add"'],
    ['one misnamed of two', { added: ignore, onDelete: ignore }, 'unknown handler "onDelete"'],
    ['a string', { added: ignore, updated: 'enqueue' }, 'onChange: updated must be a function'],
    ['the result of a call', { deleted: Promise.resolve() }, 'deleted must be a function'],
  ])('refuses %s', async (_, handlers, message) => {
    const { informer } = await play([page('10')]);
    const subscribe = () => informer.onChange(handlers as never);
    expect(subscribe).toThrow(TypeError);
    expect(subscribe).toThrow(message);
  });

  it.each<[string, object]>([
    ['one handler', { deleted: ignore }],
    ['an undefined handler beside another', { added: ignore, updated: undefined }],
    ['an object with state', { count: 0, added: ignore }],
    ['a class with a helper', new WithHelper()],
  ])('accepts %s', async (_, handlers) => {
    expect(await playChanges(handlers)).toEqual({ printed: [], told: allChanges });
  });
});
