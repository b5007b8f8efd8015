import { copyFile, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildAgentBinary, executableName } from './build.js';
import { repository } from './bundle.js';
import { nodeVersion, platform, sha256 } from './node-release.js';

const usage = `usage: npm run agent-binary -- [--out DIR] [--node DIR] [--arch ARCH]

Builds the node agent as one executable.

  --out   where to put it and its checksum (default: tools/agent-binary/dist)
  --arch  amd64 or arm64 (default: that of this machine)
  --node  an unpacked release of Node ${nodeVersion} from nodejs.org (default: fetch it from the npm registry)`;

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      out: { type: 'string' },
      node: { type: 'string' },
      arch: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return console.log(usage);
  const folder = resolve(values.out ?? join(repository, 'tools/agent-binary/dist'));
  await mkdir(folder, { recursive: true });
  const target = values.arch ? `linux-${values.arch.replace('amd64', 'x64')}` : platform;
  const { path } = await buildAgentBinary({ node: values.node, target });
  const file = join(folder, executableName);
  await copyFile(path, `${file}.new`);
  await rename(`${file}.new`, file);
  const content = await readFile(file);
  await writeFile(`${file}.sha256`, `${sha256(content)}  ${executableName}\n`);
  console.log(`${file}: ${Math.round(content.length / 1e6)} MB, Node ${nodeVersion}, ${target}`);
}

await main().catch((error: Error) => {
  console.error(`agent-binary: ${error.message}`);
  process.exitCode = 1;
});
