import { describe, expect, it } from '@jest/globals';
import { marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import type { MemoryNode } from '../../src/index.js';
import { createProblemList } from '../../src/problems/problem-list.js';
import { classifyError } from '../../src/problems/problem.js';
import { annotationsOf, checksumOf, labelsOf, makeReady, textFile } from '../fixture.js';
import { apply, newNode, settle, textOf, withContainerd, withPorts } from '../shoot/shoot-node.js';

const toml = '/etc/containerd/config.toml';
const dropIn = '/etc/containerd/conf.d/a.toml';
const cri = 'plugins."io.containerd.grpc.v1.cri"';
const images = 'plugins."io.containerd.cri.v1.images"';
const unrelated = `[${cri}]\nenable_selinux = true`;
const complete = `[${cri}]
  sandbox_image = "pause:1"
  containerd.runtimes.runc = { runtime_type = "io.containerd.runc.v2", options.SystemdCgroup = true }`;

const withDropIn = (text: string): OperatingSystemConfig =>
  withContainerd({}, { files: [textFile(dropIn, text)] });

function nodeWith(
  release: string,
  osc: OperatingSystemConfig,
  files: Readonly<Record<string, string>>,
) {
  const reported: string[] = [];
  const report = (source: string, error: unknown): void => {
    const problem = classifyError(error, source);
    reported.push(`${problem?.code} ${problem?.place}: ${problem?.detail}`);
  };
  const containerd = { version: async () => release, defaultConfig: async () => 'version = 2' };
  const memory = withPorts(newNode(osc, { files }), {
    containerd,
    problems: { report, clear: () => undefined },
  });
  const isApplied = (config = osc): boolean =>
    annotationsOf(memory)[marks.appliedChecksum] === checksumOf(config);
  return { memory, reported, isApplied };
}

async function expectRefusal(
  release: string,
  osc: OperatingSystemConfig,
  text: string,
  problem: string,
): Promise<void> {
  const { memory, reported, isApplied } = nodeWith(release, osc, { [toml]: text });
  expect([await settle(memory), textOf(memory, toml), isApplied()]).toEqual([[], text, false]);
  expect(reported).toEqual([expect.stringContaining(`CONTAINERD_CONFIG_INVALID ${problem}`)]);
}

it.each([
  ['1.6.20', 'version = 3', `${toml}: version 3 needs containerd 2.0`],
  ['2.2.0', 'version = 4', `${toml}: version 4 needs containerd 2.3`],
  ['1.6.20', '[plugins.unheard-of]', `${toml}: the plugin unheard-of needs its full name`],
  [
    '2.2.0',
    `version = 2\n${cri}.containerd.default_runtime_name = "x"`,
    `${toml}: the default runtime "x" has no table`,
  ],
  ['2.2.0', 'imports = ["missing.toml"]', '/etc/containerd/missing.toml: the file does not exist'],
])(
  'containerd %s would start no pod with %j, so the file stays and the Node says why',
  async (release, text, problem) => {
    await expectRefusal(release, withContainerd(), text, problem);
  },
);

describe('an import', () => {
  it.each([
    ['1.7.0', 2, unrelated, 'plugins.io.containerd.grpc.v1.cri.containerd.runtimes.runc'],
    ['unknown', 2, unrelated, 'plugins.'],
    [
      '1.7.0',
      2,
      complete.replace('runtime_type', 'x'),
      'plugins.io.containerd.grpc.v1.cri.containerd.runtimes.runc.runtime_type',
    ],
    ['1.7.0', 2, 'version = 1', 'version must be 2'],
    ['1.7.0', 2, 'version = 3', 'version 3 needs'],
    ['1.7.0', 2, '[plugins.cri]', 'the plugin cri needs'],
    ['1.7.0', 2, '[torn', 'invalid TOML'],
    ['2.2.0', 3, 'disabled_plugins = ["cri"]', 'disabled_plugins'],
    ['2.2.0', 2, 'version = 3', 'plugins.'],
    [
      '2.2.0',
      3,
      `version = 3\n${images}.registry.mirrors.a = {}`,
      'plugins.io.containerd.cri.v1.images.registry.config_path',
    ],
  ])(
    'that stops pods under containerd %s, version %i, is reported: %j',
    async (release, version, text, detail) => {
      await expectRefusal(
        release,
        withDropIn(text),
        `version = ${version}`,
        `${dropIn}: ${detail}`,
      );
    },
  );

  it.each([
    ['1.7.0', 2, complete],
    [
      '1.7.0',
      2,
      'version = 2\nimports = ["../config.toml"]\n[plugins."io.containerd.internal.v1.opt"]',
    ],
    ['2.2.0', 2, `version = 2\n${unrelated}`],
    ['2.2.0', 3, `version = 2\n${unrelated}`],
    ['2.3.0', 2, 'version = 3'],
    ['unknown', 3, unrelated],
  ])(
    'that leaves them in effect under containerd %s, version %i, is accepted: %j',
    async (release, version, text) => {
      const { memory, isApplied } = nodeWith(release, withDropIn(text), {
        [toml]: `version = ${version}`,
      });
      await settle(memory);
      expect(isApplied()).toBe(true);
    },
  );

  it.each([
    ['1.7.0', 2, complete.replace('pause:1', 'other')],
    ['2.2.0', 3, `version = 2\n${cri}.sandbox_image = "other"`],
    ['2.3.0', 2, `version = 3\n${images}.pinned_images.sandbox = "other"`],
  ])(
    'that only overrides a setting under containerd %s, version %i, is reported and blocks nothing: %j',
    async (release, version, text) => {
      const { memory, reported, isApplied } = nodeWith(release, withContainerd(), {
        [toml]: `version = ${version}`,
        [dropIn]: text,
      });
      await settle(memory);
      expect([isApplied(), reported.at(-1)]).toEqual([
        true,
        expect.stringMatching(/CONTAINERD_CONFIG_INVALID .*a.toml: plugins.*sandbox/),
      ]);
      const next = withContainerd({}, { files: [textFile('/etc/motd', 'hello')] });
      expect([await apply(memory, next), isApplied(next)]).toEqual([[], true]);
    },
  );

  it.each([
    [
      [{ upstream: 'images.example' }],
      [
        expect.stringMatching(
          /a.toml: plugins.io.containerd.cri.v1.images.registry.config_path would/,
        ),
      ],
    ],
    [[], []],
  ])(
    'that moves the folder of the registries is reported only if the pool has some: %j',
    async (registries, problems) => {
      const files = {
        [toml]: 'version = 3',
        [dropIn]: `version = 3\n${images}.registry.config_path = "/etc/other"`,
      };
      const { memory, reported } = nodeWith('2.2.0', withContainerd({ registries }), files);
      await settle(memory);
      expect([...new Set(reported)]).toEqual(problems);
    },
  );

  it('is also found if the config does not have it', async () => {
    const { memory, reported } = nodeWith('1.7.0', withContainerd(), { [dropIn]: unrelated });
    await settle(memory);
    expect(reported).toEqual([expect.stringContaining(`CONTAINERD_CONFIG_INVALID ${dropIn}`)]);
  });

  it('may be put right by a later one', async () => {
    const files = [
      textFile('/etc/containerd/conf.d/b.toml', complete),
      textFile(dropIn, unrelated),
      textFile(`${dropIn}.old`, '['),
    ];
    const { memory, isApplied } = nodeWith('1.7.0', withContainerd({}, { files }), {});
    await settle(memory);
    expect(isApplied()).toBe(true);
  });

  it.each([
    ['corrects', withDropIn(`${complete}\n`)],
    ['removes', withContainerd()],
  ])('that is at fault gives way to a config that %s it, with a restart', async (_, next) => {
    const { memory, isApplied } = nodeWith('1.7.0', withDropIn(complete), {});
    await settle(memory);
    await memory.ports.files.write(dropIn, unrelated, 0o600);
    const atRestart: (string | undefined)[] = [];
    const services = {
      ...memory.ports.services,
      restart: async () => {
        atRestart.push(textOf(memory, dropIn));
      },
    };
    await apply(withPorts(memory, { services }), next);
    expect([atRestart, isApplied(next)]).toEqual([[textOf(memory, dropIn)], true]);
  });
});

describe('an agent that starts on a node whose config is applied', () => {
  it.each([
    [
      'repairs a runc without a type',
      (text: string) => text.replace(/^runtime_type.*$/m, ''),
      ['containerd.service'],
      0,
    ],
    [
      'repairs a file without a version',
      (text: string) => text.replace('version = 2', ''),
      ['containerd.service'],
      0,
    ],
    [
      'reports a file that it cannot repair',
      (text: string) => text.replace('version = 2', 'version = 3'),
      [],
      1,
    ],
    [
      'leaves a working file alone',
      (text: string) => text.replace(/^bin_dir.*$/m, '# by hand'),
      [],
      0,
    ],
  ])('%s', async (_, damage, restarts, problems) => {
    const { memory, reported } = nodeWith('1.6.20', withContainerd(), {});
    await settle(memory);
    await memory.ports.files.write(toml, damage(textOf(memory, toml) ?? ''), 0o644);
    expect([await settle(memory), reported.length]).toEqual([restarts, problems]);
    expect(await settle(memory)).toEqual([]);
  });

  it.each<[string, (memory: MemoryNode) => unknown, RegExp]>([
    [
      'an import stops pods',
      (memory) => memory.ports.files.write(dropIn, unrelated, 0o600),
      /^CONTAINERD_CONFIG_INVALID/,
    ],
    [
      'containerd does not answer',
      (memory) =>
        Object.assign(memory.ports.containerd!, {
          version: () => Promise.reject(new Error('gone')),
        }),
      /gone/,
    ],
  ])('reports it and still answers an order if %s', async (_, damage, problem) => {
    const { memory, reported } = nodeWith('1.6.20', withContainerd(), {});
    await settle(memory);
    await damage(memory);
    await settle(memory);
    makeReady(memory);
    await settle(memory);
    expect([reported[0], labelsOf(memory)[marks.updateResult]]).toEqual([
      expect.stringMatching(problem),
      'successful',
    ]);
  });

  it('lets no earlier finding hide why a newer config is not applied', async () => {
    const { memory } = nodeWith('1.6.20', withContainerd(), {});
    const problems = createProblemList(memory.ports.clock, () => undefined);
    const watched = withPorts(memory, { problems });
    await settle(watched);
    await memory.ports.files.write(
      toml,
      (textOf(memory, toml) ?? '').replace('pause:1', 'other'),
      0o644,
    );
    await settle(watched);
    expect(problems.current()).toMatchObject([
      { detail: expect.stringContaining('sandbox_image') },
    ]);
    await memory.ports.files.write(toml, 'version = 3', 0o644);
    await apply(watched, withContainerd({}, { files: [textFile('/etc/motd', 'hello')] }));
    expect(problems.current()).toMatchObject([
      { detail: expect.stringContaining('version 3 needs') },
    ]);
  });

  it('reports a broken file while a newer config waits for its drain', async () => {
    const { memory, reported } = nodeWith('1.6.20', withContainerd(), {});
    await settle(memory);
    await memory.ports.files.write(
      toml,
      'version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]',
      0o644,
    );
    expect(await apply(memory, withContainerd({}, { os: '9999.0' }))).toEqual([]);
    expect([annotationsOf(memory)[marks.heldBack], reported[0]]).toEqual([
      'operating system',
      expect.stringContaining('disabled_plugins'),
    ]);
  });

  it("brings Debian's CNI plugins back in reach", async () => {
    const { memory } = nodeWith('1.6.20', withContainerd(), {});
    await settle(memory);
    await memory.ports.files.write('/usr/lib/cni/vlan', '', 0o755);
    expect([await settle(memory), textOf(memory, '/opt/cni/bin/vlan')]).toEqual([
      [],
      expect.stringContaining('/usr/lib/cni/vlan'),
    ]);
  });
});

describe("a config.toml among the config's files", () => {
  const withOwn = (text: string): OperatingSystemConfig =>
    withContainerd({}, { files: [textFile(toml, text)] });

  it('replaces one that cannot be read, is completed, and restarts containerd when it changes', async () => {
    const { memory } = nodeWith('1.6.20', withOwn('disabled_plugins = ["cri"]'), {
      [toml]: '[torn',
    });
    await settle(memory);
    expect(textOf(memory, toml)).toMatch(/disabled_plugins = \[\].*runtime_type/s);
    expect(await apply(memory, withOwn('oom_score = 1'))).toEqual(['containerd.service']);
  });

  it.each([
    [withOwn('version = 3'), 'version 3 needs'],
    [
      withContainerd(
        {},
        { files: [{ path: toml, content: { imageRef: { image: 'a', filePathInImage: '/a' } } }] },
      ),
      "the pool's settings",
    ],
  ])('does not replace a working one if it would not work', async (osc, detail) => {
    await expectRefusal('1.6.20', osc, 'version = 2', `${toml}: ${detail}`);
  });
});

it.each([
  ['/usr/lib/cni', `version = 2\n${cri}.cni.bin_dir = "/usr/lib/cni"`],
  ['/usr/lib/cni', `version = 2\n${cri}.cni.bin_dir = "/opt/cni/bin"`],
  ['/own', 'plugins.cri.cni.bin_dir = "/own"'],
  ['/own', 'version = 3\nplugins."io.containerd.cri.v1.runtime".cni.bin_dirs = ["/own"]'],
])(
  'the CNI plugins in %s stay in reach of %j, and installed ones are kept',
  async (folder, text) => {
    const files = {
      [toml]: text,
      [`${folder}/bridge`]: '',
      [`${folder}/loopback`]: '',
      '/opt/cni/bin/loopback': 'installed',
    };
    const { memory } = nodeWith('2.2.0', withContainerd(), files);
    await settle(memory);
    expect([...memory.files].filter(([path]) => path.startsWith('/opt/cni/bin/'))).toEqual([
      ['/opt/cni/bin/loopback', { content: 'installed', mode: 0o600 }],
      [
        '/opt/cni/bin/bridge',
        { content: `#!/bin/sh\nexec '${folder}/bridge' "$@"\n`, mode: 0o755 },
      ],
    ]);
  },
);
