import { paths } from '@gardener-inplace/node-agent/internal';
import type { Reply } from '../protocol.js';
import type { Disk } from './disk.js';

export const firstSystem = '1.0.0';
export const clusterCA = '/var/lib/gardener-node-agent/cluster-ca.crt';
export const kubeletBinary = '/opt/bin/kubelet';
export const kubeletConfig = '/var/lib/kubelet/config/kubelet';
const kubelet = 'kubelet.service';
const containerd = 'containerd.service';
const containerdConfig = '/etc/containerd/config.toml';
const failure = (output: string): Reply => ({ exitCode: 1, output });

/** Stand-ins for the operating system, systemd, containerd and the kubelet. */
export class Host {
  system = firstSystem;
  enabled: Set<string>;
  /** For each started unit, the definition and the files that it was started with. */
  readonly running = new Map<string, string>();
  /** Jobs that changed something, such as `restart kubelet.service`. */
  readonly jobs: string[] = [];
  /** Mount points of images. containerd keeps their snapshots across a reboot. */
  readonly mounts = new Set<string>();
  /** The images that were pulled and not removed. */
  readonly images = new Set<string>();
  /** Called for every pull. */
  onPull: (image: string) => void = () => undefined;
  /** Version of the kubelet while it is healthy. */
  kubeletVersion: string | undefined;
  #loaded = new Map<string, string>();
  #boots = 0;
  readonly #disk: Disk;

  constructor(disk: Disk, enabled: Iterable<string>) {
    this.#disk = disk;
    this.enabled = new Set([containerd, ...enabled]);
    this.boot(firstSystem, false);
  }

  /** As on Garden Linux, a fresh /etc keeps containerd's configuration. */
  boot(system: string, resetsEtc: boolean): void {
    if (resetsEtc) {
      const kept = this.#disk.tree('visible').get(containerdConfig);
      this.#disk.remove('/etc');
      if (kept !== undefined) this.#disk.put(containerdConfig, kept);
      this.enabled = new Set([containerd]);
    }
    this.system = system;
    this.#boots += 1;
    this.#write('/etc/os-release', `PRETTY_NAME="Test Linux ${system}"\n`);
    this.#write('/run/boot-id', `boot-${String(this.#boots).padStart(3, '0')}\n`);
    for (const mount of this.mounts) this.#disk.remove(`${mount}/kubelet`);
    this.running.clear();
    this.kubeletVersion = undefined;
    this.#loaded = this.#unitsOnDisk();
    for (const unit of this.enabled) this.#start(unit);
  }

  run([program, ...args]: readonly string[]): Reply {
    const words = args.filter(
      (word) => !word.startsWith('-') && word !== 'k8s.io' && word !== 'images',
    );
    if (program === 'test-systemctl') return this.#systemctl(words);
    if (program === 'test-up-to-date') return { exitCode: this.system === firstSystem ? 1 : 0 };
    if (program === 'test-ctr') return this.#ctr(words);
    if (program === 'test-containerd') {
      return { output: words[0] === 'config' ? 'version = 2\n' : 'containerd 1.7.20\n' };
    }
    throw new Error(`there is no stand-in for ${program}`);
  }

  /** systemd keeps restarting a kubelet that exits. */
  restartCrashedKubelet(): void {
    if (this.running.has(kubelet) && this.kubeletVersion === undefined) this.#start(kubelet);
  }

