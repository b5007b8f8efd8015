import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { writeTimeline } from '../../src/demo/timeline.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'timeline-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const write = (page: string, cache: string) =>
  writeTimeline(page, undefined, { XDG_CACHE_HOME: cache });

describe('the timeline without --timeline', () => {
  it('replaces that of the last run', async () => {
    await write('earlier page', folder);
    const page = await write('later page', folder);
    expect(readdirSync(folder, { recursive: true })).toEqual([
      'gardener-inplace',
      'gardener-inplace/timeline.html',
    ]);
    expect(readFileSync(page, 'utf8')).toContain('later page');
  });

  it('is still written if there can be no cache folder', async () => {
    writeFileSync(join(folder, 'file'), '');
    const page = await write('some page', join(folder, 'file'));
    expect(readFileSync(page, 'utf8')).toContain('some page');
    rmSync(dirname(page), { recursive: true });
  });
});
