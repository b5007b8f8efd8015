import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import sirv from 'sirv';
import { build } from 'vitepress';
import { writeApiReference } from './api-reference.js';
import { writeContent } from './content.js';
import { content, output, site } from './folders.js';

const usage = `Usage: npm run site -- [--serve] [--base /PATH/]

Builds the manual into site/dist.

  --serve  then serves it on a free port of this machine
  --base   the path below which the site is published. Default: /`;

/** VitePress's own server listens on every interface. */
async function serve(base: string): Promise<void> {
  const notFound = readFileSync(join(output, '404.html'));
  const files = sirv(output, {
    dev: true,
    onNoMatch: (_, response) =>
      response.writeHead(404, { 'content-type': 'text/html' }).end(notFound),
  });
  const server = createServer((request, response) => {
    const { url = '' } = request;
    request.url = url.slice(base.length - 1);
    if (url.startsWith(base)) files(request, response);
    else response.writeHead(404).end(`The manual is below ${base}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  console.log(
    `The manual is at http://127.0.0.1:${(server.address() as AddressInfo).port}${base}\nPress Ctrl-C to stop.`,
  );
}

function readFlags() {
  try {
    return parseArgs({
      options: {
        serve: { type: 'boolean' },
        base: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
      },
    }).values;
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${usage}`);
  }
}

async function main(): Promise<void> {
  const values = readFlags();
  const { base = '/' } = values;
  if (values.help) return console.log(usage);
  if (!/^\/([\w.-]+\/)*$/.test(base)) {
    throw new Error(`--base takes a path that starts and ends with a slash, not "${base}"`);
  }

  rmSync(content, { recursive: true, force: true });
  writeContent({
    'shoot-checker': '<ClientOnly><ShootChecker /></ClientOnly>',
    'node-stepper': '<ClientOnly><NodeStepper /></ClientOnly>',
    // The sidebar has this list.
    'all-pages': '',
    exports: await writeApiReference(base),
  });
  await build(site, { base });
  if (values.serve) await serve(base);
  else console.log('The site is in site/dist. To read it, run: npm run site -- --serve');
}

await main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  // VitePress leaves its workers running after an error.
  process.exit(1);
});
