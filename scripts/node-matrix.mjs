// Runs all tests of jest on each supported version of Node but this one.
import { installNode, otherNodes } from './packages/nodes.mjs';
import { since } from './stages/duration.mjs';
import { jest } from './stages/jest.mjs';

if (process.argv.length > 2) {
  console.log(`Usage: npm run check -- node-matrix\n\nRuns all tests of jest on Node ${otherNodes.join(', ')}.`);
  process.exit(process.argv[2] === '--help' ? 0 : 1);
}

const sum = { passed: 0, failed: 0, skipped: 0 };
for (const version of otherNodes.toReversed()) {
  console.log(`[${since()}] Node ${version}`);
  const counts = await jest(['--silent'], { node: await installNode(version) });
  for (const key of Object.keys(sum)) sum[key] += counts[key];
}
console.log(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
process.exitCode = sum.failed === 0 ? 0 : 1;
