// The rehearsal of publish-image.mjs: the real command pushes to a registry on loopback, and Helm
// installs the chart from there.
/** @import { Sandbox } from './sandbox.mjs' */
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { published } from '../packages/pack.mjs';
import { readJson } from '../stages/root.mjs';
import { startOciRegistry } from './oci-registry.mjs';
import { runIn, writeFiles } from './sandbox.mjs';
import { baseTag, programs } from './versions.mjs';

/** Loaded late, because the rehearsal builds them first. */
const fromSuites = (path) => import(`../../tests/suites/dist/e2e/${path}.js`);

const source = 'https://github.com/example/rehearsal';

/** The number for each architecture in the header of an executable. */
const machines = { amd64: 0x3e, arm64: 0xb7 };

const workloads = ['Deployment', 'DaemonSet'].map((kind) => ({
  group: 'apps',
  version: 'v1',
  kind,
  plural: `${kind.toLowerCase()}s`,
  namespaced: true,
}));

/**
 * Keeps buildah's images and Helm's files in the folder, and the maintainer's logins away from
 * both. The host stands in for Docker Hub.
 */
const environmentIn = (folder, host, helm) => {
  // The driver vfs would copy the whole file system for every layer, and fill a hosted runner's
  // disk.
  const storage = `[storage]
driver = "overlay"
graphroot = "${folder}/storage"
runroot = "${folder}/run"
rootless_storage_path = "${folder}/storage"

[storage.options.overlay]
skip_mount_home = "true"
`;
  const registries = `[[registry]]\nprefix = "docker.io"\nlocation = "${host}"\ninsecure = true\n`;
  writeFiles(folder, {
    'storage.conf': storage,
    'registries.conf': registries,
    'docker/config.json': {},
  });
  return {
    PATH: [dirname(helm), process.env.PATH].join(delimiter),
    CONTAINERS_STORAGE_CONF: join(folder, 'storage.conf'),
    CONTAINERS_REGISTRIES_CONF: join(folder, 'registries.conf'),
    BUILDAH_ISOLATION: 'chroot',
    DOCKER_CONFIG: join(folder, 'docker'),
    HELM_CACHE_HOME: join(folder, 'helm'),
    HELM_CONFIG_HOME: join(folder, 'helm'),
  };
};

/** Both architectures get this machine's programs, so Node runs in either image. */
const pushStandInBase = async ({ folder, host, buildah }) => {
  const { commitStandInBase } = await fromSuites('image/stand-in-base');
  await buildah('manifest', 'create', 'bases');
  for (const arch of Object.keys(machines)) {
    await commitStandInBase(buildah, join(folder, `base-${arch}`), `localhost/base:${arch}`, arch);
    await buildah('manifest', 'add', 'bases', `containers-storage:localhost/base:${arch}`);
  }
  await buildah(
    'manifest',
    'push',
    '--tls-verify=false',
    '--all',
    'bases',
    `docker://${host}/library/node:${baseTag()}`,
  );
};

/** Looks from inside the container, because only root can mount one for others to read. */
const checkArchitecture = async (buildah, container, architecture) => {
  const { architectureFile } = await fromSuites('image/stand-in-base');
  const evaluate = async (expression) =>
    (await buildah('run', container, 'node', '--print', expression)).trim();
  const base = await evaluate(`fs.readFileSync('${architectureFile}', 'utf8')`);
  assert.equal(
    base,
    architecture,
    `the image for ${architecture} is built on the base for ${base}`,
  );
  const machine = await evaluate(
    `String(fs.readFileSync('/app/bin/gardener-inplace-node-agent').readUInt16LE(18))`,
  );
  assert.equal(
    Number(machine),
    machines[architecture],
    `the image for ${architecture} has the agent of another architecture`,
  );
};

const checkImages = async ({ host, buildah }, version, results) => {
  const get = (path, accept) =>
    fetch(`http://${host}/v2/team/gardener-inplace/${path}`, { headers: { accept } });
  const answer = await get(`manifests/${version}`, 'application/vnd.oci.image.index.v1+json');
  assert.equal(answer.headers.get('docker-content-digest'), results['image-digest']);
  const { manifests } = await answer.json();
  assert.deepEqual(
    manifests.map(({ platform }) => `${platform.os}/${platform.architecture}`).sort(),
    ['linux/amd64', 'linux/arm64'],
  );
  for (const { digest, mediaType, platform } of manifests) {
    const { config } = await (await get(`manifests/${digest}`, mediaType)).json();
    const {
      architecture,
      config: { Labels: labels },
    } = await (await get(`blobs/${config.digest}`, config.mediaType)).json();
    const label = (key) => labels[`org.opencontainers.image.${key}`];
    assert.deepEqual(
      [architecture, label('version'), label('source')],
      [platform.architecture, version, source],
    );

    const container = (
      await buildah(
        'from',
        '--quiet',
        '--tls-verify=false',
        `--arch=${architecture}`,
        `${results.image}@${digest}`,
      )
    ).trim();
    await checkArchitecture(buildah, container, architecture);
    if (architecture !== process.arch.replace('x64', 'amd64')) continue;
    for (const folder of programs) {
      const program = folder === 'cli' ? 'kubectl-inplace' : `gardener-inplace-${folder}`;
      assert.equal(
        (await buildah('run', container, program, '--version')).trim(),
        `${program} ${version}`,
      );
    }
  }
};

