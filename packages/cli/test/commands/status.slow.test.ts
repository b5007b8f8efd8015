import { resources } from '@gardener-inplace/api';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { belowHeadlines, lines } from '../run-command.js';

it('status -o wide and explain show the taint of waiting nodes with its owner', async () => {
  const landscape = await startLandscape([poolFixture('auto', 'Auto', 2)]);
  try {
    const taints = [
      {
        key: 'deployment.machine.sapcloud.io/prefer-no-schedule',
        value: 'True',
        effect: 'PreferNoSchedule',
      },
    ];
    const annotations = { 'inplace.gardener.cloud/tainted-by': 'ops' };
    landscape.changeNode('auto-1', (node) => ({
      ...node,
      metadata: { ...node.metadata, annotations },
      spec: { taints },
    }));
    const shown = async (...words: string[]) =>
      (await landscape.inplace(...words)).stdout.match(/.*new pods avoid.*/)?.[0];
    expect([
      await shown('status'),
      await shown('status', '-o', 'wide'),
      await shown('explain', 'auto'),
      await shown('explain', 'auto-1'),
      await shown('explain', 'auto-2'),
    ]).toEqual([
      undefined,
      'note: pool auto: new pods avoid 1 outdated node (PreferNoSchedule taint, set by ops)',
      '  new pods avoid 1 outdated node (PreferNoSchedule taint, set by ops)',
      '  new pods avoid it until it is updated (PreferNoSchedule taint, set by ops)',
      undefined,
    ]);
  } finally {
    await landscape.stop();
  }
});

describe('status', () => {
  let landscape: Landscape;

  beforeAll(async () => {
    landscape = await startLandscape([
      poolFixture('auto', 'Auto', 2),
      poolFixture('hand', 'Manual', 1),
    ]);
  });

  afterAll(() => landscape.stop());

  it('shows pools, then nodes', async () => {
    expect(await landscape.inplace('status')).toEqual({
      code: 0,
      stdout: lines(
        'auto: waiting. No node can be selected now.',
        'hand: waiting. hand-1 is not selected yet.',
        '',
        'NAME   STRATEGY   NODES   UPDATED   FAILED   UNAVAILABLE   LIMIT    STATE',
        'auto   Auto       2       0         0        0             1        Waiting',
        'hand   Manual     1       0         0        0             <none>   Waiting',
        '',
        'NAME     POOL   PHASE       UPDATED   REASON',
        'auto-1   auto   Candidate   false     NOTHING_TO_SELECT',
        'auto-2   auto   Candidate   false     NOTHING_TO_SELECT',
        'hand-1   hand   Candidate   false     MANUAL',
        '',
        'pool auto:',
        'NOTHING_TO_SELECT: auto-1, auto-2',
        '  no node can be selected now; if this lasts, check that the controller is running',
        '',
        'pool hand:',
        'MANUAL: hand-1',
        '  waiting to be selected; run kubectl inplace select hand-1 -n shoot--dev--demo',
      ),
      stderr: '',
    });
  });

  it('shows one pool, and more columns in the wide table', async () => {
    expect((await landscape.inplace('status', 'hand', '-o', 'wide')).stdout).toBe(
      lines(
        'hand: waiting. hand-1 is not selected yet.',
        '',
        'NAME   STRATEGY   NODES   UPDATED   FAILED   UNAVAILABLE   LIMIT    STATE     KUBELET     OS',
        'hand   Manual     1       0         0        0             <none>   Waiting   <unknown>   <unknown>',
        '',
        'NAME     POOL   ZONE     MACHINE          KUBELET     OS          PHASE       UPDATED   REASON   DETAIL',
        'hand-1   hand   zone-1   machine-hand-1   <unknown>   <unknown>   Candidate   false     MANUAL   waiting to be selected; run kubectl inplace select hand-1 -n shoot--dev--demo',
      ),
    );
  });

  it('names nodes', async () => {
    expect((await landscape.inplace('status', '-o=name')).stdout).toBe(
      lines('node/auto-1', 'node/auto-2', 'node/hand-1'),
    );
  });

  it('is JSON for programs', async () => {
    const { pools } = JSON.parse((await landscape.inplace('status', '-o', 'json')).stdout) as {
      pools: object[];
    };
    expect(pools[1]).toMatchObject({
      namespace: 'shoot--dev--demo',
      pool: 'hand',
      orchestration: 'Manual',
      report: {
        updated: 0,
        failed: 0,
        isComplete: false,
        nodes: [{ node: 'hand-1', machine: 'machine-hand-1', phase: 'Candidate' }],
      },
    });
  });

  it('knows the pools it could have been asked for', async () => {
    expect((await landscape.inplace('status', 'gone')).stderr).toBe(
      lines(
        'error: no in-place pool has this name (POOL_UNKNOWN)',
        '  where: pool gone',
        '  help: available pools: auto, hand',
      ),
    );
  });

  it('names namespaces where there are several', async () => {
    const { deployment } = poolFixture('far', 'Auto', 0);
    landscape.cluster.store.put(resources.machineDeployments, {
      ...deployment,
      metadata: { ...deployment.metadata, namespace: 'far' },
    });
    const { stdout } = await landscape.inplace('status', '-A');
    expect(stdout).toMatch(/^shoot--dev--demo\/auto: waiting\./);
    const [titles, first] = belowHeadlines(stdout).split('\n');
    expect([titles, first]).toEqual([
      'NAMESPACE          NAME   STRATEGY   NODES   UPDATED   FAILED   UNAVAILABLE   LIMIT    STATE',
      'far                far    Auto       0       0         0        0             0        Complete',
    ]);
    landscape.cluster.store.remove(resources.machineDeployments, {
      namespace: 'far',
      name: 'far-z1',
    });
  });

  it('says where there is no pool', async () => {
    expect(await landscape.inplace('status', '-n', 'elsewhere')).toEqual({
      code: 0,
      stdout: '',
      stderr: 'No in-place pools found.\n',
    });
  });

  it('reads a saved cluster as well as a live one', async () => {
    const online = await landscape.inplace('status');
    expect(
      await landscape.inplaceWith({ stdin: landscape.cluster.save() }, 'status', '-f', '-'),
    ).toEqual(online);
  });

  it('does not take a format that it does not have', async () => {
    expect((await landscape.inplace('status', '-o', 'svg')).stderr).toBe(
      lines(
        'error: "svg" is not an output format (USAGE)',
        '  where: kubectl inplace status -o',
        '  help: one of table, wide, json, yaml, html, name',
      ),
    );
  });
});

