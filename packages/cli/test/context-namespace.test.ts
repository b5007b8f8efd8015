import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { readContexts } from '../src/cluster/kubeconfig-contexts.js';
import { kubeconfig } from './kubeconfig.js';
import { runCommand } from './run-command.js';

const asked: string[] = [];
/** Stands for the cluster too, which only it can reach. */
const proxy = createServer(({ url = '' }, response) => {
  asked.push(url);
  response.end('{"items":[]}');
});
let env: { readonly KUBECONFIG: string; readonly HTTP_PROXY: string };
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(`${tmpdir()}/cli-`);
  await writeFile(`${folder}/config`, kubeconfig('http://api.cluster.test'));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  env = {
    KUBECONFIG: `${folder}/missing:${folder}/config`,
    HTTP_PROXY: `127.0.0.1:${(proxy.address() as AddressInfo).port}`,
  };
});

afterAll(async () => {
  proxy.close();
  await rm(folder, { recursive: true });
});

describe('the namespace', () => {
  const namespaceWith = async (...flags: string[]) => {
    asked.length = 0;
    await runCommand(['status', ...flags], { env });
    return /namespaces\/([^/]+)\/machinedeployments/.exec(asked.join())?.[1];
  };

  it('is that of the context', async () => {
    expect(await namespaceWith()).toBe('shoot--a');
    expect(await namespaceWith('--context', 'there')).toBe('shoot--b');
  });

  it('is that of the flag, if there is one', async () => {
    expect(await namespaceWith('--namespace', 'given')).toBe('given');
  });
});

it('the contexts are those of the kubeconfig, and --context names the current one', async () => {
  expect(await readContexts({ flags: { context: 'there' }, env })).toEqual({
    current: 'there',
    names: ['bare', 'here', 'there'],
  });
});
