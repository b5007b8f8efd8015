// Debian's docker-registry on a free loopback port, for the rehearsal.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { writeFiles } from './sandbox.mjs';

/**
 * @param {string} folder for its configuration and its data
 * @returns {Promise<{ host: string, stop: () => Promise<void> }>}
 */
export const startOciRegistry = async (folder) => {
  const configuration = {
    version: '0.1',
    log: { accesslog: { disabled: true } },
    storage: { filesystem: { rootdirectory: join(folder, 'data') } },
    http: { addr: '127.0.0.1:0' },
  };
  writeFiles(folder, { 'config.yaml': configuration });
  const server = spawn('docker-registry', ['serve', join(folder, 'config.yaml')], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = once(server, 'close');
  process.once('exit', () => server.kill());
  let log = '';
  const listening = new Promise((resolve) =>
    server.stderr.on('data', (chunk) => {
      log += chunk;
      const host = /listening on (127\.0\.0\.1:\d+)/.exec(log)?.[1];
      if (host !== undefined) resolve(host);
    }),
  );
  const host = await Promise.race([listening, ended.then(() => undefined)]);
  if (host === undefined) throw new Error(`docker-registry did not start:\n${log}`);
  const stop = async () => {
    server.kill();
    await ended;
  };
  return { host, stop };
};
