import { describe, expect, it } from '@jest/globals';
import { requireKeptFields } from '../../src/input/client-classes.js';

/** An object whose class, like one of the client's, can hold only the `known` fields. */
function typed(known: readonly string[], members: object = {}): object {
  class Generated {
    static getAttributeTypeMap = () => known.map((name) => ({ name }));
    readonly other = undefined;
  }
  return Object.assign(new Generated(), members);
}

const paths = [['spec', 'volumes', 'newer']];

describe('requireKeptFields', () => {
  it.each([
    ['the last field', { spec: { volumes: [{}, typed(['name'])] } }],
    ['a field on the way', { spec: typed(['containers']) }],
  ])('throws on every call if a class lacks %s', (_, object) => {
    const check = () => requireKeptFields(object, paths);
    expect(check).toThrow(TypeError);
    expect(check).toThrow(/drops spec\.volumes\.newer.*raw JSON.*kubectl get -o json/);
  });

  it.each([
    ['raw JSON without the field', { spec: { volumes: [{}] } }],
    ['raw JSON with a member named constructor', { spec: { constructor: 'x' } }],
    ['a class that has the field', { spec: { volumes: [typed(['newer'])] } }],
    ['a field that was set by hand', { spec: { volumes: [typed([], { newer: 1 })] } }],
    ['an object without the owner of the field', { spec: typed(['volumes']) }],
  ])('accepts %s', (_, object) => {
    expect(() => requireKeptFields(object, paths)).not.toThrow();
  });
});
