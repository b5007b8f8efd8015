import { join } from 'node:path';
import { until } from '@gardener-inplace-tests/cluster/until';
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { findChromium } from '../browser/chromium.js';
import { withPage } from '../browser/visit.js';
import { Unavailable } from '../checks/check.js';
import { repository } from './built-site.js';

export interface Screen {
  readonly width: number;
  readonly colorScheme: 'light' | 'dark';
}

export interface Reader {
  readonly page: Page;
  /** Loads a page of the manual, and waits until it reacts to clicks. */
  open(path: string): Promise<void>;
  /** The text of the panel with this title. */
  panel(title: string): Promise<string>;
  fitsScreen(): Promise<boolean>;
  /**
   * Waits until the script is true in the page. Playwright's `waitForFunction` cannot do that here:
   * from its second try on, the site's Content Security Policy refuses its `eval`.
   */
  waitUntil(what: string, script: string): Promise<void>;
  /** Also fails if the page scrolls sideways. */
  screenshot(name: string): Promise<void>;
}

export const screenshotPath = (name: string, width: number): string =>
  join(repository, '.cache/site-screenshots', `${name}-${width}.png`);

/**
 * Uses the site in Chromium. Fails if the console shows an error, or if the browser asks for
 * anything but a file of the site.
 */
export async function readSite(
  url: string,
  { width, colorScheme }: Screen,
  work: (reader: Reader) => Promise<void>,
): Promise<void> {
  const chromium = findChromium({ install: false });
  if ('missing' in chromium) throw new Unavailable(chromium.missing);
  await withPage(chromium.executable, async (page) => {
    const complaints: string[] = [];
    page.on('pageerror', ({ message }) => complaints.push(message));
    page.on('console', (message) => {
      if (message.type() === 'error') complaints.push(`${page.url()}: ${message.text()}`);
    });
    page.on('request', (request) => {
      const isFile =
        request.method() === 'GET' && request.url().startsWith(url) && !request.url().includes('?');
      if (!isFile) complaints.push(`${request.method()} ${request.url()}`);
    });
    page.setDefaultTimeout(120_000);
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    const fitsScreen = async () =>
      (await page.evaluate<number>('document.documentElement.scrollWidth')) <= width;
    await work({
      page,
      fitsScreen,
      waitUntil: (what, script) => until(what, () => page.evaluate<boolean>(script)),
      open: async (path) => {
        await page.goto(url + path);
        // VitePress gives the switch its title once Vue has taken over.
        await page
          .locator('.VPSwitchAppearance[title^="Switch"]')
          .first()
          .waitFor({ state: 'attached' });
      },
      panel: (name) => page.getByRole('region', { name, exact: true }).innerText(),
      screenshot: async (name) => {
        await page.evaluate('scrollTo(0, 0)');
        await page.screenshot({ path: screenshotPath(name, width), fullPage: true });
        expect({ name, fits: await fitsScreen() }).toEqual({ name, fits: true });
      },
    });
    expect(complaints).toEqual([]);
  });
}
