import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { falseIfLate, until } from '@gardener-inplace-tests/cluster/until';
import { freePorts, retryTakenPorts } from '@gardener-inplace-tests/cluster/control-plane';
import { Unavailable } from '../../checks/check.js';
import { run } from '../real-node/parts/run.js';

/** With its annotations as they are sent. */
interface Alert {
  readonly state: 'pending' | 'firing';
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/**
 * A Prometheus behind basic authentication. Its alert `StorageDegraded` fires for each node that
 * `degraded` holds.
 */
export interface Prometheus {
  readonly url: string;
  readonly degraded: Set<string>;
  /** The result of an instant query. */
  query(text: string): Promise<readonly unknown[]>;
  /** The alerts that fire. */
  alerts(): Promise<readonly Alert[]>;
  stop(): Promise<void>;
}

export const login = { username: 'inplace', password: 'hidden-password' };
/** Prometheus takes only bcrypt. */
const passwordHash = '$2b$04$rFgYGm4nD/V6DEUE2myO5uNgFDOD8MlWxO2WDoW4B1dWyEtR7p0qa';

const succeeds = (running: Promise<unknown>): Promise<boolean> =>
  running.then(
    () => true,
    () => false,
  );

/**
 * Takes the one on the PATH. Otherwise Debian's package is only unpacked, because installing it
 * would start a server.
 */
export async function providePrometheus(folder: string): Promise<string> {
  if (await succeeds(run('prometheus', ['--version']))) return 'prometheus';
  const download = (): Promise<boolean> =>
    succeeds(run('env', ['-C', folder, 'apt-get', 'download', 'prometheus']));
  if (!(await download()) && (await succeeds(run('apt-get', ['update'])))) await download();
  const file = (await readdir(folder)).find((name) => name.endsWith('.deb'));
  if (file === undefined) {
    throw new Unavailable('prometheus is not installed, and apt-get could not download it');
  }
  await run('dpkg-deb', ['--extract', join(folder, file), folder]);
  return join(folder, 'usr/bin/prometheus');
}

/** More rules, and more jobs to scrape. */
interface Additions {
  readonly groups?: readonly object[];
  readonly jobs?: readonly object[];
}

export async function startPrometheus(
  program: string,
  folder: string,
  { groups = [], jobs = [] }: Additions = {},
): Promise<Prometheus> {
  const degraded = new Set<string>();
  const exporter = createServer((_, response) => {
    response.setHeader('content-type', 'text/plain; version=0.0.4');
    response.end([...degraded].map((node) => `storage_degraded{node="${node}"} 1\n`).join(''));
  });
  await once(exporter.listen(0, '127.0.0.1').unref(), 'listening');
  const files = {
    'prometheus.yaml': {
      global: { scrape_interval: '1s', evaluation_interval: '1s' },
      rule_files: ['rules.yaml'],
      scrape_configs: [
        ...jobs,
        {
          job_name: 'storage',
          static_configs: [{ targets: [`127.0.0.1:${(exporter.address() as AddressInfo).port}`] }],
        },
      ],
    },
    'rules.yaml': {
      groups: [
        ...groups,
        { name: 'storage', rules: [{ alert: 'StorageDegraded', expr: 'storage_degraded == 1' }] },
      ],
    },
    'web.yaml': { basic_auth_users: { [login.username]: passwordHash } },
  };
  for (const [name, content] of Object.entries(files)) {
    await writeFile(join(folder, name), JSON.stringify(content));
  }

  return retryTakenPorts(async () => {
    const address = `127.0.0.1:${(await freePorts(1))[0]}`;
    const flags = [
      '--config.file=prometheus.yaml',
      '--web.config.file=web.yaml',
      '--storage.tsdb.path=data',
      `--web.listen-address=${address}`,
    ];
    const child = spawn(program, flags, { cwd: folder, stdio: ['ignore', 'ignore', 'pipe'] });
    const ended = Promise.all([text(child.stderr), once(child, 'exit')]);
    const headers = { authorization: `Basic ${btoa(`${login.username}:${login.password}`)}` };
    const prometheus: Prometheus = {
      url: `http://${address}`,
      degraded,
      async query(query) {
        const response = await fetch(
          `http://${address}/api/v1/query?query=${encodeURIComponent(query)}`,
          { headers },
        );
        if (!response.ok) throw new Error(`${query}: ${await response.text()}`);
        return (
          (await response.json()) as { readonly data: { readonly result: readonly unknown[] } }
        ).data.result;
      },
      async alerts() {
        const response = await fetch(`http://${address}/api/v1/alerts`, { headers });
        const { data } = (await response.json()) as {
          readonly data: { readonly alerts: readonly Alert[] };
        };
        return data.alerts.filter(({ state }) => state === 'firing');
      },
      async stop() {
        child.kill('SIGKILL');
        await ended;
        exporter.close();
      },
    };
    const isOver = async (): Promise<boolean> =>
      child.exitCode !== null || succeeds(prometheus.query('up'));
    if (await until('prometheus', isOver).then(() => child.exitCode === null, falseIfLate)) {
      return prometheus;
    }
    child.kill('SIGKILL');
    throw new Error(`prometheus did not start: ${(await ended)[0].slice(-1000)}`);
  });
}
