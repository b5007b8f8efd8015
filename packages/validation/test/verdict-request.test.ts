import { expect, it } from '@jest/globals';
import { judgeShoot } from '../src/index.js';
import { pool, shoot } from './builders.js';

const stored = shoot({ pools: [pool({ minimum: 1, maximum: 2 })] });
const judge = (others: object) =>
  judgeShoot({ old: stored, shoot: stored, ...others }, { now: '2026-03-01T00:00:00Z' });

it.each([
  ['cloudprofile', 'did you mean "cloudProfile"?'],
  ['OLD', 'did you mean "old"?'],
  ['oldObject', 'use one of shoot, old, cloudProfile, userInfo'],
  ['rules', 'use one of shoot, old, cloudProfile, userInfo'],
])('judgeShoot throws for the key %s, which would turn a check off', (key, help) => {
  expect(() => judge({ [key]: {} })).toThrow(new TypeError(`unknown key "${key}": ${help}`));
});

it('judgeShoot ignores a key without a value', () => {
  expect(judge({ uid: undefined }).allowed).toBe(true);
});
