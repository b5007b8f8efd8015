import { describe, expect, it } from '@jest/globals';
import { lines } from '../run-command.js';
import { onImage, profile, shoot, withFiles } from '../shoots.js';

const minor = { kubernetes: { version: '1.34.2' } };
const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'keys' } };
const other = { ...shoot(), metadata: { name: 'blog', namespace: 'garden-dev' } };
const updating = {
  ...shoot(),
  status: { inPlaceUpdates: { pendingWorkerUpdates: { autoInPlaceUpdate: ['a'] } } },
};
const stored = (kubelet: object = {}) =>
  shoot({
    kubernetes: {
      version: '1.33.4',
      kubelet: {
        kubeReserved: { cpu: '80m', memory: '1Gi', pid: '20k' },
        failSwapOn: true,
        ...kubelet,
      },
    },
  });

describe('validate and impact', () => {
  it.each([
    ['a version that is not offered', shoot(), shoot({ kubernetes: { version: '1.34.9' } }), 1],
    ['a misspelt field', shoot(), shoot({}, { maxUnavailabel: 1 }), 1],
    ['a pool that is being updated', updating, shoot(minor), 1],
    [
      'the same, with the namespace left out',
      updating,
      { ...shoot(minor), metadata: { name: 'shop' } },
      1,
    ],
    ['an image that is left out', shoot(), shoot({}, { machine: { type: 'large' } }), 0],
    [
      'the beginnings of versions',
      shoot(),
      shoot({ kubernetes: { version: '1.34' } }, onImage('11')),
      0,
    ],
  ])('agree about %s', async (_, old, changed, code) => {
    const files = [
      '-f',
      [secret, changed],
      '--old',
      [other, old],
      '--cloudprofile',
      [profile('aws'), profile()],
    ];
    const answers = [await withFiles('validate', ...files), await withFiles('impact', ...files)];
    expect(answers).toMatchObject([{ code }, { code, stderr: '' }]);
  });
});

describe('impact', () => {
  it.each([
    [
      'hibernation',
      shoot(),
      shoot({ hibernation: { enabled: true } }),
      /are deleted.*\n.*spec\.hibernation\.enabled/,
    ],
    [
      'a typo without a table',
      shoot(),
      shoot({}, { maxUnavailabel: 1 }),
      /^The change is not allowed/,
    ],
    [
      'defaults of the server',
      stored(),
      shoot(),
      /No update is rolled out\. +false +true\n\nNot checked:/,
    ],
    [
      'a setting that is taken out',
      stored({ cpuManagerPolicy: 'static' }),
      shoot(),
      /in place\. +true +true\n.*cpuManagerPolicy changes\n\nNot checked:/s,
    ],
    [
      "the provider's settings",
      shoot(),
      shoot({}, { providerConfig: { iops: 1 } }),
      /extension decides[^]*workers\[0\]\.providerConfig/,
    ],
  ])('judges %s', async (_, old, changed, row) => {
    expect((await withFiles('impact', '--old', [old], '--new', [changed])).stdout).toMatch(row);
  });

  it('refuses what the provider refuses, as validate does', async () => {
    const onAws = (iops: number) => {
      const { spec, ...rest } = shoot({}, { providerConfig: { iops } });
      return { ...rest, spec: { ...spec, provider: { ...spec.provider, type: 'aws' } } };
    };
    const files = ['-f', [onAws(2)], '--old', [onAws(1)]];
    expect([
      await withFiles('validate', ...files),
      await withFiles('impact', ...files),
    ]).toMatchObject([
      { code: 1, stdout: expect.stringContaining('V-PROV-01') },
      {
        code: 1,
        stdout: expect.stringMatching(/false\n[^]*the provider extension refuses\n[^]*V-PROV-01/),
      },
    ]);
  });

  it('answers for the one of several Shoots that is named', async () => {
    expect(
      (await withFiles('impact', 'shop', '--old', [shoot(), other], '--new', [shoot(minor), other]))
        .stdout,
    ).toMatch(/^NAME[^]*Kubernetes minor/);
  });
});

