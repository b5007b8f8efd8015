// The commands of examples/pools, in a real shell. Stand-ins replace the tools, and absolute paths
// lead into a folder.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from '@jest/globals';
import type { InPlacePool } from '@gardener-inplace/api';
import { parseYamlDocuments } from '@gardener-inplace/kube-runtime/yaml';
import { buildWork } from '../../src/pools/work.js';

const scratch = mkdtempSync(join(tmpdir(), 'inplace-examples-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const poolsIn = (name: string): readonly InPlacePool[] =>
  parseYamlDocuments(
    readFileSync(join(import.meta.dirname, `../../../../examples/pools/${name}.yaml`), 'utf8'),
  ).flatMap(({ value }) => (value as { items?: InPlacePool[] }).items ?? (value as InPlacePool));

/** @param programs the script of each stand-in */
function createHost(
  pool: InPlacePool,
  programs: Readonly<Record<string, string>>,
  files: Readonly<Record<string, string>> = {},
) {
  const root = mkdtempSync(join(scratch, 'host-'));
  const below = (text: string): string =>
    text.replaceAll(/(?<=[\s=>])\/(run|boot|etc|var)\//g, `${root}/$1/`);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), below(text), { mode: 0o755 });
  };
  for (const [path, text] of Object.entries({ 'var/lib/.keep': '', ...files })) write(path, text);
  for (const [name, script] of Object.entries({ uname: 'echo 6.1.0-9-amd64', ...programs })) {
    write(`bin/${name}`, `#!/bin/sh\necho "${name} $*" >>${root}/calls\n${script}\n`);
  }
  const read = (path: string): string =>
    existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '';
  return {
    root,
    read,
    write,
    run(name: 'upToDate' | 'prepare' | 'apply', target = pool.spec.target ?? ''): number | null {
      const [command = '', ...args] = pool.spec[name]!.map(below);
      const env = {
        ...buildWork({ ...pool, spec: { ...pool.spec, target } }, '', 'node-1').environment,
        PATH: `${root}/bin:/usr/bin:/bin`,
        ROOT: root,
      };
      return spawnSync(command, args, { env, cwd: root }).status;
    },
  };
}

describe.each(['reboot', 'apt', 'dnf', 'zypper'])('%s.yaml, without pending packages', (name) => {
  it.each([
    ['6.12.107+deb13-cloud-amd64', '6.12.107+deb13-cloud-amd64 6.12.117+deb13-cloud-amd64', 1],
    ['6.12.117+deb13-cloud-amd64', '6.12.107+deb13-cloud-amd64 6.12.117+deb13-cloud-amd64', 0],
    ['6.8.0-9-generic', '6.8.0-9-generic 6.8.0-45-generic', 1],
    ['6.8.0-45-generic', '6.8.0-9-generic 6.8.0-45-generic 6.8.0-1015-aws', 0],
    [
      '5.14.0-427.13.1.el9_4.x86_64',
      '0-rescue-3f9a 5.14.0-427.13.1.el9_4.x86_64 5.14.0-503.11.1.el9_5.x86_64',
      1,
    ],
    ['6.4.0-150600.23.7-default', '6.4.0-150600.23.7-default 6.4.0-150600.21-default', 0],
    ['4.18.0-553.el8_10.x86_64', '4.18.0-553.el8_10.x86_64 4.18.0-553.64.1.el8_10.x86_64', 1],
    ['4.18.0-553.64.1.el8_10.x86_64', '4.18.0-553.el8_10.x86_64 4.18.0-553.64.1.el8_10.x86_64', 0],
    ['6.1.0-37-amd64', '6.1.0-37-amd64 6.12.43+deb13-amd64', 1],
    ['6.12.74+deb13+1-amd64', '6.12.74+deb13-amd64 6.12.74+deb13+1-amd64', 0],
    ['6.12.74+deb13-amd64', '6.12.74+deb13-amd64 6.12.74+deb13+1-amd64', 1],
    ['6.6.51+rpt-rpi-v7', '6.6.51+rpt-rpi-v7 6.6.51+rpt-rpi-v8', 0],
    [
      '5.14.0-427.13.1.el9_4.x86_64',
      '5.14.0-427.13.1.el9_4.x86_64 5.15.0-200.131.27.el9uek.x86_64',
      0,
    ],
    ['6.12.107', '', 0],
  ])('answers for kernel %s beside "%s" with %d', (running, installed, status) => {
    const files = Object.fromEntries(
      installed.split(' ').flatMap((version) => (version ? [[`boot/vmlinuz-${version}`, '']] : [])),
    );
    const programs = { uname: `echo ${running}`, 'apt-get': '', dnf: '', zypper: '' };
    expect(createHost(poolsIn(name)[0]!, programs, files).run('upToDate')).toBe(status);
  });

  it('asks for no update if a program of the comparison is missing', () => {
    const programs = { sort: 'exit 127', 'apt-get': '', dnf: '', zypper: '' };
    expect(createHost(poolsIn(name)[0]!, programs).run('upToDate')).toBe(2);
  });
});

it("the manual's reboot pool has the upToDate of the example", () => {
  const path = join(import.meta.dirname, '../../../../docs/without-gardener/reboot.md');
  const [, sample = ''] =
    /```yaml file=reboot.yaml\n([^]*?)```/.exec(readFileSync(path, 'utf8')) ?? [];
  const { upToDate } = poolsIn('reboot')[0]!.spec;
  expect(parseYamlDocuments(sample)).toMatchObject([{ value: { spec: { upToDate } } }]);
});

const booted = (image: string | null): string =>
  JSON.stringify({ status: { booted: { image: image && { image: { image } } } } });
const jq = `exec ${process.execPath} -e 'const found = process.argv[1].split(".").slice(1).reduce((at, key) => at?.[key], JSON.parse(fs.readFileSync(0))); console.log(found); process.exit(found ? 0 : 1)' "$2"`;
const exitsOn = (word: string, status: number): string =>
  `case " $* " in *" ${word} "*) exit ${status} ;; esac`;

it.each<[string, Record<string, string>, number, Record<string, string>?]>([
  ['reboot', {}, 1, { 'run/reboot-required': '' }],
  ['reboot', {}, 1, { 'run/reboot-needed': '' }],
  ['apt', { 'apt-get': 'echo "Inst libc6 [2.41-6] (2.41-12 Debian:13 [amd64])"' }, 1],
  ['apt', { 'apt-get': 'echo "The following packages have been kept back:"' }, 0],
  ['apt', { 'apt-get': exitsOn('--simulate', 100) }, 2],
  ['dnf', { dnf: exitsOn('check-update', 100) }, 1],
  ['dnf', { dnf: exitsOn('check-update', 1) }, 2],
  ['zypper', { zypper: exitsOn('patch-check', 100) }, 1],
  ['zypper', { zypper: exitsOn('patch-check', 101) }, 1],
  ['zypper', { zypper: exitsOn('patch-check', 106) }, 2],
  ['zypper', { zypper: exitsOn('patch-check', 1) }, 2],
  ['zypper', { zypper: '' }, 1, { 'run/reboot-needed': '' }],
  ['bootc', { jq, bootc: `echo '${booted('registry.example/node-os:42.1')}'` }, 0],
  ['bootc', { jq, bootc: `echo '${booted('registry.example/node-os:42.0')}'` }, 1],
  ['bootc', { jq, bootc: `echo '${booted(null)}'` }, 2],
  ['bootc', { jq, bootc: 'exit 1' }, 2],
  ['k3s', { k3s: 'echo "k3s version v1.34.3+k3s1 (48ffa7b6)"; echo "go version go1.24.11"' }, 0],
  ['k3s', { k3s: 'echo "k3s version v1.34.3+k3s10 (48ffa7b6)"' }, 1],
  ['k3s', { k3s: 'exit 1' }, 2],
  ['kubeadm', { kubelet: 'echo Kubernetes v1.34.3' }, 0],
  ['kubeadm', { kubelet: 'echo Kubernetes v1.34.30' }, 1],
  ['kubeadm', { kubelet: 'exit 1' }, 2],
])('case %# of upToDate, in %s.yaml', (name, programs, status, files = {}) => {
  for (const pool of poolsIn(name)) {
    const version = pool.spec.kubernetesVersion?.replace(/^v/, '');
    const spellings =
      version === undefined
        ? [{}]
        : [{ kubernetesVersion: version }, { kubernetesVersion: `v${version}` }];
    for (const spelling of spellings) {
      expect(
        createHost({ ...pool, spec: { ...pool.spec, ...spelling } }, programs, files).run(
          'upToDate',
        ),
      ).toBe(status);
    }
  }
});

it.each([
  ['apt', 'apt-get', 100],
  ['dnf', 'dnf', 1],
  ['zypper', 'zypper', 8],
])('%s.yaml only downloads before the drain, and fails if %s does', (name, program, status) => {
  const [good, bad] = ['', `exit ${status}`].map((script) =>
    createHost(poolsIn(name)[0]!, { dpkg: '', sleep: '', [program]: script }),
  );
  expect([good!.run('prepare'), good!.read('calls').trim().split('\n').at(-1)]).toEqual([
    0,
    expect.stringMatching(/--download-?only/),
  ]);
  expect([good!.run('apply'), bad!.run('prepare'), bad!.run('apply')]).toEqual([0, status, status]);
});

/**
 * The package managers, as apt 2.6, dnf 4.14 and zypper 1.14 behave. The files `mirror`, `lists`,
 * `downloaded` and `installed` each hold a version of the only package. An `outage` is `short` if
 * `sleep` ends it. A `lock` is released for a program that waits for it.
 */
const packageManagerHelpers = `
  words=" $* "
  has() { case $words in *"$1"*) ;; *) return 1 ;; esac; }
  fetch() { test ! -e outage && cp mirror lists; }
  is_pending() { test -e lists && ! cmp -s lists installed; }
  download() { ! is_pending || cmp -s lists downloaded || { test ! -e outage && cp lists downloaded; }; }
  install() { ! is_pending || cp lists installed; }
`;
const packageManagers = {
  'apt-get': `${packageManagerHelpers}
    if has ' update '; then
      test ! -e lock || exit 100
      fetch || ! has --error-on=any || exit 100
    elif has ' indextargets '; then
      test ! -e lists || echo 'MetaKey: main/binary-amd64/Packages'
    elif has --simulate; then
      ! is_pending || echo 'Inst demo'
    else
      test ! -e lock || has DPkg::Lock::Timeout || exit 100
      download || exit 100
      has --download-only || install
    fi`,
  // The repository has skip_if_unavailable=True. Its metadata has expired only during an outage.
  dnf: `${packageManagerHelpers}
    skip() { has '*.skip_if_unavailable=False' && exit 1; exit 0; }
    if has --cacheonly; then
      test -e lists || skip
    elif has --refresh || test ! -e lists; then
      fetch || skip
    elif test -e outage && ! has '*.metadata_expire=never'; then
      skip
    fi
    if has check-update; then
      ! is_pending || exit 100
    elif has upgrade; then
      download || exit 1
      has --downloadonly || install
    fi`,
  // Autorefresh fails during an outage, and otherwise takes the lists for recent enough.
  zypper: `${packageManagerHelpers}
    test ! -e lock || test -n "$ZYPP_LOCK_TIMEOUT" || exit 7
    if has ' refresh '; then fetch || exit 4; exit 0; fi
    test -e lists || fetch || exit 106
    test ! -e outage || has --no-refresh || exit 106
    if has patch-check; then
      ! is_pending || exit 101
    else
      download || exit 8
      has --download-only || install
    fi`,
  sleep: 'test "$(cat outage)" != short || rm outage',
  dpkg: '',
};

describe.each(['apt', 'dnf', 'zypper'])('%s.yaml and its mirror', (name) => {
  const hostWith = (files: Readonly<Record<string, string>> = {}) =>
    createHost(poolsIn(name)[0]!, packageManagers, { installed: '1', mirror: '1', ...files });
  type Host = ReturnType<typeof hostWith>;

  function passHours(host: Host, hours: number): void {
    const folder = join(host.root, 'var/lib');
    for (const file of readdirSync(folder)) {
      const path = join(folder, file);
      utimesSync(path, 0, statSync(path).mtimeMs / 1000 - hours * 3600);
    }
  }

  /** A host that has found and downloaded version 2. */
  function preparedHost(target?: string): Host {
    const host = hostWith({ mirror: '2' });
    expect([host.run('upToDate', target), host.run('prepare', target)]).toEqual([1, 0]);
    return host;
  }

  function patchedHost(target?: string): Host {
    const host = preparedHost(target);
    expect([host.run('apply', target), host.read('installed')]).toEqual([0, '2']);
    return host;
  }

  it.each<[string, Record<string, string>, number]>([
    ['no lists, and nothing new', {}, 0],
    ['no lists, and an update', { mirror: '2' }, 1],
    ['no lists, and no mirror', { outage: 'long' }, 2],
    ['old lists, and nothing new', { lists: '1' }, 0],
    ['old lists, and an update', { lists: '1', mirror: '2' }, 1],
    ['old lists, and no mirror', { lists: '1', outage: 'long' }, 2],
  ])('answers on a host with %s', (_, files, status) => {
    expect(hostWith(files).run('upToDate')).toBe(status);
  });

  it.each([
    [23, 0],
    [25, 2],
  ])('answers after an outage of %d hours with %d, and recovers', (hours, status) => {
    const host = hostWith();
    host.run('upToDate');
    host.write('outage', 'long');
    passHours(host, hours - 1);
    host.run('upToDate');
    passHours(host, 1);
    expect(host.run('upToDate')).toBe(status);

    rmSync(join(host.root, 'outage'));
    expect(host.run('upToDate')).toBe(0);
  });

  it('does not take deleted lists for fresh ones', () => {
    const host = hostWith();
    host.run('upToDate');
    rmSync(join(host.root, 'lists'));
    host.write('outage', 'long');
    expect(host.run('upToDate')).toBe(2);
  });

  it.each([undefined, 'march'])('pauses for a day after an update to target %s', (target) => {
    const host = patchedHost(target);
    host.write('mirror', '3');
    passHours(host, 23);
    expect(host.run('upToDate', target)).toBe(0);

    passHours(host, 2);
    expect(host.run('upToDate', target)).toBe(1);
  });

  it.each<[string, Record<string, string>, number]>([
    ['nothing new', {}, 0],
    ['an update', { mirror: '3' }, 1],
    ['no mirror', { outage: 'long' }, 2],
  ])('looks at once for a new target, and finds %s', (_, files, status) => {
    const host = patchedHost('march');
    for (const [path, text] of Object.entries(files)) host.write(path, text);
    expect(host.run('upToDate', 'urgent')).toBe(status);
  });

  it.each([
    [undefined, 0],
    ['urgent', 1],
  ])('answers for an empty pool-patched and target %s with %d', (target, status) => {
    const host = hostWith({ 'var/lib/pool-patched': '', lists: '1', mirror: '2' });
    expect(host.run('upToDate', target)).toBe(status);
  });

  it.each([
    ['a held lock', 'lock', ''],
    ['an outage', 'outage', 'long'],
  ])("finishes a node's turn in spite of %s", (_, path, text) => {
    const host = preparedHost();
    host.write(path, text);
    const statuses = (['upToDate', 'prepare', 'apply', 'upToDate'] as const).map((command) =>
      host.run(command),
    );
    expect([statuses, host.read('installed')]).toEqual([[1, 0, 0, 0], '2']);
  });

  it.each([
    ['short', { succeeds: true, installed: '3', upToDate: 0 }],
    ['long', { succeeds: false, installed: '1', upToDate: 1 }],
  ])('meets a %s outage with an update that came after prepare', (outage, expected) => {
    const host = preparedHost();
    host.write('mirror', '3');
    host.run('upToDate');
    host.write('outage', outage);
    expect({
      succeeds: host.run('apply') === 0,
      installed: host.read('installed'),
      upToDate: host.run('upToDate'),
    }).toEqual(expected);
  });

  it('installs the newest packages if an update is requested during the pause', () => {
    const host = patchedHost();
    host.write('mirror', '3');
    expect([host.run('prepare'), host.run('apply'), host.read('installed')]).toEqual([0, 0, '3']);
  });
});

it.each([
  ['102', 0],
  ['103 102', 0],
  ['103 8', 8],
  ['103 103 103', 103],
])('zypper.yaml applies patches that exit with %s, and ends with %d', (codes, status) => {
  const host = createHost(poolsIn('zypper')[0]!, {
    zypper: `${exitsOn('--download-only', 0)}; echo >>rounds; exit $(echo ${codes} | cut -d' ' -f$(wc -l <rounds))`,
  });
  expect([host.run('apply'), host.read('rounds').length]).toEqual([
    status,
    codes.split(' ').length,
  ]);
});

it('bootc.yaml switches to its target', () => {
  const host = createHost(poolsIn('bootc')[0]!, { bootc: '' });
  expect([host.run('apply'), host.read('calls')]).toEqual([
    0,
    'bootc switch registry.example/node-os:42.1\n',
  ]);
});

describe('k3s.yaml', () => {
  const sum = createHash('sha256').update('new').digest('hex');
  const hostWith = (download: string, unit: string) =>
    createHost(poolsIn('k3s')[1]!, {
      k3s: '',
      uname: 'echo aarch64',
      systemctl: `test "$2" != is-enabled || test "$3" = ${unit}`,
      curl: `case $4 in */v1.34.3+k3s1/k3s-arm64) printf ${download} ;; */sha256sum-arm64.txt) echo "0  k3s-airgap-images-arm64.tar"; echo "${sum}  k3s-arm64" ;; *) exit 22 ;; esac >"$3"`,
    });

  it.each(['k3s', 'k3s-agent'])(
    'replaces the program and restarts %s, also a second time',
    (unit) => {
      const host = hostWith('new', unit);
      expect([host.run('prepare'), host.read('bin/k3s')]).toEqual([
        0,
        expect.stringContaining('#!'),
      ]);
      expect([host.run('apply'), host.run('apply'), host.read('bin/k3s')]).toEqual([0, 0, 'new']);
      expect(host.read('calls')).toMatch(new RegExp(`systemctl restart ${unit}\n$`));
    },
  );

  it('installs no download with a wrong checksum', () => {
    const host = hostWith('torn', 'k3s');
    expect([host.run('prepare'), host.run('apply'), host.read('bin/k3s')]).toEqual([
      1,
      1,
      expect.stringContaining('#!'),
    ]);
  });
});

describe('prepare of kubeadm.yaml', () => {
  const files = {
    'etc/apt/sources.list.d/kubernetes.list':
      'deb [signed-by=/etc/apt/keyrings/k8s.gpg] https://pkgs.k8s.io/core:/stable:/v1.33/deb/ /\n',
    'etc/apt/keyrings/k8s.gpg': 'expired',
    'var/cache/apt/archives/lock': '',
  };
  const programs = {
    curl: 'echo "key of $4" >"$3"',
    gpg: 'cp "$5" "$3"',
    'apt-get': 'test "$1" != update || grep -q v1.34 /etc/apt/keyrings/k8s.gpg',
    'dpkg-deb': 'mkdir -p new/usr/bin; cp $ROOT/bin/new-kubeadm new/usr/bin/kubeadm',
    'new-kubeadm': 'echo "apiserver:$(sed -n "s/kubernetesVersion: //p" "$5")"',
    kubectl: 'echo "kubernetesVersion: v1.33.4"',
    ctr: 'echo apiserver:v1.33.4',
  };

  it.each([0, 1])('renews the key of pool %d before it reads the repository', (index) => {
    const host = createHost(poolsIn('kubeadm')[index]!, programs, files);
    const key = 'key of https://pkgs.k8s.io/core:/stable:/v1.34/deb/Release.key\n';
    expect([host.run('prepare'), host.read('etc/apt/keyrings/k8s.gpg')]).toEqual([0, key]);
  });

  it('keeps the key if the download fails, and lets apt judge it', () => {
    const host = createHost(poolsIn('kubeadm')[1]!, { ...programs, curl: 'exit 22' }, files);
    expect([host.run('prepare'), host.read('etc/apt/keyrings/k8s.gpg')]).toEqual([1, 'expired']);
  });

  it.each([
    ['echo apiserver:v1.33.4', true],
    ['exit 127', true],
    ['echo apiserver:v1.34.3', false],
  ])('pulls the images of the control plane if ctr answers "%s": %s', (ctr, pulls) => {
    const host = createHost(poolsIn('kubeadm')[0]!, { ...programs, ctr }, files);
    expect([host.run('prepare'), host.read('calls').includes('config images pull')]).toEqual([
      0,
      pulls,
    ]);
  });
});