const checkSbom = (repository, version) => {
  const { bomFormat, serialNumber, metadata, components } = readJson(
    join(repository, '.cache/release/sbom.cdx.json'),
  );
  assert.deepEqual(
    [bomFormat, typeof serialNumber, metadata.component.version],
    ['CycloneDX', 'string', version],
  );
  const listed = components.map(({ purl }) => decodeURIComponent(purl));
  const inImage = published().filter(
    ({ folder }) => !['simulation', 'test-cluster'].includes(folder),
  );
  const manifests = inImage.map(({ folder }) =>
    readJson(join(repository, 'packages', folder, 'package.json')),
  );
  const starts = [
    ...manifests.map(({ name, version: own }) => `pkg:npm/${name}@${own}`),
    ...manifests.flatMap(({ dependencies = {} }) =>
      Object.keys(dependencies).map((name) => `pkg:npm/${name}@`),
    ),
    'pkg:docker/library/node@',
    'pkg:generic/node@',
  ];
  assert.deepEqual(
    starts.filter((start) => !listed.some((purl) => purl.startsWith(start))),
    [],
  );
  assert.equal(
    listed.filter((purl) => purl.includes('/@gardener-inplace/')).length,
    inImage.length,
  );
  assert.equal(new Set(listed).size, listed.length);
};

const checkChart = async ({ folder, env }, version, results) => {
  const chart = [`oci://${results.chart}`, `--version=${version}`, '--plain-http'];
  const helm = (...args) =>
    runIn(folder, ['helm', ...args], { ...env, KUBECONFIG: join(folder, 'kubeconfig') });
  const shown = await helm('show', 'all', ...chart);
  for (const line of [`version: ${version}`, `appVersion: ${version}`, `- ${source}`]) {
    assert.ok(shown.includes(`\n${line}\n`), line);
  }
  assert.doesNotMatch(shown, /\]\(\.\.?\/|REGISTRY/, 'the README works only in the repository');

  const { inCluster } = await fromSuites('in-cluster');
  await inCluster({}, async ({ controlPlane, client }) => {
    writeFiles(folder, { kubeconfig: controlPlane.kubeconfig() });
    const imagesAfter = async (...flags) => {
      const notes = await helm(
        'upgrade',
        '--install',
        'inplace',
        ...chart,
        '--namespace=inplace',
        '--create-namespace',
        ...flags,
      );
      assert.ok(
        notes.includes(`${source}/tree/`),
        'the notes name a file of the repository without its address',
      );
      const lists = await Promise.all(
        workloads.map((kind) => client.list(kind, { namespace: 'inplace' })),
      );
      const pods = lists.flatMap(({ items }) => items.map(({ spec }) => spec.template.spec));
      assert.equal(pods.length, 3);
      return [
        ...new Set(
          pods.flatMap(({ containers, initContainers = [] }) =>
            [...containers, ...initContainers].map(({ image }) => image),
          ),
        ),
      ];
    };
    assert.deepEqual(await imagesAfter(), [
      `${results.image}:${version}@${results['image-digest']}`,
    ]);
    assert.deepEqual(await imagesAfter('--set=image.tag=next'), [`${results.image}:next`]);
    assert.deepEqual(await imagesAfter('--set=image.repository=mirror.test/inplace'), [
      `mirror.test/inplace:${version}`,
    ]);
  });
};

/** @param {Sandbox} sandbox after `release:version` */
export const publishImageAndChart = async ({ folder: home, repository }) => {
  const { installPrograms } = await fromSuites('real-node/parts/requirements');
  await installPrograms({ buildah: 'buildah', 'docker-registry': 'docker-registry' }, console.log);
  const { findHelm } = await fromSuites('conda-forge');
  const helm = await findHelm();
  const folder = join(home, 'oci');
  const { host, stop } = await startOciRegistry(join(folder, 'registry'));
  const env = environmentIn(folder, host, helm);
  const place = {
    folder,
    host,
    env,
    buildah: (...args) => runIn(folder, ['buildah', ...args], env),
  };
  try {
    await pushStandInBase(place);
    const output = join(folder, 'output');
    const settings = {
      GITHUB_REPOSITORY: 'example/rehearsal',
      RELEASE_REGISTRY: `${host}/team`,
      GITHUB_OUTPUT: output,
    };
    const publish = () =>
      runIn(repository, ['node', 'scripts/release/publish-image.mjs'], { ...env, ...settings });
    await publish();
    assert.match(await publish(), /published already/);

    const results = Object.fromEntries(
      readFileSync(output, 'utf8')
        .trim()
        .split('\n')
        .map((line) => line.split('=')),
    );
    const { version } = readJson(join(repository, 'packages/cli/package.json'));
    await checkImages(place, version, results);
    checkSbom(repository, version);
    await checkChart(place, version, results);
  } finally {
    await stop();
    // Leaves no mount, and no file that only a user namespace can remove.
    await place.buildah('rm', '--all');
    await place.buildah('rmi', '--all', '--force');
    rmSync(folder, { recursive: true, force: true });
  }
};
