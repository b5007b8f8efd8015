import { serveDashboard } from '@gardener-inplace-examples/dashboard';
import type { Page } from 'playwright-core';

/** The windows in which the example page is used. */
export const dashboardWindows = [
  { width: 1280, colorScheme: 'light' },
  { width: 360, colorScheme: 'dark' },
] as const;

type Claim = (what: string, holds: boolean) => void;

/**
 * Takes the pools of the example through their updates as a user would, and returns what went
 * wrong.
 */
export async function dashboardProblems(
  page: Page,
  { width, colorScheme }: (typeof dashboardWindows)[number],
): Promise<readonly string[]> {
  const problems: string[] = [];
  const claim: Claim = (what, holds) => {
    if (!holds) problems.push(`it is not true that ${what}`);
  };
  page.on('pageerror', ({ message }) => problems.push(message));
  page.on('console', (message) => problems.push(`the console says: ${message.text()}`));
  const site = await serveDashboard();
  try {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    // The simulated Gardener moves only when the check lets time pass.
    await page.clock.install({ time: '2026-06-01T00:00:00Z' });
    await page.clock.pauseAt('2026-06-02T00:00:00Z');
    const response = await page.goto(site.url);
    claim(
      'the policy is strict',
      /default-src 'none'; script-src 'self';/.test(
        response?.headers()['content-security-policy'] ?? '',
      ),
    );
    const fits =
      '[...document.querySelectorAll("fieldset")].every((list) => list.scrollWidth <= list.clientWidth)';
    claim('the lists stay in their card', await page.evaluate<boolean>(fits));
    await automaticPool(page, claim);
    await manualPool(page, claim);
    claim(
      'nothing scrolls sideways',
      (await page.evaluate<number>('document.documentElement.scrollWidth')) <= width,
    );
    const red = Number(
      /\d+/.exec(await page.evaluate<string>('getComputedStyle(document.body).backgroundColor')),
    );
    claim(`the page is ${colorScheme}`, red > 128 === (colorScheme === 'light'));
  } finally {
    site.close();
  }
  return problems;
}

const radio = (page: Page, group: string, name: RegExp) =>
  page.getByRole('group', { name: group }).getByRole('radio', { name });
const image = (page: Page, name: RegExp) => radio(page, 'Machine image', name);
const hasState = async (page: Page, state: string): Promise<boolean> =>
  (await page.getByRole('status').innerText()).startsWith(state);

async function automaticPool(page: Page, claim: Claim): Promise<void> {
  claim(
    'a far image shows its path',
    await image(page, /1877.2.0.*1592.4.0 → 1877.2.0/).isDisabled(),
  );
  claim(
    'an image for other machines shows why',
    await image(page, /1592.6.0.*Not built for/).isDisabled(),
  );
  claim(
    'a far Kubernetes shows its path',
    await radio(page, 'of the cluster', /1.37.0.*1.36.2 → 1.37.0/).isDisabled(),
  );
  claim('the Shoot starts as done', await hasState(page, 'done'));

  await image(page, /1443.8.0/).focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  claim('the keyboard starts an update', await image(page, /1592.4.0 current/).isChecked());
  claim('a stale status is unknown', await hasState(page, 'unknown'));
  await page.clock.runFor(2000);
  claim(
    'the update shows',
    (await hasState(page, 'updating')) &&
      (await page.getByRole('progressbar').getAttribute('value')) === '40',
  );
  claim('the pool is locked meanwhile', await image(page, /1877.2.0.*Wait until/).isDisabled());
  await page.clock.runFor(3000);
  claim('the update ends', await hasState(page, 'done'));
  claim('the next step of the path is offered', await image(page, /1877.2.0/).isEnabled());
}

async function manualPool(page: Page, claim: Claim): Promise<void> {
  await page.getByRole('combobox', { name: 'Pool' }).selectOption('batch');
  claim('a rolled pool may change its operating system', await image(page, /ubuntu/).isEnabled());
  await page.getByRole('combobox', { name: 'Pool' }).selectOption('gpu');
  await radio(page, 'of this pool', /^1.35.4/).check();
  await page.getByRole('button', { name: 'Update' }).click();
  await page.clock.runFor(5000);
  claim('a manual pool waits', await hasState(page, 'waiting'));
  await page.getByRole('button', { name: 'Select all nodes' }).click();
  claim('it is done once its nodes are selected', await hasState(page, 'done'));
}
