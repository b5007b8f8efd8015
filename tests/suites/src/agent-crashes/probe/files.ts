import fs from 'node:fs';
import { operation } from './channel.js';

type Content = string | Uint8Array;

/**
 * Reports the agent's file operations. They act on real files, but synchronously, so that none is
 * in flight at a crash point. Only fsync is not passed on: the harness's disk keeps track of it. A
 * write that bypasses these functions fails the case.
 */
export function observeAgentFiles(processes: () => readonly number[]): void {
  const notALink = Object.assign(new Error('not a symbolic link'), { code: 'EINVAL' });
  Object.assign(fs.promises, {
    readFile: observed('read', fs.readFileSync),
    stat: observed('read', fs.statSync),
    // With nothing to create or remove, these only read.
    mkdir: async (path: string, options: fs.MakeDirectoryOptions) =>
      operation(fs.existsSync(path) ? 'read' : 'mkdir', [path], () => fs.mkdirSync(path, options)),
    rm: async (path: string, options: fs.RmOptions) =>
      operation(fs.existsSync(path) ? 'remove' : 'read', [path], () => fs.rmSync(path, options)),
    // The disk of the machine that runs the suite must not decide whether an agent stages.
    statfs: async () => ({ bsize: 4096, blocks: 2 ** 24, bavail: 2 ** 23, files: 0, ffree: 0 }),
    rmdir: observed('remove', fs.rmdirSync),
    rename: observed('rename', fs.renameSync, 2),
    link: observed('link', fs.linkSync, 2),
    // Cases run side by side with the same attempt ids, so each sees only its own processes.
    readdir: async (path: string) =>
      path === '/proc'
        ? processes().map(String)
        : operation('read', [path], () => fs.readdirSync(path)),
    // Part of resolving a path, and not an operation of its own.
    readlink: async (path: string) => {
      if (fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) throw notALink;
      return fs.readlinkSync(path);
    },
    open: async (path: string, flags: fs.OpenMode, mode?: number) => open(path, flags, mode),
    writeFile: async (
      target: string | ReturnType<typeof open>,
      content: Content,
      options?: { flag?: string; mode?: number },
    ) => {
      const file =
        typeof target === 'string' ? open(target, options?.flag ?? 'w', options?.mode) : target;
      await file.writeFile(content);
      if (file !== target) await file.close();
    },
  });
}

const observed =
  (verb: string, perform: (...args: never[]) => unknown, paths = 1) =>
  async (...args: never[]): Promise<unknown> =>
    operation(verb, args.slice(0, paths).map(String), () => perform(...args));

const verbOfOpen = (flags: fs.OpenMode): string => {
  const isRead = typeof flags === 'number' ? (flags & fs.constants.O_CREAT) === 0 : flags === 'r';
  return isRead ? 'read' : 'create';
};

/** The part of a FileHandle that the agent uses. */
function open(path: string, flags: fs.OpenMode, mode?: number) {
  const fd = operation(verbOfOpen(flags), [path], () => fs.openSync(path, flags, mode));
  return {
    fd,
    writeFile: async (content: Content) =>
      operation('write', [path], () => fs.writeFileSync(fd, content)),
    truncate: async () => operation('write', [path], () => fs.ftruncateSync(fd)),
    chmod: async (wanted: number) => operation('chmod', [path], () => fs.fchmodSync(fd, wanted)),
    sync: async () => operation('fsync', [path], () => undefined),
    stat: async () => fs.fstatSync(fd),
    read: async (buffer: Buffer, ...range: [number, number, number]) => ({
      buffer,
      bytesRead: fs.readSync(fd, buffer, ...range),
    }),
    // The agent only hands the stream to writeFile.
    createReadStream: () => fs.readFileSync(fd),
    close: async () => fs.closeSync(fd),
  };
}

/** The supervisor uses the synchronous functions. */
export function observeSupervisorFiles(): void {
  const { openSync, writeSync, renameSync } = fs;
  const opened = new Map<number, string>();
  const on = <T>(verb: string, fd: number, perform: () => T): T =>
    operation(verb, [opened.get(fd) ?? `descriptor ${fd}`], perform);
  Object.assign(fs, {
    openSync: (path: string, flags: fs.OpenMode, mode?: number) => {
      const fd = operation(verbOfOpen(flags), [path], () => openSync(path, flags, mode));
      opened.set(fd, path);
      return fd;
    },
    writeSync: (fd: number, text: string) => on('write', fd, () => writeSync(fd, text)),
    fsyncSync: (fd: number) => on('fsync', fd, () => undefined),
    renameSync: (from: string, to: string) =>
      operation('rename', [from, to], () => renameSync(from, to)),
  });
}
