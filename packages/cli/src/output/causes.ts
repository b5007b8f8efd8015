// How an answer gives its causes and remedies: each cause once, and several remedies as a list.
import type { Blocker } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { splitIntoClauses, textWidth } from './wrap.js';

/**
 * One item for each remedy. Undefined if the help is short, or has only one remedy, and so reads
 * well as a sentence.
 */
export function remedyList(help: string): readonly string[] | undefined {
  const remedies = splitIntoClauses(help);
  const isLong = remedies.length > 1 && help.length > textWidth;
  return isLong ? remedies.map((remedy) => `- ${remedy}`) : undefined;
}

/** A line that ends with the help, or is followed by the help as a list. */
function withRemedies(line: string, help: string): readonly string[] {
  if (help === '') return [line];
  const list = remedyList(help);
  return list === undefined ? [`${line}; ${help}`] : [line, ...list.map((item) => `  ${item}`)];
}

/**
 * It is easier to read a clause as short as "waiting for the node agent" again than to look for it.
 */
const longestRepeatedClause = 40;

/**
 * The pool's blocker may be the reason of one of its nodes, with "canary" or "on NODE," in front.
 */
const withoutPrefix = (text: string): string => text.replace(/^(?:canary|on \S+,) /, '');

/** The causes that an answer has shown. */
export class ShownCauses {
  /** The title under which each cause, and each of its longer clauses, was shown. */
  private readonly titles = new Map<string, string>();

  add(title: string, cause: string): void {
    const longClauses = splitIntoClauses(shorten(cause)).filter(
      ({ length }) => length > longestRepeatedClause,
    );
    for (const text of [cause, ...longClauses].map(withoutPrefix)) {
      if (!this.titles.has(text)) this.titles.set(text, title);
    }
  }

  /** Where the cause, or else its main clause, was shown. */
  findTitle(cause: string): string | undefined {
    const [mainClause = cause] = splitIntoClauses(shorten(cause));
    return this.titles.get(withoutPrefix(cause)) ?? this.titles.get(withoutPrefix(mainClause));
  }

  /** What a blocker's cause adds. Empty if it adds nothing. */
  findNews({ code, cause }: Pick<Blocker, 'code' | 'cause'>): string {
    if (this.titles.has(withoutPrefix(cause))) return '';
    // An agent's message is shown whole, even if a part of it is that of another node.
    if (code === 'FAILED') return shorten(cause);
    const isNew = (clause: string): boolean => !this.titles.has(withoutPrefix(clause));
    return splitIntoClauses(shorten(this.withoutQuote(cause)))
      .filter(isNew)
      .join('; ');
  }

  /** The cause of a pool may end with that of one of its nodes, in parentheses. */
  private withoutQuote(cause: string): string {
    const [, rest = cause, quote = ''] = /^([^(]*) \((.*)\)$/s.exec(cause) ?? [];
    return quote.length > longestRepeatedClause && this.titles.has(quote) ? rest : cause;
  }
}

/** Writes the reasons of one answer, and leaves out what an earlier one has said. */
export class ReasonWriter {
  private readonly shown = new ShownCauses();
  private readonly helps = new Set<string>();

  /**
   * @param title such as the code and its nodes
   * @param sentence the blocker's cause, followed by what to do
   * @param refersBack whether a line without a new cause says where its cause is
   */
  lines(
    title: string,
    blocker: Pick<Blocker, 'code' | 'cause'>,
    sentence: string,
    refersBack = true,
  ): readonly string[] {
    const news = this.shown.findNews(blocker);
    const earlierTitle = this.shown.findTitle(blocker.cause);
    const help = sentence.slice(`${blocker.cause}; `.length);
    // Advice such as "check its kubelet" means other nodes in each line, unless it has a command or
    // follows from the same cause.
    const hasSameSubject = help.includes('kubectl ') || earlierTitle !== undefined;
    const newHelp = hasSameSubject && this.helps.has(help) ? '' : help;
    this.shown.add(title, blocker.cause);
    this.helps.add(help);

    const reference =
      refersBack && earlierTitle !== undefined && news === ''
        ? `same cause as ${earlierTitle}`
        : news;
    return withRemedies(reference === '' ? title : `${title}: ${reference}`, newHelp);
  }
}
