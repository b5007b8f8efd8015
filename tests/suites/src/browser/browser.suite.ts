import { afterAll, expect, jest, test } from '@jest/globals';
import { createUndo } from '@gardener-inplace-tests/cluster';
import { Unavailable } from '../checks/check.js';
import { givenOptions } from '../command.js';
import { compiled } from '../compiled.js';
import { answers } from './answers.js';
import { bundle } from './bundle.js';
import { findChromium } from './chromium.js';
import type { BrowserOptions } from './command.js';
import { dashboardProblems, dashboardWindows } from './dashboard.js';
import { entries } from './entries.js';
import { pageScript, serve } from './page.js';
import { timelineProblems, timelines } from './timeline.js';
import { visit, withPage } from './visit.js';

jest.setTimeout(600_000);

const undo = createUndo();
afterAll(() => undo.run());

const chromiumSearch = findChromium({ install: givenOptions<BrowserOptions>().install === true });

function chromium(): string {
  if ('missing' in chromiumSearch) throw new Unavailable(chromiumSearch.missing);
  return chromiumSearch.executable;
}

for (const { name, lines, ceiling } of entries) {
  test(`bundle: ${name}`, async () => {
    const { gzipBytes, problems } = await bundle(lines);
    console.log(`${name}: ${gzipBytes} bytes gzip${ceiling === undefined ? '' : ` of ${ceiling}`}`);
    expect(problems).toEqual([]);
    expect(gzipBytes).toBeLessThanOrEqual(ceiling ?? Infinity);
  });
}

test('the pure packages answer in chromium, under a policy that lets no text become code', async () => {
  const executable = chromium();
  const { code, problems } = await bundle(pageScript(compiled('browser/answers')));
  expect(problems).toEqual([]);
  const site = await serve(code);
  await undo.add(() => site.close());
  const { title, complaints } = await visit(executable, site.url);
  // The page tries once on purpose whether text becomes code, and the console tells it.
  const attempt = complaints.findIndex((complaint) => /TrustedScript|unsafe-eval/.test(complaint));
  expect(complaints.filter((_, index) => index !== attempt)).toEqual([]);
  expect(JSON.parse(title)).toEqual({
    isStrict: true,
    answers: JSON.parse(JSON.stringify(answers())),
  });
});

for (const timeline of timelines) {
  test(`the timeline is readable in chromium: ${timeline.name}`, async () => {
    expect(await withPage(chromium(), (page) => timelineProblems(page, timeline))).toEqual([]);
  });
}

for (const size of dashboardWindows) {
  test(`the dashboard example works in chromium at ${size.width} pixels`, async () => {
    expect(await withPage(chromium(), (page) => dashboardProblems(page, size))).toEqual([]);
  });
}
