import { expect, it } from '@jest/globals';
import { type JsonSchema, openSchema } from '../../src/index.js';

const closed = { type: 'object', additionalProperties: false };
const open = { type: 'object' };
const stringMap = { type: 'object', additionalProperties: { type: 'string' } };

it.each([
  { title: 'allows unknown fields at the top', schema: closed, expected: open },
  {
    title: 'allows unknown fields in properties and in lists of schemas',
    schema: { properties: { spec: closed }, anyOf: [closed] },
    expected: { properties: { spec: open }, anyOf: [open] },
  },
  { title: 'still checks the values of a map', schema: stringMap, expected: stringMap },
])('openSchema $title', ({ schema, expected }) => {
  expect(openSchema(schema as JsonSchema)).toEqual(expected);
});
