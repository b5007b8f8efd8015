import { expect, it } from '@jest/globals';
import { withFiles } from '../shoots.js';
import { extended, removing, shootOn, stored } from './objects.js';

it.each([
  ['removes a version in use', removing, [shootOn('10.1.0')], 1, /garden-dev\/shop/],
  ['removes an unused version', removing, [shootOn('11.0.0')], 0, /cloudprofile\/metal valid/],
  ['adds a version', extended, [shootOn('10.1.0')], 0, /cloudprofile\/metal valid/],
  ['comes without Shoots', removing, [], 0, /was not checked against the Shoots that use it/],
  ['does not change', stored, [], 0, /cloudprofile\/metal valid/],
])('validate judges a profile that %s', async (_, changed, shoots, code, text) => {
  expect(
    await withFiles('validate', [changed, ...shoots], '--old', [stored, ...shoots]),
  ).toMatchObject({ code, stdout: expect.stringMatching(text) });
});
