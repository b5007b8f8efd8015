import { describe, expect, it } from '@jest/globals';
import { judgeShoot } from '../src/index.js';
import { shoot } from './builders.js';

const judge = (others: object) =>
  judgeShoot({ shoot: shoot(), ...others }, { now: '2026-03-01T00:00:00Z' });

describe('the request of judgeShoot', () => {
  it.each([
    ['cloudprofile', 'cloudProfile'],
    ['profile', 'cloudProfile'],
    ['oldShoot', 'old'],
    ['oldObject', 'old'],
    ['previous', 'old'],
    ['shootOld', 'old'],
    ['shoot_old', 'old'],
    ['OLD', 'old'],
    ['shootCurrent', 'old'],
    ['oldshoot', 'old'],
    ['prevShoot', 'old'],
  ])('refuses %s, which would turn off the rules about %s', (given, meant) => {
    expect(() => judge({ [given]: {} })).toThrow(
      new TypeError(`unknown key "${given}": did you mean "${meant}"?`),
    );
  });

  it.each([
    [{ customRules: [] }, ['customRules']],
    [
      { folder: 'shoots', threshold: 1, preview: true, concurrent: 2 },
      ['folder', 'threshold', 'preview', 'concurrent'],
    ],
    [{ old: undefined, oldObject: null }, ['oldObject']],
    [{ uid: undefined }, []],
  ])('warns of the other keys of %j, which do not change the verdict', (others, keys) => {
    const plain = judge({});
    const warnings = keys.map((key) => `the key "${key}" is unknown, and has no effect`);
    expect(judge(others)).toEqual({ ...plain, warnings: [...warnings, ...plain.warnings!] });
  });
});
