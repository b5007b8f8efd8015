import type { Page } from 'playwright-core';
import { samplePage, samplePolicy } from './sample-rollout.js';

const failure = `<img src="/x.png"><b id="injected">'no space' & "left"</b>`;
const prefix = 'shoot--research--training-gpu-z1-6b7f9c5d48';

/** The pages that are checked, each in a light and wide window and in a dark one of 400 pixels. */
export const timelines = [
  {
    name: 'simulate, 12 nodes',
    args: ['simulate', 'gpu', '--max-unavailable', '3', ...samplePolicy],
    count: 12,
  },
  {
    name: 'simulate, 2,000 nodes',
    args: ['simulate', 'gpu', '--max-unavailable', '100', ...samplePolicy],
    count: 2_000,
  },
  { name: 'status, 2,000 nodes', args: ['status'], count: 2_000 },
] as const;

const windows = [
  { width: 1280, colorScheme: 'light' },
  { width: 400, colorScheme: 'dark' },
] as const;

/** Uses a timeline as a reader would, and returns what went wrong. */
export async function timelineProblems(
  page: Page,
  { args, count }: (typeof timelines)[number],
): Promise<readonly string[]> {
  const problems: string[] = [];
  page.on('request', (request) => problems.push(`the page requested ${request.url()}`));
  page.on('console', (message) => problems.push(`the console says: ${message.text()}`));
  const html = await samplePage(args, { count, prefix, failure });
  for (const { width, colorScheme } of windows) {
    await page.goto('about:blank');
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await page.setContent(html);
    const results = {
      ...(await layout(page, count, width, colorScheme)),
      ...(await failureReason(page)),
    };
    for (const [claim, holds] of Object.entries(results)) {
      if (!holds) problems.push(`at ${width} pixels it is not true that ${claim}`);
    }
  }
  return problems;
}

async function layout(
  page: Page,
  count: number,
  width: number,
  colorScheme: string,
): Promise<Record<string, boolean>> {
  const brightness = async (property: string): Promise<number> =>
    Number(/\d+/.exec(await page.evaluate<string>(`getComputedStyle(document.body).${property}`)));
  const contrast = (await brightness('color')) - (await brightness('backgroundColor'));
  const ticks = await Promise.all(
    (await page.locator('.axis .track > span:visible').all()).map((tick) => tick.boundingBox()),
  );
  return {
    'every node has a row': (await page.locator('.node').count()) === count,
    'nothing scrolls sideways':
      (await page.evaluate<number>('document.documentElement.scrollWidth')) <= width,
    'the overview fits two screens':
      (await page.evaluate<number>('document.documentElement.scrollHeight')) <= 1600,
    [`the page is ${colorScheme}`]: colorScheme === 'dark' ? contrast > 150 : contrast < -150,
    'the times on the axis are apart':
      ticks.length > 1 &&
      ticks.every(
        (box, index) => box !== null && box.x + box.width <= (ticks[index + 1]?.x ?? Infinity),
      ),
    'text from the cluster stays text': (await page.locator('img, #injected').count()) === 0,
  };
}

async function failureReason(page: Page): Promise<Record<string, boolean>> {
  const tooltip = page.locator('.failed [role=tooltip]');
  const isShown = async (): Promise<boolean> =>
    (await tooltip.isVisible()) && (await tooltip.innerText()).includes(failure);
  await page.mouse.move(0, 0);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await tooltip.waitFor().catch(() => undefined);
  const byKeyboard = await isShown();
  await page.keyboard.press('Tab');
  const afterwards = await isShown();
  await page.locator('.failed').hover();
  return {
    'Tab and Enter show the reason of the failure': byKeyboard,
    'the reason closes again': !afterwards,
    'hovering shows the reason': await isShown(),
  };
}
