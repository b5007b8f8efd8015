import { expect, it } from '@jest/globals';
import { isShortName } from '../../src/rules/string-formats.js';

it.each([
  { name: 'a', isValid: true },
  { name: 'fifteen-letters', isValid: true },
  { name: 'sixteen-letters1', isValid: false },
  { name: '', isValid: false },
  { name: 'Worker', isValid: false },
  { name: 'worker-', isValid: false },
])('isShortName($name) is $isValid', ({ name, isValid }) => {
  expect(isShortName(name)).toBe(isValid);
});