describe('status --watch', () => {
  let landscape: Landscape;

  beforeAll(async () => {
    landscape = await startLandscape([poolFixture('hand', 'Manual', 1)]);
  });

  afterAll(() => landscape.stop());

  it('prints again when something changes, and ends with 130 when interrupted', async () => {
    const interrupt = new AbortController();
    const { deployment } = poolFixture('hand', 'Manual', 1);
    const pause = (): void => {
      landscape.cluster.store.put(resources.machineDeployments, {
        ...deployment,
        spec: { ...deployment.spec, paused: true },
      });
    };
    const pictures: string[] = [];
    const stdout = {
      write: (text: string): void => {
        pictures.push(text);
        if (pictures.length === 1) {
          // Nothing that is shown changes here, so nothing is printed for it.
          landscape.changeNode('hand-1', (node) => ({
            ...node,
            spec: { ...node.spec, providerID: 'metal://1' },
          }));
          setTimeout(pause, 500);
        } else {
          interrupt.abort();
        }
      },
    };
    const { code, stderr } = await landscape.inplaceWith(
      { stdout, signal: interrupt.signal },
      'status',
      '--watch',
    );
    expect({ code, stderr }).toEqual({ code: 130, stderr: '' });
    expect(pictures.map((picture) => picture.split('\n').at(-2))).toEqual([
      '  waiting to be selected; run kubectl inplace select hand-1 -n shoot--dev--demo',
      '  the pool is paused; run kubectl inplace resume hand -n shoot--dev--demo',
    ]);
  });

  it('fails at once where the first lists fail', async () => {
    const remove = landscape.cluster.faults.add({
      match: { verb: 'list', resource: 'machines' },
      effect: {
        type: 'error',
        code: 403,
        reason: 'Forbidden',
        message:
          'machines.machine.sapcloud.io is forbidden: User "eve" cannot list resource "machines" in API group "machine.sapcloud.io"',
      },
    });
    expect(await landscape.inplace('status', '--watch')).toEqual({
      code: 1,
      stdout: '',
      stderr: lines(
        'error: machines.machine.sapcloud.io is forbidden: User "eve" cannot list resource "machines" in API group "machine.sapcloud.io" (Forbidden)',
        '  where: API server',
        '  help: ask for the RBAC rule {apiGroups: ["machine.sapcloud.io"], resources: ["machines"], verbs: ["list"]}',
      ),
    });
    remove();
  });

  it('has nothing to watch in files', async () => {
    expect((await landscape.inplace('status', '--watch', '-f', 'x.yaml')).stderr).toContain(
      '--watch cannot be used with files (USAGE)',
    );
  });
});