describe('several Shoots', () => {
  const named = (name: string, object: object = shoot()) => ({
    ...object,
    metadata: { name, namespace: 'garden-dev' },
  });
  const broken = named('broken', { ...shoot(), spec: 7 });
  const change = (...more: readonly object[]) => [
    '--old',
    [shoot(), other, named('gone')],
    '--new',
    [shoot(minor), other, ...more],
    '--cloudprofile',
    [profile()],
  ];

  it('impact says what a change drains, leaves alone and removes', async () => {
    const { code, stdout } = await withFiles('impact', ...change());
    expect([code, ...stdout.trimEnd().split('\n').slice(-3)]).toEqual([
      0,
      'No effect on the nodes of: garden-dev/blog',
      'No longer in the files: garden-dev/gone',
      'Nodes are drained in 1 of 2 Shoots: garden-dev/shop',
    ]);
    expect(stdout).toMatch(/^shoot garden-dev\/shop \(.*\):\n[^]*Kubernetes minor/);
  });

  it('impact judges a new one as a creation, and goes on after one that it cannot read', async () => {
    const { code, stdout, stderr } = await withFiles(
      'impact',
      ...change(broken, named('new')),
      '-o',
      'json',
    );
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining('note: shoot garden-dev/new: no old Shoot has this name'),
    ]);
    expect(JSON.parse(stdout)).toMatchObject({
      allowed: false,
      removed: ['garden-dev/gone'],
      shoots: [
        { shoot: 'shop', allowed: true },
        { shoot: 'blog' },
        { allowed: false, error: { code: 'STRUCTURE' } },
        { pools: [{ fate: 'added' }] },
      ],
    });
  });

  it.each([
    [
      'a removed Shoot beside the only one',
      [shoot(), other],
      [shoot()],
      /No longer in the files: garden-dev\/blog\nNodes are drained in 0 of 1/,
    ],
    [
      'two folders with one Shoot each',
      [shoot()],
      [other],
      /No longer in the files: garden-dev\/shop\nNodes are drained in 0 of 1/,
    ],
    [
      'deleted machines',
      [shoot(), other],
      [shoot({}, { minimum: 1, maximum: 1 }), other],
      /Machines may be deleted in: garden-dev\/shop/,
    ],
  ])('impact names %s', async (_, old, changed, said) => {
    const { code, stdout, stderr } = await withFiles('impact', '--old', { folder: old }, '--new', {
      folder: [...changed, profile()],
    });
    expect([code, stderr + stdout]).toEqual([0, expect.stringMatching(said)]);
  });

  it.each(['shoot', undefined])(
    'a Shoot of the kind %s is not skipped, whereas a file of another tool is',
    async (kind) => {
      const answers = [
        await withFiles('impact', ...change({ ...named('slip'), kind })),
        await withFiles('impact', '--old', [other, { ...shoot(), kind }], '--new', [
          shoot(minor),
          other,
        ]),
        await withFiles('next', '-f', [other, { ...shoot(), kind }], '--cloudprofile', [profile()]),
        await withFiles('impact', ...change({ resources: ['shop.yaml'] })),
      ];
      const refused = { code: 1, stderr: expect.stringContaining('STRUCTURE') };
      expect(answers).toMatchObject([refused, refused, refused, { code: 0 }]);
    },
  );

  it('impact does not take old files without a Shoot for a change that drains nothing', async () => {
    expect(await withFiles('impact', '--old', [secret], '--new', [shoot(), other])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('WRONG_KIND'),
    });
  });

  it.each([
    [[], 0],
    [[broken], 1],
  ])('next answers for each', async (more, code) => {
    const answer = await withFiles('next', '-f', [shoot(), other, ...more], '--cloudprofile', [
      profile(),
    ]);
    expect([answer.code, answer.stdout.match(/^POOL/gm)?.length]).toEqual([code, 2]);
  });
});

