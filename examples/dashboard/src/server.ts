import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { build } from 'esbuild';

const page = join(import.meta.dirname, '../src/page');

/** No inline script or style, and no string becomes code. */
const policy =
  "default-src 'none'; script-src 'self'; style-src 'self'; base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'";

async function bundle(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(page, 'app.ts')],
    bundle: true,
    minify: true,
    format: 'esm',
    write: false,
    logLevel: 'error',
    define: {
      __VUE_OPTIONS_API__: 'false',
      __VUE_PROD_DEVTOOLS__: 'false',
      __VUE_PROD_HYDRATION_MISMATCH_DETAILS__: 'false',
    },
  });
  return outputFiles.map(({ text }) => text).join('');
}

/** Bundles the page and serves it on a free port of this machine. */
export async function serveDashboard(): Promise<{ readonly url: string; close(): void }> {
  const files = new Map([
    ['/', ['text/html', await readFile(join(page, 'index.html'), 'utf8')]],
    ['/style.css', ['text/css', await readFile(join(page, 'style.css'), 'utf8')]],
    ['/app.js', ['text/javascript', await bundle()]],
  ]);
  const server = createServer(({ url = '' }, response) => {
    const [type, body] = files.get(url) ?? ['text/plain', 'Not found'];
    response.writeHead(files.has(url) ? 200 : 404, {
      'content-type': `${type}; charset=utf-8`,
      'content-security-policy': policy,
    });
    response.end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    close: () => server.close().closeAllConnections(),
  };
}
