// Takes the manual's picture: the page that `kubectl inplace simulate -o html` prints for a sample
// pool.
import { join } from 'node:path';
import { findChromium } from './chromium.js';
import { samplePage, samplePolicy } from './sample-rollout.js';
import { withPage } from './visit.js';

const file = 'docs/images/timeline.png';
const chromiumSearch = findChromium({ install: process.argv.includes('--install') });
if ('missing' in chromiumSearch) {
  console.error(`Cannot take the picture: ${chromiumSearch.missing}`);
  process.exit(1);
}
const sample = { count: 12, prefix: 'gpu', hasPods: true };
const html = await samplePage(
  [
    ...'simulate gpu --max-unavailable 3 --canary 1 --soak 1h --order zone-by-zone'.split(' '),
    ...samplePolicy,
  ],
  sample,
);
await withPage(chromiumSearch.executable, async (page) => {
  await page.setViewportSize({ width: 1100, height: 600 });
  await page.setContent(html);
  await page.screenshot({ path: join(import.meta.dirname, '../../../..', file), fullPage: true });
});
console.log(`Wrote ${file}`);