describe('an image that the profile cannot complete', () => {
  const open = shoot({}, { machine: { type: 'large', image: { name: 'other' } } });

  it('is named by next, and has no blank version', async () => {
    const { stdout } = await withFiles('next', '-f', [open], '--cloudprofile', [profile()]);
    expect([/^a +other/m.test(stdout), stdout]).toEqual([
      false,
      expect.stringContaining('pool a: other'),
    ]);
  });

  it('gets no empty list to choose from', async () => {
    const empty = { ...profile(), spec: { ...profile().spec, machineImages: [] } };
    expect((await withFiles('validate', [open], '--cloudprofile', [empty])).stdout).toContain(
      'lists no images',
    );
  });
});

describe('an old file', () => {
  it.each(['validate', 'impact'])(
    'that leaves the image open makes %s say what it assumes',
    async (command) => {
      const { stderr } = await withFiles(command, '-f', [shoot(), profile()], '--old', [
        shoot({}, { machine: { type: 'large' } }),
      ]);
      expect(stderr).toContain('assuming that the Shoot runs 11.0.0 today');
    },
  );

  it.each(['validate', 'impact'])(
    'with two Shoots of the same name makes %s ask for the namespace',
    async (command) => {
      const within = (namespace?: string) => ({
        ...shoot(),
        metadata: { name: 'shop', namespace },
      });
      const words = [command, '-f', [within()], '--old', [within('dev'), within('live')]];
      expect(await withFiles(...words)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('namespace with -n'),
      });
      expect(await withFiles(...words, '-n', 'dev')).toMatchObject({ code: 0 });
    },
  );

  it('may have the mistake that the new one mends', async () => {
    const answer = await withFiles('validate', [shoot()], '--old', [
      shoot({}, { labels: { gpu: true } }),
    ]);
    expect(answer).toMatchObject({ code: 0, stderr: expect.stringContaining('warning: ') });
  });
});

describe('profiles', () => {
  const longer = {
    ...profile(),
    kind: 'NamespacedCloudProfile',
    metadata: { name: 'longer', namespace: 'garden-dev' },
    spec: {
      parent: { kind: 'CloudProfile', name: 'metal' },
      machineImages: [
        { name: 'os', versions: [{ version: '9.0.0', expirationDate: '2030-01-01T00:00:00Z' }] },
      ],
    },
  };
  const onLonger = shoot(
    { cloudProfile: { kind: 'NamespacedCloudProfile', name: 'longer' } },
    onImage('9.0.0'),
  );

  it.each([
    ['merged with their parent', onLonger, [longer, profile()], 0, 'shoot/shop valid'],
    [
      'of no use without the parent',
      onLonger,
      [longer],
      1,
      'its parent, CloudProfile metal, with a second',
    ],
    [
      'not replaced by the parent',
      onLonger,
      [profile()],
      1,
      'so it cannot be checked against CloudProfile metal',
    ],
    [
      'not used under another name',
      shoot(),
      [profile('aws')],
      1,
      'the Shoot uses CloudProfile metal, so it cannot be checked against CloudProfile aws',
    ],
    [
      'not guessed among several',
      shoot(),
      [profile('aws'), profile('gcp')],
      1,
      'CloudProfile metal was not found',
    ],
  ])('are %s', async (_, manifest, profiles, code, text) => {
    const answer = await withFiles(
      'validate',
      [manifest],
      ...profiles.flatMap((each) => ['--cloudprofile', [each]]),
    );
    expect([answer.code, answer.stdout + answer.stderr]).toEqual([
      code,
      expect.stringContaining(text),
    ]);
  });

  it('are found beside the Shoot', async () => {
    expect(
      (
        await withFiles('validate', [
          { ...profile(), newFeature: true },
          shoot({}, onImage('9.0.0')),
        ])
      ).stdout,
    ).toContain('expired');
  });

  it('are chosen by name for a path, whose versions may be typed as kubectl prints them', async () => {
    const words = [
      '--cloudprofile',
      [profile('aws'), profile()],
      '--from',
      'v1.33.4, os:10.1.0',
      '--to',
      ' v1.34 ,os: 11',
    ];
    expect((await withFiles('path', ...words)).stderr).toContain('there are several profiles');
    expect((await withFiles('path', 'metal', ...words)).stdout).toMatch(
      /^1 +1\.34\.2 +os:11\.0\.0 .* true$/m,
    );
  });
});

