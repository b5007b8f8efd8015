// `impact` and `next` for files that hold several Shoots.
import { groupBy } from '@gardener-inplace/api/helpers';
import type { Call } from '../command-line/command.js';
import { kindError, ofKind, structureProblem } from '../files/kinds.js';
import { type FileObject, isShootOrProfile, readFiles } from '../files/read-objects.js';
import type { Block } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { identityOf, identityKey, stringAt } from '../validation/identity.js';
import { chooseShoot, formatShootName } from './shoot-files.js';

const hasWrongKind = (value: FileObject['value']): boolean =>
  kindError(value) !== undefined &&
  (/shoot/i.test(stringAt(value, 'kind')) ||
    stringAt(value, 'apiVersion').startsWith('core.gardener'));

/**
 * Unless a Shoot is named, one with a missing or misspelt kind is an error: its change would pass
 * unseen.
 */
export async function readShootFiles(
  call: Call,
  paths: readonly string[],
  name: string | undefined,
) {
  const objects = await readFiles(
    call,
    paths,
    (value) => isShootOrProfile(value) || hasWrongKind(value),
  );
  const wrong = objects.find(({ value }) => hasWrongKind(value));
  if (
    wrong !== undefined &&
    name === undefined &&
    objects.some(({ value }) => value['kind'] === 'Shoot')
  ) {
    throw structureProblem(wrong, kindError(wrong.value)!);
  }
  return objects;
}

export const isInNamespace = ({ flags }: Call, { value }: FileObject): boolean =>
  flags.namespace === undefined || ['', flags.namespace].includes(identityOf(value).namespace);

/**
 * Undefined if the call is about one Shoot. Two copies of a Shoot that differ are left for
 * `forEachShoot` to refuse.
 */
export function severalShoots(
  call: Call,
  objects: readonly FileObject[],
  name: string | undefined,
  isListed: (shoot: FileObject) => boolean = () => false,
): readonly FileObject[] | undefined {
  const shoots =
    name === undefined ? ofKind(objects, 'Shoot').filter((each) => isInNamespace(call, each)) : [];
  return new Set(shoots.map(({ value }) => identityKey(value))).size > 1 || shoots.some(isListed)
    ? shoots
    : undefined;
}

export interface ShootAnswer<T> {
  readonly title: string;
  readonly data: {
    readonly shoot: string;
    readonly namespace: string | undefined;
    readonly where: string;
  };
  readonly answer?: T;
  readonly error?: { readonly code: string } & Problem['facts'];
}

/**
 * A mistake in one Shoot's file does not keep the others from their answers. Notes get the name of
 * their Shoot.
 */
export async function forEachShoot<T>(
  call: Call,
  shoots: readonly FileObject[],
  answerFor: (call: Call, shoot: FileObject) => T | Promise<T>,
): Promise<readonly ShootAnswer<T>[]> {
  const answers: ShootAnswer<T>[] = [];
  for (const copies of groupBy(shoots, ({ value }) => identityKey(value)).values()) {
    const { name, namespace } = identityOf(copies[0]!.value);
    const title = formatShootName(copies[0]!);
    const write = (text: string) =>
      writeLine(
        call.stderr,
        text.trimEnd().replace(/^(note|warning): /, (start) => `${start}shoot ${title}: `),
      );
    const about = {
      title,
      data: { shoot: name, namespace: namespace || undefined, where: copies[0]!.where() },
    };
    try {
      answers.push({
        ...about,
        answer: await answerFor(
          { ...call, stderr: { write } },
          chooseShoot(call, copies, undefined),
        ),
      });
    } catch (error) {
      if (!(error instanceof Problem) || error.code === 'USAGE') throw error;
      answers.push({ ...about, error: { code: error.code, ...error.facts } });
    }
  }
  return answers;
}

export const shootBlocks = <T>(
  { title, data, answer, error }: ShootAnswer<T>,
  blocksOf: (answer: T) => readonly Block[],
): readonly Block[] =>
  error === undefined
    ? [[`shoot ${title} (${data.where}):`], ...blocksOf(answer!)]
    : [
        [
          `shoot ${title} could not be checked:`,
          `  ${error.where}: ${error.detail} (${error.code}); ${error.help}`,
        ],
      ];
