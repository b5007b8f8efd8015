// `npm run check -- years`
import { playYear } from './year/play.js';

const usage = `Usage: npm run check -- years [SEED...]

Plays a year of weekly kernels for each seed, and answers no alarm. Default: seeds 1 to 10.`;

const words = process.argv.slice(2);
if (!words.every((word) => /^\d{1,9}$/.test(word))) {
  console.log(usage);
  process.exit(words.includes('--help') ? 0 : 2);
}

const seeds = words.length > 0 ? words.map(Number) : Array.from({ length: 10 }, (_, index) => index + 1);
let failed = 0;
for (const seed of seeds) {
  const { policy, breaches, reboots, stops, longestWaitDays, events } = playYear(seed);
  const figures = `${reboots} reboots, ${stops} stops for a preview, longest wait ${longestWaitDays.toFixed(1)} days`;
  console.log(`seed ${seed}: ${figures}, policy ${JSON.stringify(policy)}`);
  if (breaches.length === 0) continue;
  failed += 1;
  for (const line of [...breaches, ...events]) console.log(`  ${line}`);
}
console.log(`${seeds.length - failed} passed, ${failed} failed, 0 skipped`);
process.exitCode = failed === 0 ? 0 : 1;