describe('the kind of an object', () => {
  it.each(['shoot', 'SHOOT', 'Shoots', 'Shot', 'Sohot', 'Shoot '])(
    'is a typo as %j',
    async (kind) => {
      expect(await withFiles('validate', [{ ...shoot(), kind }])).toMatchObject({
        code: 1,
        stdout: expect.stringContaining('did you mean Shoot?'),
      });
    },
  );

  it('must be there', async () => {
    expect(await withFiles('validate', [{ ...shoot(), kind: undefined }])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('kind: must be set'),
    });
  });

  it.each([
    ['cluster.x-k8s.io/v1beta1', 'Machine'],
    ['core.gardener.cloud/v1beta1', 'Seed'],
  ])('is left alone for %s %s', async (apiVersion, kind) => {
    expect(await withFiles('validate', [{ apiVersion, kind }, profile()])).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('not checked'),
    });
  });
});

describe('files that hold only a part', () => {
  const template = {
    metadata: { labels: { name: 'a' } },
    spec: { class: { kind: 'MachineClass', name: 'a' } },
  };
  const spec = { replicas: 1, selector: { matchLabels: { name: 'a' } }, template };
  const ownedBy = (kind: string, uid: string) => ({
    ownerReferences: [
      { apiVersion: 'machine.sapcloud.io/v1alpha1', kind, name: uid, uid, controller: true },
    ],
  });
  const node = { kind: 'Node', metadata: { name: 'rack-1' } };
  const seed = [
    {
      kind: 'MachineDeployment',
      metadata: { name: 'a', uid: 'a' },
      spec: { ...spec, strategy: { type: 'InPlaceUpdate' } },
    },
    {
      kind: 'MachineSet',
      metadata: {
        name: 'b',
        uid: 'b',
        labels: { name: 'a' },
        ...ownedBy('MachineDeployment', 'a'),
      },
      spec,
    },
    {
      kind: 'Machine',
      metadata: {
        name: 'c',
        uid: 'c',
        labels: { name: 'a', node: 'rack-7' },
        ...ownedBy('MachineSet', 'b'),
      },
      spec: template.spec,
    },
  ];

  it.each([
    ['plan', [shoot(), node], 'no MachineDeployment'],
    ['simulate', [...seed.slice(0, 1), node], 'no MachineSet'],
    ['status', [...seed, node], 'no Node for rack-7'],
    ['lint', seed, 'no Node ('],
  ])('make %s name what is missing', async (command, objects, missing) => {
    expect((await withFiles(command, '-f', objects)).stderr).toContain(
      `the files contain ${missing}`,
    );
  });

  it('still show the names of the nodes', async () => {
    expect((await withFiles('status', '-f', [...seed, node])).stdout).toMatch(
      /^rack-7 [^]*: rack-7\n +the Node object rack-7 was not found; if this lasts, check the status of the Machine$/m,
    );
  });
});

describe('next', () => {
  it('shows each version with its update', async () => {
    const manifest = shoot({
      maintenance: { timeWindow: { begin: '220000+0100', end: '230000+0100' } },
    });
    expect(await withFiles('next', [manifest], '--cloudprofile', [profile()])).toEqual({
      code: 0,
      stderr: '',
      stdout: lines(
        'POOL              COMPONENT    VERSION   NEXT     BECAUSE',
        '(control plane)   kubernetes   1.33.4    <none>   no update is due',
        'a                 kubernetes   1.33.4    <none>   no update is due',
        'a                 os           10.1.0    11.0.0   automatic update; drains the nodes',
        '',
        'Maintenance 2026-11-30T22:00:00+01:00 to 2026-11-30T23:00:00+01:00:',
        '  pool a: os 10.1.0 -> 11.0.0',
      ),
    });
  });

  it('needs the profile of a file', async () => {
    expect(await withFiles('next', '-f', [shoot()])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('CloudProfile metal was not found'),
    });
  });
});
