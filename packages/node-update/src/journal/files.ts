import type { FileSystem } from '../ports.js';

export async function readText(files: FileSystem, path: string): Promise<string | undefined> {
  const bytes = await files.read(path);
  return bytes && new TextDecoder().decode(bytes);
}

export const exists = async (files: FileSystem, path: string): Promise<boolean> =>
  (await files.exists?.(path)) ?? (await files.read(path)) !== undefined;
