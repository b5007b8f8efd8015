import { basename } from 'node:path';
import { afterAll, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { followLinks, readPages, startSite } from './built-site.js';
import { checkBadInput, checkExamples, checkOwnShoot, sendBadEvents, stepThroughUpdate } from './interactive-pages.js';
import { type Reader, readSite, type Screen } from './reader.js';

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
  ['judgeShoot', 'reference/apis.html#row-judgeshoot'],
  ['node stuck draining', 'troubleshoot.html'],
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
  const paths = [...readPages()].filter(([, html]) => html.includes('<figure class="diagram"')).map(([path]) => path);
  expect(paths).toEqual(expect.arrayContaining(['concepts/components.html', 'concepts/life-of-a-node.html', 'concepts/bad-versions.html']));
  for (const path of paths) {
    await open(path);
    for (const figure of await page.locator('figure.diagram').all()) await figure.locator('svg').first().waitFor();
    await screenshot(basename(path, '.html'));
  }
}

async function lookUpFunction({ page, open }: Reader): Promise<void> {
  await open('reference/apis.html');
  await page.locator('#gardener-inplacevalidation ~ p a').first().click();
  await page.locator('.tsd-comment').getByRole('link', { name: 'judgeShoot' }).first().click();
  await page.getByRole('heading', { name: 'Function judgeShoot' }).waitFor();
  expect(await page.locator('.col-content').innerText()).toContain('Decides whether a Shoot may be created or updated');
}

describe.each([desktop, phone])('at $width pixels', (screen) => {
  test.each([
    ['one of the first five results of a search leads to the page', search],
    ['every diagram is drawn', drawDiagrams],
    ['the API reference explains a function', lookUpFunction],
    ['each example Shoot gets its verdict, impact and path', checkExamples],
    ['a pasted Shoot is judged only against objects that belong to it, and is not stored', checkOwnShoot],
    ["a bad Shoot gets the library's message, and stays text", checkBadInput],
    ['a node fails, is retried and returns to service, with a patch for each step', stepThroughUpdate],
    ["a bad event or target gets the library's message, and stays text", sendBadEvents],
  ])('%s', async (_, work) => readSite(await site.url, screen, work));
});

test('every page of the manual fits a phone', async () =>
  readSite(await site.url, phone, async ({ open, fitsScreen }) => {
    const tooWide: string[] = [];
    for (const path of [...readPages().keys()].filter((each) => !/^(repository\/|404)/.test(each))) {
      await open(path);
      if (!(await fitsScreen())) tooWide.push(path);
    }
    expect(tooWide).toEqual([]);
  }));
