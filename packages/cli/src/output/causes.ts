// How an answer gives its causes and remedies: each cause once, and several remedies as a list.
import type { Blocker } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { clausesOf, textWidth } from './wrap.js';

/** One item for each remedy. Undefined if the help is short, or has only one remedy, and so reads well as a sentence. */
export function remedyList(help: string): readonly string[] | undefined {
  const remedies = clausesOf(help);
  const isLong = remedies.length > 1 && help.length > textWidth;
  return isLong ? remedies.map((remedy) => `- ${remedy}`) : undefined;
}

/** A line that ends with the help, or is followed by the help as a list. */
function withRemedies(line: string, help: string): readonly string[] {
  if (help === '') return [line];
  const list = remedyList(help);
  return list === undefined ? [`${line}; ${help}`] : [line, ...list.map((item) => `  ${item}`)];
}

/** It is easier to read a clause as short as "waiting for the node agent" again than to look for it. */
const longestRepeatedClause = 40;

/** The reason of a waiting node may be that of another node, with "canary" or "on NODE," in front. */
function isRepetition(clause: string, earlier: string): boolean {
  const areLong = Math.min(clause.length, earlier.length) > longestRepeatedClause;
  return areLong && (clause.endsWith(earlier) || earlier.endsWith(clause));
}

/** What a cause adds to those that were shown before. Empty if it adds nothing. */
export function withoutRepetitions(cause: string, earlierCauses: readonly string[]): string {
  if (earlierCauses.includes(cause)) return '';
  // The cause of a pool quotes those of its nodes in parentheses.
  const quoted = earlierCauses.filter(({ length }) => length > longestRepeatedClause);
  const withoutQuotes = quoted.reduce((rest, each) => rest.replace(` (${each})`, ''), cause);
  const earlier = earlierCauses.flatMap((each) => clausesOf(shorten(each)));
  const isNew = (clause: string): boolean => !earlier.some((each) => isRepetition(clause, each));
  return clausesOf(shorten(withoutQuotes)).filter(isNew).join('; ');
}

/** Writes the reasons of one answer, and leaves out what an earlier one has said. */
export class ReasonWriter {
  private readonly causes: string[] = [];
  private readonly helps = new Set<string>();

  /**
   * @param title such as the code and its nodes
   * @param sentence the blocker's cause, followed by what to do
   * @param ifRepeated follows the title if nothing else does
   */
  lines(title: string, { cause }: Pick<Blocker, 'cause'>, sentence: string, ifRepeated = ': same cause as above'): readonly string[] {
    const newCause = withoutRepetitions(cause, this.causes);
    const help = sentence.slice(`${cause}; `.length);
    // Advice such as "check its kubelet" means other nodes in each line, unless it follows from the same cause.
    const hasSameSubject = help.includes('kubectl ') || newCause !== shorten(cause);
    const newHelp = hasSameSubject && this.helps.has(help) ? '' : help;
    this.causes.push(cause);
    this.helps.add(help);
    return withRemedies(newCause === '' ? title + ifRepeated : `${title}: ${newCause}`, newHelp);
  }
}
