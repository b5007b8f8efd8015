import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { falseIfLate, until } from '@gardener-inplace-tests/cluster/until';
import { type BrowserContext, chromium, type Page } from 'playwright-core';

const flags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export interface Visit {
  /** What the page wrote into its title. */
  readonly title: string;
  /** Errors and refusals that the browser's console told. */
  readonly complaints: readonly string[];
}

const longestMs = 300_000;

/** Works with a page in a browser that has a new profile. */
export const withPage = async <T>(
  executablePath: string,
  work: (page: Page) => Promise<T>,
): Promise<T> => {
  const folder = await mkdtemp(join(tmpdir(), 'chromium-'));
  let context: BrowserContext | undefined;
  try {
    context = await chromium.launchPersistentContext(folder, {
      executablePath,
      headless: true,
      args: flags,
      timeout: longestMs,
    });
    return await work(await context.newPage());
  } finally {
    await context?.close();
    await rm(folder, { recursive: true, force: true });
  }
};

/** Opens a page and reads its title once the page has written it. */
export const visit = (executablePath: string, url: string): Promise<Visit> =>
  withPage(executablePath, async (page) => {
    const complaints: string[] = [];
    page.on('pageerror', ({ message }) => complaints.push(message));
    page.on('console', (message) =>
      message.type() === 'error' ? complaints.push(message.text()) : undefined,
    );
    await page.goto(url, { waitUntil: 'load', timeout: longestMs });
    const hasAnswered = async (): Promise<boolean> => (await page.title()).startsWith('{');
    await until('the answer of the page', hasAnswered, { seconds: longestMs / 1_000 }).catch(
      falseIfLate,
    );
    return { title: await page.title(), complaints };
  });
