// Formats the causes and remedies of blockers. Each cause appears once in a command's output, and
// several remedies become a list.
import type { Blocker } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { splitIntoClauses, textWidth } from './wrap.js';

type Cause = Pick<Blocker, 'code' | 'cause'>;

/** Formats the reasons in one command's output, and leaves out what an earlier reason has said. */
export class ReasonWriter {
  private readonly shownCauses = new ShownCauses();
  private readonly shownHelps = new Set<string>();

  /**
   * Formats one reason as `title: cause; help`, without the parts that were shown before.
   *
   * @param title the start of the line, such as the code and its nodes
   * @param sentence the blocker's cause, followed by what to do
   * @param options.refersBack whether a line with no new cause says "same cause as" an earlier one
   */
  formatReason(
    title: string,
    blocker: Cause,
    sentence: string,
    { refersBack = true } = {},
  ): readonly string[] {
    const newCause = this.shownCauses.findNewPart(blocker);
    const earlierTitle = this.shownCauses.findTitle(blocker.cause);
    const help = sentence.slice(`${blocker.cause}; `.length);

    // Help such as "check its kubelet" is about other nodes in each line. It is a repetition only
    // if it has a command, which names its nodes, or if it follows from the same cause.
    const hasSameSubject = help.includes('kubectl ') || earlierTitle !== undefined;
    const newHelp = hasSameSubject && this.shownHelps.has(help) ? '' : help;

    this.shownCauses.add(title, blocker.cause);
    this.shownHelps.add(help);

    if (newCause !== '') return withRemedies(`${title}: ${newCause}`, newHelp);
    if (refersBack && earlierTitle !== undefined) {
      return withRemedies(`${title}: same cause as ${earlierTitle}`, newHelp);
    }
    return withRemedies(title, newHelp);
  }
}

/** Appends the help to a line, or lists its remedies below the line. */
function withRemedies(line: string, help: string): readonly string[] {
  if (help === '') return [line];
  const list = remedyList(help);
  return list === undefined ? [`${line}; ${help}`] : [line, ...list.map((item) => `  ${item}`)];
}

/**
 * Splits help into one list item for each remedy. Returns undefined if the help reads well as a
 * sentence, because it is short or has only one remedy.
 */
export function remedyList(help: string): readonly string[] | undefined {
  const remedies = splitIntoClauses(help);
  const needsList = remedies.length > 1 && help.length > textWidth;
  return needsList ? remedies.map((remedy) => `- ${remedy}`) : undefined;
}

/**
 * Clauses up to this length are repeated. It is easier to read "waiting for the node agent" again
 * than to look for it.
 */
const longestRepeatedClause = 40;

/** Matches "canary " or "on gpu-1, ", which a pool's blocker puts before the cause of a node. */
const nodePrefix = /^(?:canary|on \S+,) /;

/** Matches "CAUSE OF THE POOL (CAUSE OF A NODE)", and captures both causes. */
const causeWithQuote = /^([^(]*) \((.*)\)$/s;

const withoutNodePrefix = (cause: string): string => cause.replace(nodePrefix, '');

/** Remembers the causes that a command's output has shown. */
export class ShownCauses {
  /** The title under which each cause, and each of its longer clauses, was first shown. */
  private readonly titles = new Map<string, string>();

  add(title: string, cause: string): void {
    const longClauses = splitIntoClauses(shorten(cause)).filter(
      (clause) => clause.length > longestRepeatedClause,
    );
    for (const text of [cause, ...longClauses].map(withoutNodePrefix)) {
      if (!this.titles.has(text)) this.titles.set(text, title);
    }
  }

  /** Finds the title under which the cause, or else its first clause, was shown. */
  findTitle(cause: string): string | undefined {
    const [mainClause = cause] = splitIntoClauses(shorten(cause));
    return (
      this.titles.get(withoutNodePrefix(cause)) ?? this.titles.get(withoutNodePrefix(mainClause))
    );
  }

  /** Returns the clauses of a cause that were not shown yet, or an empty string. */
  findNewPart({ code, cause }: Cause): string {
    if (this.wasShown(cause)) return '';

    // An agent's message is shown whole, even if another node's message has the same clause.
    if (code === 'FAILED') return shorten(cause);

    const clauses = splitIntoClauses(shorten(this.withoutShownQuote(cause)));
    return clauses.filter((clause) => !this.wasShown(clause)).join('; ');
  }

  private wasShown(text: string): boolean {
    return this.titles.has(withoutNodePrefix(text));
  }

  /** Removes the cause of a node from the end of a pool's cause, if it is long and was shown. */
  private withoutShownQuote(cause: string): string {
    const [, poolCause = cause, nodeCause = ''] = causeWithQuote.exec(cause) ?? [];
    const isRepeated = nodeCause.length > longestRepeatedClause && this.titles.has(nodeCause);
    return isRepeated ? poolCause : cause;
  }
}
