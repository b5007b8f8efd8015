// Finds out whether files hold several Shoots, and runs a command for each of them.
import { groupBy } from '@gardener-inplace/api/internal';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import { requireObjectsOfKind } from '../files/kinds.js';
import type { Block } from '../output/block.js';
import { writeLine } from '../output/sanitize.js';
import { Problem } from '../problem/problem.js';
import { identityOf, identityKey } from '../validation/identity.js';
import { chooseShoot, formatShootName, isInNamespace } from './shoot-files.js';

/** The outcome of a command for one Shoot. It has either `answer` or `error`. */
export interface ShootAnswer<T> {
  /** The namespace and name of the Shoot, for messages. */
  readonly title: string;
  /** The fields that identify the Shoot in JSON output. */
  readonly data: {
    readonly shoot: string;
    readonly namespace: string | undefined;
    readonly where: string;
  };
  readonly answer?: T;
  readonly error?: { readonly code: string } & Problem['facts'];
}

/**
 * Computes an answer for each Shoot. A mistake in one Shoot becomes its `error`, and the other
 * Shoots are still checked.
 */
export async function forEachShoot<T>(
  call: Call,
  shoots: readonly FileObject[],
  answerFor: (call: Call, shoot: FileObject) => T | Promise<T>,
): Promise<readonly ShootAnswer<T>[]> {
  const answers: ShootAnswer<T>[] = [];
  for (const copies of groupBy(shoots, ({ value }) => identityKey(value)).values()) {
    const { title, data } = identifyShoot(copies[0]!);
    try {
      // This throws if the Shoot has copies that differ.
      const shoot = chooseShoot(call, copies, undefined);
      const answer = await answerFor(withShootInNotes(call, title), shoot);
      answers.push({ title, data, answer });
    } catch (error) {
      if (!(error instanceof Problem) || error.code === 'USAGE') throw error;
      answers.push({ title, data, error: { code: error.code, ...error.facts } });
    }
  }
  return answers;
}

function identifyShoot(shoot: FileObject): Pick<ShootAnswer<unknown>, 'title' | 'data'> {
  const { name, namespace } = identityOf(shoot.value);
  return {
    title: formatShootName(shoot),
    data: { shoot: name, namespace: namespace || undefined, where: shoot.where() },
  };
}

/** Returns a call whose notes and warnings name the Shoot that they are about. */
export function withShootInNotes(call: Call, title: string): Call {
  function write(text: string): void {
    const line = text.trimEnd().replace(/^(note|warning): /, (label) => `${label}shoot ${title}: `);
    writeLine(call.stderr, line);
  }
  return { ...call, stderr: { write } };
}

/** Formats the answer or the error of one Shoot, under a heading. */
export function shootBlocks<T>(
  { title, data, answer, error }: ShootAnswer<T>,
  formatAnswer: (answer: T) => readonly Block[],
): readonly Block[] {
  if (error === undefined) return [[`shoot ${title} (${data.where}):`], ...formatAnswer(answer!)];

  const { where, detail, code, help } = error;
  return [[`shoot ${title} could not be checked:`, `  ${where}: ${detail} (${code}); ${help}`]];
}

/**
 * Returns the Shoots to check one by one, or undefined if the call is about a single Shoot. Copies
 * of a Shoot that differ stay in the result, and `forEachShoot` refuses them.
 */
export function findSeveralShoots(
  call: Call,
  objects: readonly FileObject[],
  name: string | undefined,
): readonly FileObject[] | undefined {
  if (name !== undefined) return undefined;

  const shoots = requireObjectsOfKind(objects, 'Shoot').filter((shoot) =>
    isInNamespace(call, shoot),
  );
  const identities = new Set(shoots.map(({ value }) => identityKey(value)));
  return identities.size > 1 ? shoots : undefined;
}
