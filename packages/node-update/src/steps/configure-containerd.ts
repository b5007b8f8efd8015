import type { RegistryConfig } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
import { collectFiles } from '@gardener-inplace/worker-pool/internal';
import { listCniFolders, forwardCniPlugins } from '../containerd/cni-plugins.js';
import { minimalConfig, patchConfigToml } from '../containerd/config-toml.js';
import { findFault, inFile, invalidFile } from '../containerd/in-effect.js';
import { filesAfter, withConfigToml } from '../containerd/node-files.js';
import {
  containerdPaths,
  type ContainerdSettings,
  containerdSettingsOf,
  hostsPath,
  hostsToml,
  registriesOf,
  registryFolder,
} from '../containerd/settings.js';
import { readToml } from '../containerd/table.js';
import { exists, readText } from '../journal/files.js';
import { paths } from '../paths.js';
import { withoutUnmanaged } from '../plan/gardener-agent.js';
import { withContainerdRestart } from '../plan/plan-change.js';
import { removerFor } from '../plan/wanted-paths.js';
import { ProblemError } from '../problems/problem.js';
import { done, type Step, type StepContext } from './step.js';

const mode = 0o644;

/**
 * Writes config.toml and the mirrors that need no probe. It runs before images are pulled, since
 * they may come from those mirrors.
 */
export const configureContainerd: Step = {
  name: 'configure-containerd',
  isNeeded: ({ plan }) => plan.containerd !== undefined,
  carryOut: async (context) => {
    const settings = containerdSettingsOf(context.config);
    if (settings === undefined) return done;
    const { runtimes, imports, registries } = containerdPaths;
    for (const folder of [runtimes, imports, registries]) {
      await context.ports.files.makeDirectory?.(folder);
    }
    if (!context.settings.unmanagedFiles?.includes(containerdPaths.config)) {
      await writeConfigToml(settings, context);
    }
    for (const registry of settings.registries ?? []) {
      if (registry.readinessProbe !== true) await writeHosts(registry, context);
    }
    return done;
  },
};

/**
 * Nothing is written unless containerd would run pods with the result, and with the files that the
 * later steps write and remove.
 */
async function writeConfigToml(settings: ContainerdSettings, context: StepContext): Promise<void> {
  const { ports, signal, config, run, record } = context;
  const path = containerdPaths.config;
  const { changed, removed } = run().plan.files;
  const all = collectFiles(config, await ports.host.hostname());
  const own = all.find((file) => file.path === path);
  if (own?.content.imageRef !== undefined) {
    throw invalidFile(path, "the pool's settings cannot be applied to a file from an image");
  }
  const known = [...all.map((file) => file.path), ...removed];
  const written = all.filter((file) => changed.includes(file.path));
  const coming = filesAfter(
    ports,
    known,
    written,
    removed.filter((other) => other !== path),
  );
  const release = await ports.containerd?.version(signal);
  const text = await coming.read(path);
  // An interrupted write can leave an empty file.
  const base = text?.trim()
    ? text
    : ((await ports.containerd?.defaultConfig(signal)) ?? minimalConfig);
  const wanted = inFile(path, () => patchConfigToml(base, settings, release));
  const fault = await findFault(withConfigToml(coming, wanted), settings, release);
  if (fault?.stopsPods === true) throw fault.error;
  await forwardCniPlugins(
    listCniFolders(readToml(base)),
    ports.files,
    context.settings.unmanagedFiles,
  );

  const present = await readText(ports.files, path);
  if (
    wanted === present &&
    (await findFault(filesAfter(ports, known), settings, release))?.error.message ===
      fault?.error.message
  ) {
    return;
  }
  // Recorded first: once the files are right, nothing else shows that containerd still has to read
  // them.
  await record({
    plan: withoutUnmanaged(withContainerdRestart(run().plan, config), config, context.settings),
  });
  // The file may hold registry passwords.
  if (wanted !== present) {
    await ports.files.write(
      path,
      wanted,
      (await ports.files.modeOf?.(path)) ?? (own ? 0o600 : mode),
    );
  }
  // containerd would still import these, because other files are removed only after its restart.
  const remove = await removerFor([config], ports);
  for (const old of removed) if (old.startsWith(`${containerdPaths.imports}/`)) await remove(old);
}

