import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import { run } from '@gardener-inplace/cli';
import { buildGardenerProgram } from '../gardener/programs.js';
import type { Outcome } from '../outcome.js';
import { askGardener, withStandIn } from './stand-in.js';

const apiVersion = 'core.gardener.cloud/v1beta1';
const image = (version: string, minVersionForUpdate: string) => ({
  version,
  inPlaceUpdates: { supported: true, minVersionForUpdate },
});

const cloudProfile: CloudProfile = {
  apiVersion,
  kind: 'CloudProfile',
  metadata: { name: 'metal' },
  spec: {
    type: 'metal',
    kubernetes: {
      versions: ['1.33.4', '1.34.1', '1.34.2', '1.35.0'].map((version) => ({ version })),
    },
    machineImages: [
      {
        name: 'os',
        versions: [image('10.1.0', '9.0.0'), image('11.2.0', '10.0.0'), image('12.0.0', '11.0.0')],
      },
    ],
    machineTypes: [{ name: 'large', cpu: '64', gpu: '0', memory: '512Gi' }],
    regions: [{ name: 'north' }],
  },
};

/** A Shoot as it is in git. */
const manifest = (kubernetes: object = {}, version = '10.1.0', spec: object = {}) => ({
  apiVersion,
  kind: 'Shoot',
  metadata: { name: 'shop', namespace: 'garden-dev' },
  spec: {
    cloudProfile: { name: 'metal' },
    region: 'north',
    credentialsBindingName: 'metal',
    networking: { type: 'calico', nodes: '10.250.0.0/16' },
    kubernetes: { version: '1.33.4', ...kubernetes },
    provider: {
      type: 'metal',
      workers: [
        {
          name: 'a',
          minimum: 2,
          maximum: 2,
          updateStrategy: 'AutoInPlaceUpdate',
          machine: { type: 'large', image: { name: 'os', version } },
        },
      ],
    },
    ...spec,
  },
});

interface Case {
  readonly title: string;
  readonly shoot: object;
  readonly prints: RegExp;
  /** What the Shoot was created from; null if it doesn't exist. */
  readonly created?: object | null;
  readonly status?: Shoot['status'];
  /** Whether only the server can know. Otherwise files alone must print the same table. */
  readonly needsServer?: boolean;
}

const cases: readonly Case[] = [
  {
    title: 'the same manifest again',
    shoot: manifest(),
    prints: /No update is rolled out\. +false +true$/m,
  },
  {
    title: 'the beginnings of versions',
    shoot: manifest({ version: '1.34' }, '11'),
    prints: /true +true\n.*\(1\.33 to 1\.34\).*\(10\.1\.0 to 11\.2\.0\)/s,
  },
  {
    title: 'a setting taken out',
    created: manifest({ kubelet: { cpuManagerPolicy: 'static' } }),
    shoot: manifest(),
    prints: /true +true\n.*cpuManagerPolicy changes \(static to <unset>\)/s,
  },
  {
    title: 'a skipped minor',
    shoot: manifest({ version: '1.35.0' }),
    prints: /spec\.kubernetes\.version: .*\(SERVER\)/,
  },
  {
    title: 'a version that is not offered',
    shoot: manifest({ version: '1.34.9' }),
    prints: /spec\.kubernetes\.version: .*\(SERVER\)/,
  },
  {
    title: 'an image out of reach',
    shoot: manifest({}, '12.0.0'),
    prints: /workers\[0\]\.machine\.image: .*\(SERVER\)/,
  },
  {
    title: 'an image that does not exist',
    shoot: manifest({}, '13'),
    prints: /workers\[0\].*\(SERVER\)/,
  },
  {
    title: 'a pool that is being updated',
    status: { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } } },
    shoot: manifest({}, '11'),
    prints: /workers\[0\]: .*\(SERVER\)/,
  },
  {
    title: 'another network plugin',
    shoot: manifest({}, '10.1.0', { networking: { type: 'cilium' } }),
    prints: /networking\.type: .*\(SERVER\)/,
    needsServer: true,
  },
  {
    title: 'a new Shoot',
    created: null,
    shoot: manifest(),
    prints: /The pool is created\. +false +true/,
    needsServer: true,
  },
];

/** The Shoot as a garden holds it once it is scheduled. */
function store(program: string, { created = manifest(), status = {} }: Case): Shoot | undefined {
  if (created === null) return undefined;
  const [code, body] = askGardener(program, { old: undefined, shoot: created, cloudProfile });
  if (code !== 200) throw new Error(`Gardener refuses the stored Shoot: ${JSON.stringify(body)}`);
  const shoot = body as Shoot;
  const networking = {
    ...manifest().spec.networking,
    pods: '100.96.0.0/11',
    services: '100.64.0.0/13',
    ipFamilies: ['IPv4'],
  };
  const assigned = { networking, dns: { domain: 'shop.dev.example.com' } };
  return {
    ...shoot,
    metadata: { ...shoot.metadata, resourceVersion: '1' },
    spec: { ...shoot.spec, ...assigned },
    status,
  };
}

async function impact(...words: readonly string[]) {
  let printed = '';
  const output = {
    write: (text: string) => {
      printed += text;
    },
  };
  const code = await run(['impact', '-o', 'wide', ...words], {
    stdout: output,
    stderr: output,
    env: {},
  });
  return {
    printed,
    verdict: `${code} ${printed.split('\n').filter((line) => !line.startsWith('note:'))[1]}`,
  };
}

async function play(program: string, folder: string, testCase: Case): Promise<Outcome> {
  const file = (name: string, object: unknown): string => {
    writeFileSync(join(folder, name), JSON.stringify(object));
    return join(folder, name);
  };
  const old = store(program, testCase);
  const changed = file('new.json', testCase.shoot);
  const asked = await withStandIn(program, { old, cloudProfile }, (server) => {
    const contexts = [{ name: 'garden', context: { cluster: 'garden', user: 'ci' } }];
    const kubeconfig = {
      'current-context': 'garden',
      contexts,
      clusters: [{ name: 'garden', cluster: { server } }],
      users: [{ name: 'ci', user: {} }],
    };
    return impact('-f', changed, '--kubeconfig', file('kubeconfig', kubeconfig));
  });
  const offline = testCase.needsServer
    ? asked
    : await impact(
        '--new',
        changed,
        '--old',
        file('old.json', old),
        '--cloudprofile',
        file('profile.json', cloudProfile),
      );
  const ok = testCase.prints.test(asked.printed) && offline.verdict === asked.verdict;
  return {
    ok,
    lines: ok
      ? [`ok    impact -f: ${testCase.title}`]
      : [`WRONG impact -f: ${testCase.title}`, asked.printed, 'from files:', offline.printed],
  };
}

/** `kubectl inplace impact -f` against a stand-in that answers with Gardener's own code. */
export async function garden(): Promise<readonly Outcome[]> {
  const built = buildGardenerProgram('validation', (line) => console.error(line));
  if (!built.ok) return [{ ok: false, lines: [built.reason] }];
  const folder = mkdtempSync(join(tmpdir(), 'oracle-garden-'));
  try {
    const outcomes: Outcome[] = [];
    for (const testCase of cases) outcomes.push(await play(built.file, folder, testCase));
    return outcomes;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
