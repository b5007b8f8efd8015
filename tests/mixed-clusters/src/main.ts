// `npm run check -- years`
import { playYear } from './year/play.js';

const usage = `Usage: npm run check -- years [SEED...]

Plays a year of weekly kernels for each seed, and accepts no failure. From seed 2000 on, some kernels are bad.
Default: seeds 1 to 10, 2000 to 2002, and 3000 to 3002.`;

const defaultSeeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 2000, 2001, 2002, 3000, 3001, 3002];

const words = process.argv.slice(2);
if (!words.every((word) => /^\d{1,9}$/.test(word))) {
  console.log(usage);
  process.exit(words.includes('--help') ? 0 : 2);
}

const seeds = words.length > 0 ? words.map(Number) : defaultSeeds;
let failed = 0;
for (const seed of seeds) {
  const { policy, breaches, reboots, stops, versionStops, longestWaitDays, events } =
    playYear(seed);
  const figures = `${reboots} reboots, ${stops} stops for a preview, ${versionStops} for a bad kernel, longest wait ${longestWaitDays.toFixed(1)} days`;
  console.log(`seed ${seed}: ${figures}, policy ${JSON.stringify(policy)}`);
  if (breaches.length === 0) continue;
  failed += 1;
  for (const line of [...breaches, ...events]) console.log(`  ${line}`);
}
console.log(`${seeds.length - failed} passed, ${failed} failed, 0 skipped`);
process.exitCode = failed === 0 ? 0 : 1;
