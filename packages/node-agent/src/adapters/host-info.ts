// Reads the facts that identify a host and its current boot.
import { readFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { FileSystem, HostInfo } from '@gardener-inplace/node-update';

/** Where `createHostInfo` looks. The defaults suit a real node. */
export interface HostInfoOptions {
  /** Directory with the node's files. Default: `/`. */
  readonly root?: string;
  /**
   * File with the boot ID, not relative to `root`. Default: the kernel's, or `run/boot-id` below a
   * root other than `/`.
   */
  readonly bootIdPath?: string;
  /** Used as the host name if a root other than `/` has no /etc/hostname. */
  readonly nodeName: string;
}

const kernelBootIdPath = '/proc/sys/kernel/random/boot_id';

/**
 * Reads the host name, the boot ID and os-release of a Linux machine, or of a directory that stands
 * in for one.
 */
export function createHostInfo(
  files: FileSystem,
  { root = '/', bootIdPath, nodeName }: HostInfoOptions,
): HostInfo {
  const defaultBootIdPath = root === '/' ? kernelBootIdPath : join(root, 'run/boot-id');
  const readText = async (path: string): Promise<string | undefined> => {
    const bytes = await files.read(path);
    return bytes === undefined ? undefined : new TextDecoder().decode(bytes);
  };
  return {
    // os-release(5) names the second file for systems without the first.
    osRelease: async () => (await readText('/etc/os-release')) ?? readText('/usr/lib/os-release'),
    hostname: async () =>
      root === '/' ? hostname() : ((await readText('/etc/hostname'))?.trim() ?? nodeName),
    searchPath: () => process.env['PATH'],
    bootID: async () => (await readFile(bootIdPath ?? defaultBootIdPath, 'utf8')).trim(),
  };
}
