import { basename } from 'node:path';
import { afterAll, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { followLinks, readPages, startSite } from './built-site.js';
import {
  checkBadInput,
  checkExamples,
  checkOwnShoot,
  sendBadEvents,
  stepThroughUpdate,
} from './interactive-pages.js';
import { type Reader, readSite, type Screen, screenshotPath } from './reader.js';

jest.setTimeout(1_200_000);

const desktop: Screen = { width: 1400, colorScheme: 'light' };
const phone: Screen = { width: 360, colorScheme: 'dark' };

let site: ReturnType<typeof startSite>;
beforeAll(async () => {
  site = startSite();
  await site.url;
});
afterAll(() => site.stop());

test('every link leads to a page and an anchor', () => {
  const links = followLinks();
  expect(links.filter(({ exists }) => !exists)).toEqual([]);
  expect(links).toContainEqual({ page: 'monitor.html', href: '#inplacenodefailed', exists: true });
});

const searches = [
  ['label state machine', 'libraries/node-state.html'],
  ['PODS_NOT_STARTING', 'reference/codes.html#row-pods_not_starting'],
  ['judgeShoot', 'reference/api/validation.html#judgeshoot'],
  ['node stuck draining', 'troubleshoot.html'],
  ['stop a rollout', 'control/pause.html'],
  ['draining node back', 'control/pause.html'],
  ['differences between kinds of pool', 'reference/kinds-of-pool.html'],
  ['notify slack', 'control/checks-and-hooks.html'],
  ['maintenance window', 'control/policy.html'],
  ['PDB', 'control/drains.html'],
  ['kured', 'without-gardener/kured.html'],
] as const;

async function search({ page, open, screenshot }: Reader): Promise<void> {
  for (const [words, path] of searches) {
    await open('');
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill(words);
    const result = page.locator(`.results li:nth-child(-n+5) a[href*="${path}"]`).first();
    await result.waitFor();
    await screenshot('search');
    await result.click();
    await page.waitForURL(({ href }) => href.includes(path));
  }
}

async function drawDiagrams({ page, open, screenshot }: Reader): Promise<void> {
  const paths = [...readPages()]
    .filter(([, html]) => html.includes('<figure class="diagram"'))
    .map(([path]) => path);
  expect(paths).toEqual(expect.arrayContaining(['how-it-works.html', 'control/health.html']));
  for (const path of paths) {
    await open(path);
    for (const figure of await page.locator('figure.diagram').all()) {
      await figure.locator('svg').first().waitFor();
    }
    await screenshot(basename(path, '.html'));
  }
}

async function lookUpFunction({ page, open }: Reader): Promise<void> {
  await open('reference/apis.html');
  await page.locator('main').getByRole('link', { name: 'judgeShoot', exact: true }).click();
  await page.locator('h2#judgeshoot').waitFor();
  await page.locator('main').getByRole('link', { name: 'JudgeShootOptions' }).first().click();
  expect(await page.locator('#judgeshootoptions ~ table').first().innerText()).toContain('strict?');
}

async function browseExports({ page, open }: Reader): Promise<void> {
  await open('reference/apis.html');
  await page.locator('#gardener-inplacevalidation ~ p a').first().click();
  const firstGroup = page.locator('.tsd-member-group').first();
  expect({
    heading: await firstGroup.locator('h2').textContent(),
    firstExport: await firstGroup.locator('.tsd-member-summary-name > a').first().textContent(),
  }).toEqual({ heading: 'Judge a Shoot', firstExport: 'judgeShoot' });
  await page.locator('.tsd-comment').getByRole('link', { name: 'judgeShoot' }).first().click();
  await page.getByRole('heading', { name: 'Function judgeShoot' }).waitFor();
  expect(await page.locator('.col-content').innerText()).toContain(
    'Decides whether a Shoot may be created or updated',
  );
}

async function showHomePage({ page, open, waitUntil, screenshot }: Reader): Promise<void> {
  await open('');
  await waitUntil(
    'the timeline has loaded',
    `document.querySelector('main img[alt^="Timeline"]').naturalWidth > 0`,
  );
  expect(await page.locator('main').innerText()).not.toContain('All pages');
  await screenshot('home');
}

describe.each([desktop, phone])('at $width pixels', (screen) => {
  test.each([
    ['one of the first five results of a search leads to the page', search],
    ['the home page has the timeline, and leaves the list of pages to the sidebar', showHomePage],
    ['every diagram is drawn', drawDiagrams],
    ['the API reference leads from a function to its options', lookUpFunction],
    ['the list of every export is grouped by purpose', browseExports],
    ['each example Shoot gets its verdict, impact and path', checkExamples],
    [
      'a pasted Shoot is judged only against objects that belong to it, and is not stored',
      checkOwnShoot,
    ],
    ["a bad Shoot gets the library's message, and stays text", checkBadInput],
    [
      'a node fails, is retried and returns to service, with a patch for each step',
      stepThroughUpdate,
    ],
    ["a bad event or target gets the library's message, and stays text", sendBadEvents],
  ])('%s', async (_, work) => readSite(await site.url, screen, work));
});

const manualPages = (): string[] =>
  [...readPages().keys()].filter((path) => !/^(repository\/|404)/.test(path));

/**
 * Runs in the browser: the samples that scroll sideways, and the rows of tables or drawings that
 * are wrapped.
 */
const findBrokenSamples = String.raw`[
  ...[...document.querySelectorAll('.vp-doc pre.shiki')].filter((sample) => sample.scrollWidth > sample.clientWidth),
  ...[...document.querySelectorAll('.vp-doc pre .line')]
    .filter((line) => /\S {2,}\S.* {2,}\S|[│─]/.test(line.textContent))
    .filter((line) => line.offsetHeight > parseFloat(getComputedStyle(line).lineHeight)),
].map((element) => element.textContent)`;

test('every sample of the manual is whole on a desktop', async () =>
  readSite(await site.url, desktop, async ({ page, open, screenshot }) => {
    const broken: string[] = [];
    for (const path of manualPages()) {
      await open(path);
      for (const width of [1280, 1920, desktop.width]) {
        await page.setViewportSize({ width, height: 800 });
        broken.push(
          ...(await page.evaluate<string[]>(findBrokenSamples)).map(
            (text) => `${path} at ${width} pixels: ${text}`,
          ),
        );
      }
      if (path.startsWith('start/')) await screenshot(basename(path, '.html'));
    }
    expect(broken).toEqual([]);
  }));

/** Runs in the browser: whether the element is on the screen, and no bar covers it. */
const isInSight = (id: string): string => `{
  const element = document.getElementById('${id}');
  const { left, bottom } = element.getBoundingClientRect();
  element.contains(document.elementFromPoint(left + 5, bottom - 20));
}`;

describe.each([
  [360, 'menu'],
  [1279, 'menu'],
  [1280, 'menu'],
  [1366, 'menu'],
  [1399, 'menu'],
  [1400, 'outline'],
])('at %i pixels', (width, form) => {
  test(`the ${form} leads to a heading of the page`, async () =>
    readSite(await site.url, { ...desktop, width }, async ({ page, open, waitUntil }) => {
      await open('control/health.html');
      const menu = page.getByRole('button', { name: 'On this page' });
      const outline = page.locator('.VPDocAsideOutline');
      await page.locator('.VPDocAsideOutline.has-outline').waitFor({ state: 'attached' });
      expect({ menu: await menu.isVisible(), outline: await outline.isVisible() }).toEqual({
        menu: false,
        outline: false,
        [form]: true,
      });
      if (form === 'menu') await menu.click();
      const link = page.locator('.outline-link:visible', { hasText: 'Unhealthy nodes' });
      // A trial click waits until the menu has opened. A picture of the full page would close it
      // again.
      await link.click({ trial: true });
      await page.screenshot({ path: screenshotPath('outline', width) });
      await link.click();
      await waitUntil('the heading is in sight', isInSight('unhealthy-nodes'));
    }));
});

test('every page of the manual fits a phone', async () =>
  readSite(await site.url, phone, async ({ open, fitsScreen }) => {
    const tooWide: string[] = [];
    for (const path of manualPages()) {
      await open(path);
      if (!(await fitsScreen())) tooWide.push(path);
    }
    expect(tooWide).toEqual([]);
  }));
