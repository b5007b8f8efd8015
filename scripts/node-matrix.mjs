// Runs all tests of jest on each supported version of Node but this one, and a user's programs on
// each major of client-node.
import { tryClientNode } from './packages/client-node.mjs';
import { installNode, otherNodes } from './packages/nodes.mjs';
import { pack } from './packages/pack.mjs';
import { since } from './stages/duration.mjs';
import { jest } from './stages/jest.mjs';

if (process.argv.length > 2) {
  console.log(
    `Usage: npm run check -- node-matrix\n\nTries client-node 1 and 2, and runs all tests of jest on Node ${otherNodes.join(', ')}.\nRun \`npm run control-plane\` first.`,
  );
  process.exit(process.argv[2] === '--help' ? 0 : 1);
}

const sum = { passed: 0, failed: 0, skipped: 0 };
const packed = await pack();
for (const clientNodeMajor of [undefined, '1', '2']) {
  console.log(
    `[${since()}] a project ${clientNodeMajor === undefined ? 'without client-node' : `with client-node ${clientNodeMajor}`}`,
  );
  try {
    await tryClientNode(
      packed,
      clientNodeMajor === '2' ? await installNode(otherNodes.at(-1)) : process.execPath,
      clientNodeMajor,
    );
    sum.passed += 1;
  } catch (error) {
    console.log(error.message);
    sum.failed += 1;
  }
}
for (const nodeVersion of otherNodes.toReversed()) {
  console.log(`[${since()}] Node ${nodeVersion}`);
  const counts = await jest(['--silent'], { node: await installNode(nodeVersion) });
  for (const key of Object.keys(sum)) sum[key] += counts[key];
}
console.log(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
process.exitCode = sum.failed === 0 ? 0 : 1;
