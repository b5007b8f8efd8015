// Writes the two branches of a pull request into folders, and compares them.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { stringify } from 'yaml';
import { runCommand } from '../run-command.js';
import { profile, shoot } from '../shoots.js';

/** The files of a folder. A name without an ending gets `.yaml`. A string is the file's text. */
export type Files = Readonly<Record<string, object | string>>;

/**
 * The output names the folders `base` and `head`. A list of objects among the words becomes a file.
 * Unless the head has a file `metal`, that profile is passed with `--cloudprofile`.
 */
export async function compare(
  base: Files,
  head: Files,
  ...words: readonly (string | readonly object[])[]
) {
  const root = await mkdtemp(join(tmpdir(), 'cli-pull-request-'));
  try {
    const lists = words.map((items, index) => [index, { kind: 'List', items }]);
    const others = { metal: profile(), ...Object.fromEntries(lists) };
    for (const [side, files] of Object.entries({ base, head, '.': others })) {
      await mkdir(join(root, side), { recursive: true });
      for (const [name, content] of Object.entries<object | string>(files)) {
        const path = join(root, side, extname(name) === '' ? `${name}.yaml` : name);
        await mkdir(dirname(path), { recursive: true });
        await writeFile(path, typeof content === 'string' ? content : stringify(content));
      }
    }
    const { code, stdout, stderr } = await runCommand([
      'impact',
      `--old=${join(root, 'base')}`,
      `--new=${join(root, 'head')}`,
      ...('metal' in head ? [] : ['--cloudprofile', join(root, 'metal.yaml')]),
      ...words.map((word, index) =>
        typeof word === 'string' ? word : join(root, `${index}.yaml`),
      ),
    ]);
    const withoutRoot = (text: string): string => text.replaceAll(`${root}/`, '');
    return { code, stdout: withoutRoot(stdout), stderr: withoutRoot(stderr) };
  } finally {
    await rm(root, { recursive: true });
  }
}

export async function jsonOf(...call: Parameters<typeof compare>) {
  const { code, stdout } = await compare(...call, '-o', 'json');
  return { code, ...JSON.parse(stdout) };
}

export const named = (
  name: string,
  object: object = shoot(),
  namespace: string | null = 'garden-dev',
) => ({
  ...object,
  metadata: { name, ...(namespace && { namespace }) },
});