  #systemctl([verb, ...units]: readonly string[]): Reply {
    if (verb === 'show') return { output: units.map((unit) => this.#show(unit)).join('\n') };
    if (verb === 'is-system-running') return { output: 'running\n' };
    const [unit = ''] = units;
    this.jobs.push(`${verb} ${unit}`.trim());
    // systemd loads a unit that it does not know yet on demand. A changed one needs a reload.
    this.#loaded = new Map([
      ...this.#unitsOnDisk(),
      ...(verb === 'daemon-reload' ? [] : this.#loaded),
    ]);
    if (verb === 'daemon-reload' || verb === 'reboot') return {};
    if (!this.#loaded.has(unit) && !this.running.has(unit)) {
      return failure(`Unit ${unit} not found.`);
    }
    if (verb === 'enable') this.enabled.add(unit);
    else if (verb === 'disable') this.enabled.delete(unit);
    else if (verb === 'restart') this.#start(unit);
    else if (verb === 'stop') this.running.delete(unit);
    else throw new Error(`there is no stand-in for systemctl ${verb}`);
    if (!this.running.has(kubelet)) this.kubeletVersion = undefined;
    return {};
  }

  #show(unit: string): string {
    const state = this.running.has(unit)
      ? 'ActiveState=active\nSubState=running\nMainPID=1'
      : 'ActiveState=inactive\nMainPID=0';
    return `Id=${unit}\nLoadState=${this.#loaded.has(unit) ? 'loaded' : 'not-found'}\n${state}\nRestartUSec=100ms\n`;
  }

  #ctr([verb, ...args]: readonly string[]): Reply {
    const target = args.at(-1) ?? '';
    if (verb === 'mount') {
      this.mounts.add(target);
      this.#write(`${target}/kubelet`, args[0]?.split(':')[1] ?? '');
    } else if (verb === 'unmount') {
      this.mounts.delete(target);
      this.#disk.remove(`${target}/kubelet`);
    } else if (verb === 'pull') {
      this.images.add(target);
      this.onPull(target);
    } else if (verb === 'remove') {
      this.images.delete(target);
    } else if (verb === 'list') {
      return {
        output: [...this.images].filter((image) => target === `name=="${image}"`).join('\n'),
      };
    } else if (verb !== 'version') {
      throw new Error(`there is no stand-in for ctr ${verb}`);
    }
    return {};
  }

  /** Each unit's text, followed by its drop-ins. */
  #unitsOnDisk(): Map<string, string> {
    const units = new Map([[containerd, `ExecStart=containerd ${containerdConfig}`]]);
    for (const [path, { content }] of this.#disk.tree('visible')) {
      const [, unit, dropIn] =
        /^\/etc\/systemd\/system\/([\w-]+\.service)(\.d\/[\w-]+\.conf)?$/.exec(path) ?? [];
      if (unit !== undefined && (dropIn === undefined || units.has(unit))) {
        units.set(unit, `${units.get(unit) ?? ''}\n${content}`);
      }
    }
    return units;
  }

  #start(unit: string): void {
    const definition = this.#loaded.get(unit);
    if (definition === undefined) return;
    const files = (definition.match(/\/[\w./-]+/g) ?? []).map((path) => this.#disk.read(path));
    this.running.set(unit, [definition, ...files].join('\n'));
    if (unit === kubelet) this.kubeletVersion = this.#startKubelet();
  }

  /**
   * Like the real one, it needs credentials or a way to get them, and refuses the state of another
   * CPU manager policy.
   */
  #startKubelet(): string | undefined {
    const disk = this.#disk;
    if (!disk.read(paths.kubeletKubeconfig) || !disk.read(paths.kubeletClientCertificate)) {
      const bootstrap = disk.read(paths.kubeletBootstrapKubeconfig);
      if (!bootstrap) return undefined;
      this.#write(
        paths.kubeletKubeconfig,
        bootstrap.replaceAll(/("client-\w+-data": )"[^"]*"/g, '$1""'),
      );
      this.#write(paths.kubeletClientCertificate, `signed by ${disk.read(clusterCA)}`);
    }
    const policy = disk.read(kubeletConfig)?.includes('static') === true ? 'static' : 'none';
    if ((disk.read(paths.cpuManagerState) ?? policy) !== policy) return undefined;
    this.#write(paths.cpuManagerState, policy);
    return disk.read(kubeletBinary) || undefined;
  }

  #write(path: string, content: string): void {
    this.#disk.put(path, { mode: 0o600, content });
  }
}