/** A config may bring its own config.toml as a file. The pool's settings apply to that one too. */
export async function withContainerdSettings(
  path: string,
  content: Uint8Array | string,
  { config, ports, signal }: StepContext,
): Promise<Uint8Array | string> {
  const settings = containerdSettingsOf(config);
  if (path !== containerdPaths.config || settings === undefined) return content;
  const release = await ports.containerd?.version(signal);
  return inFile(path, () =>
    patchConfigToml(
      typeof content === 'string' ? content : new TextDecoder().decode(content),
      settings,
      release,
    ),
  );
}

/**
 * Removes old mirrors and adds those that need a probe. It runs after the kubelet's start, since a
 * mirror may be a pod on this node.
 */
export const configureMirrors: Step = {
  name: 'configure-mirrors',
  isNeeded: ({ plan }) => (plan.containerd?.registries.length ?? 0) > 0,
  carryOut: async (context) => {
    const { config, run, record, signal } = context;
    await removeUnusedRegistries(context);
    const problems: unknown[] = [];
    for (const registry of registriesOf(config)) {
      await writeHosts(registry, context).catch((error: unknown) => problems.push(error));
    }
    signal.throwIfAborted();
    const defersMirrors = problems.length > 0;
    if (defersMirrors !== (run().defersMirrors ?? false)) await record({ defersMirrors });
    // An update does not wait: its drain may have evicted the mirror, which may only come back
    // after the node is uncordoned.
    if (!defersMirrors || run().order !== undefined || run().restores === true) return done;
    // Nor does the first config. Until it is recorded, a newer one would count as the first, and be
    // applied without a drain.
    if (await exists(context.ports.files, paths.lastApplied)) throw problems[0];
    return done;
  },
};

async function removeUnusedRegistries({ ports, config, run }: StepContext): Promise<void> {
  const remove = await removerFor([config], ports);
  for (const upstream of run().plan.containerd?.registries ?? []) {
    if (await remove(hostsPath(upstream))) {
      await ports.files.removeEmptyDirectory(registryFolder(upstream));
    }
  }
}

async function writeHosts(registry: RegistryConfig, context: StepContext): Promise<void> {
  const { files } = context.ports;
  const path = hostsPath(registry.upstream);
  const wanted = hostsToml(registry);
  if (context.settings.unmanagedFiles?.includes(path) || (await readText(files, path)) === wanted) {
    return;
  }
  if (registry.readinessProbe === true) await probeHosts(registry, context);
  await files.write(path, wanted, mode);
}

async function probeHosts(
  { upstream, hosts }: RegistryConfig,
  { ports, signal }: StepContext,
): Promise<void> {
  for (const { url, caCerts } of hosts ?? []) {
    const authorities: Uint8Array[] = [];
    for (const name of caCerts ?? []) {
      const path = name.startsWith('/') ? name : `${registryFolder(upstream)}/${name}`;
      const authority = await ports.files.read(path);
      if (authority === undefined) {
        throw unreachable(upstream, url, `its CA file ${path} does not exist`);
      }
      authorities.push(authority);
    }
    const reason = await ports.registries?.probe(url, authorities, signal);
    if (reason !== undefined) throw unreachable(upstream, url, reason);
  }
}

const unreachable = (upstream: string, url: string, reason: string): ProblemError =>
  new ProblemError({
    code: 'MIRROR_UNREACHABLE',
    place: upstream,
    detail: redact(`the mirror ${url} is not ready: ${reason}`),
    help: 'start the mirror, or remove it from spec.criConfig.containerd.registries',
  });
