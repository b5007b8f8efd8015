import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { repository } from './built-site.js';
import type { Reader } from './reader.js';

const markup = '<img src=x onerror=alert(1)>{{1+1}}';

const quickstart = (name: string): string =>
  readFileSync(join(repository, 'examples/quickstart', name), 'utf8');

const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

async function paste(page: Page, name: string, text: string): Promise<void> {
  await click(page, name);
  await page.getByRole('textbox', { name }).fill(text);
}

export async function checkExamples({ page, open, panel, screenshot }: Reader): Promise<void> {
  await open('try/shoot.html');
  expect(await panel('Verdict')).toContain('Allowed');
  expect(await panel('Impact')).toMatch(
    /workers inPlaceAuto.*1443.8.0 → 1592.4.0.*gpu inPlaceManual.*batch rolled.*image changes/s,
  );
  await screenshot('shoot-allowed');

  await click(page, 'Skip a Kubernetes minor');
  expect(await panel('Verdict')).toMatch(/Refused.*cannot go from 1.35.4 to 1.37.0.*V-SHOOT-12/s);
  expect(await panel('Update path')).toMatch(/workers needs 2 updates.*1.36.2.*1.37.0/s);
  await screenshot('shoot-refused');

  await click(page, 'Another OS');
  expect(await panel('Update path')).toContain('workers cannot reach');
}

export async function checkOwnShoot({ page, open, panel }: Reader): Promise<void> {
  const own = (name: string): string =>
    quickstart(name).replace('name: demo', 'name: secret').replace('name: metal\n', 'name: own\n');
  await open('try/shoot.html');
  await paste(page, 'Changed Shoot', own('shoot.yaml'));
  expect(await panel('Verdict')).toMatch(/Not checked.*uses CloudProfile own.*another name/s);

  await click(page, 'Copy to the current Shoot');
  await paste(page, 'CloudProfile', own('cloudprofile.yaml'));
  await paste(page, 'Changed Shoot', own('shoot.yaml').replace('1.35.4', '1.36.2'));
  expect(await panel('Verdict')).toContain('Allowed');
  expect(await panel('Update path')).toMatch(/gpu needs one update.*1.36.2/s);

  const tainted = own('shoot.yaml').replace(
    '- name: workers',
    '$&\n        taints: [{ key: a, effect: NoExecute }]',
  );
  await paste(page, 'Changed Shoot', tainted);
  expect(await panel('Impact')).toMatch(/Warning.*taints: a new NoExecute taint/s);

  await paste(page, 'Changed Shoot', own('shoot.yaml').replace('name: own', 'name: other'));
  expect(await panel('Verdict')).toMatch(/Not checked.*uses CloudProfile other/s);
  await paste(page, 'Changed Shoot', own('shoot.yaml').replace('1.35.4', '1.36.2'));

  const versions = Array.from(
    { length: 100 },
    (_, patch) => `      - version: 1.33.${patch}\n`,
  ).join('');
  await paste(
    page,
    'CloudProfile',
    own('cloudprofile.yaml').replace('versions:\n', `versions:\n${versions}`),
  );
  expect(await panel('Update path')).toContain('more than 100 versions');

  for (const name of ['Another OS', 'New OS version', 'Back to my input']) await click(page, name);
  await page.locator('main').getByRole('link', { name: 'The plugin' }).click();
  await page.getByRole('heading', { name: 'Check a Shoot change', level: 1 }).waitFor();
  await page.goBack();
  expect(await page.getByRole('textbox', { name: 'Changed Shoot' }).inputValue()).toContain(
    'name: secret',
  );
  expect(
    await page.evaluate(
      'JSON.stringify([localStorage, sessionStorage, document.cookie, location.href])',
    ),
  ).not.toContain('secret');
}

const badInput = [
  ['Changed Shoot', '', 'the field is empty'],
  ['Changed Shoot', 'a: 1\na: 2', 'at line 2, column 1'],
  ['Changed Shoot', 'a: 1\n---\nb: 2', 'more than one YAML document'],
  ['Changed Shoot', '['.repeat(1000), 'nested too deeply'],
  [
    'Changed Shoot',
    quickstart('shoot.yaml').replace('1.35.4', '1.35'),
    'spec.kubernetes.version: must be a string',
  ],
  ['Changed Shoot', quickstart('shoot.yaml').replace('region:', `"${markup}":`), markup],
  ['Current Shoot', 'x'.repeat(2_000_001), 'more than 2 million characters'],
  ['Current Shoot', 'hello', 'must be an object'],
  ['CloudProfile', quickstart('shoot.yaml'), 'kind'],
] as const;

export async function checkBadInput({ page, open, panel, screenshot }: Reader): Promise<void> {
  await open('try/shoot.html');
  for (const [field, text, message] of badInput) {
    await click(page, 'New OS version');
    await paste(page, field, text);
    expect(await panel('Verdict')).toMatch(new RegExp(`Invalid.*${field}: `, 's'));
    expect(await panel('Verdict')).toContain(message);
    expect(await page.getByRole('textbox', { name: field }).inputValue()).toBe(text);
    expect(await page.locator('.try img, [aria-label=Impact]').count()).toBe(0);
  }
  await screenshot('shoot-invalid');
}

const failAndRetry = [
  ['template-changed', 'Candidate. schedulable', 'candidate-for-update: "true"'],
  ['slot-granted', 'Draining. cordoned', 'unschedulable: true'],
  ['drained', 'Ready. cordoned', 'reason: ReadyForUpdate'],
  ['attempt-started', 'Updating. cordoned', '2.4.1'],
  ['update-failed', 'Failed. cordoned', 'update-result: failed'],
  ['retry-requested', 'Draining. cordoned', 'update-result: null'],
  ['drained', 'Ready. cordoned', 'reason: ReadyForUpdate'],
  ['update-succeeded', 'Succeeded. cordoned', 'update-result: successful'],
  ['move-seen', 'Idle. schedulable', 'candidate-for-update: null'],
] as const;

export async function stepThroughUpdate({ page, open, panel, screenshot }: Reader): Promise<void> {
  await open('try/node.html');
  for (const [event, state, patch] of failAndRetry) {
    await click(page, event);
    expect(await panel('Next event')).toContain(state);
    expect(await panel('Patches')).toContain(patch);
    if (event === 'slot-granted') await screenshot('node');
  }
  await click(page, 'Undo');
  expect(await panel('Next event')).toContain('Succeeded. cordoned');
  await click(page, 'Start over');
  expect(await panel('The Node')).not.toContain('annotations');
}

export async function sendBadEvents({ page, open, panel }: Reader): Promise<void> {
  await open('try/node.html');
  await page.getByLabel('Any event').selectOption('move-seen');
  await click(page, 'Send');
  expect(await page.getByRole('alert').innerText()).toContain(
    'node metal-1 is Idle, where move-seen cannot happen',
  );

  await click(page, 'template-changed');
  await page.getByLabel('Target version').fill('x'.repeat(201));
  await click(page, 'slot-granted');
  expect(await page.getByRole('alert').innerText()).toContain('200');

  await page.getByLabel('Target version').fill(markup);
  await click(page, 'slot-granted');
  expect(await panel('Patches')).toContain(markup);
  expect(await page.locator('.try img, .try [role=alert]').count()).toBe(0);
}
