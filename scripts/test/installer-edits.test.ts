import { describe, expect, it } from '@jest/globals';
import {
  addDependencies,
  overrideInManifest,
  overrideInWorkspace,
  updateDependencies,
} from '../installer/edits.mjs';

const ours = { '@s/a': 'file:a' };
const line = "'@s/a': 'file:a'";

describe('an override in pnpm-workspace.yaml changes nothing else', () => {
  it.each([
    ['in a new file', '', `overrides:\n  ${line}\n`],
    [
      'without a final line break',
      'packages: [ "a" ]   # why',
      `packages: [ "a" ]   # why\noverrides:\n  ${line}\n`,
    ],
    [
      'among others',
      'overrides: # a\n    # b\n    ms: "2"\n\nx: 1\n',
      `overrides: # a\n    ${line}\n    # b\n    ms: "2"\n\nx: 1\n`,
    ],
    ['under an empty heading', 'overrides:\nx: 1\n', `overrides:\n  ${line}\nx: 1\n`],
    ['in empty braces', 'overrides: {}\n', `overrides: {${line}}\n`],
    ['in braces', 'overrides: { ms: 2 }\n', `overrides: { ${line}, ms: 2 }\n`],
    [
      'in place of an earlier one',
      'overrides:\n  "@s/a": file:old # why\n',
      `overrides:\n  "@s/a": 'file:a' # why\n`,
    ],
    ['with CRLF', 'overrides:\r\n  ms: 2\r\n', `overrides:\r\n  ${line}\r\n  ms: 2\r\n`],
  ])('%s', (_title, before, after) => {
    expect(overrideInWorkspace(before, ours)).toBe(after);
  });

  it.each([
    '{ packages: [a] }',
    'x: &x { ms: 2 }\noverrides: *x\n',
    'overrides: &x\n  ms: 2\ncatalog: *x\n',
  ])('or is refused: %j', (text) => {
    expect(() => overrideInWorkspace(text, ours)).toThrow('Cannot add overrides');
  });
});

describe('package.json', () => {
  const old = { '@s/a': 'file:old' };

  it.each([
    [{}, false, { dependencies: ours }],
    [{}, true, { devDependencies: ours }],
    [{ dependencies: old }, true, { dependencies: ours }],
    [{ optionalDependencies: old }, false, { optionalDependencies: ours }],
    [
      { devDependencies: { ...old, ms: '2' } },
      false,
      { dependencies: ours, devDependencies: { ms: '2' } },
    ],
  ])('%j, with --save-dev %s, becomes %j', (before, isDev, after) => {
    expect(JSON.parse(addDependencies(JSON.stringify(before), ours, isDev))).toEqual(after);
  });

  it('keeps its indentation and line breaks', () => {
    expect(addDependencies('{\r\n\t"name": "a"\r\n}', ours, false)).toBe(
      '{\r\n\t"name": "a",\r\n\t"dependencies": {\r\n\t\t"@s/a": "file:a"\r\n\t}\r\n}',
    );
  });

  it('keeps its own overrides and settings', () => {
    const edited = overrideInManifest(
      JSON.stringify({ pnpm: { overrides: { ms: '2' }, other: true } }),
      ours,
    );
    expect(JSON.parse(edited)).toEqual({ pnpm: { overrides: { ms: '2', ...ours }, other: true } });
  });

  it('of another member changes only if it has the package', () => {
    expect(JSON.parse(updateDependencies(JSON.stringify({ devDependencies: old }), ours))).toEqual({
      devDependencies: ours,
    });
    expect(updateDependencies('{ "files": ["a"] }', ours)).toBe('{ "files": ["a"] }');
  });
});
