// Defines the blocker, which says why a pool or a node waits, and the functions that build one.
import {
  type BlockerCodeEntry,
  blockerCodes,
  noHelp,
  type Trait,
  waitHelp,
} from './blocker-codes.js';
import { own } from './helpers.js';

export type BlockerCode = keyof typeof blockerCodes;

/** Why a pool or a node waits, and what to do about it. */
export interface Blocker<Code extends string = BlockerCode | (string & {})> {
  /**
   * Stable, and listed in `blockerCodes` unless a gate of yours returned it. Later releases may add
   * codes.
   */
  readonly code: Code;
  /**
   * The code to show to users instead, while the wait is an ordinary part of a rollout. A node
   * that has just come back is `NODE_WORSE` until its own pods run, and is shown as `STARTING`.
   * Decide by `code`.
   */
  readonly shownAs?: BlockerCode;
  /** What is in the way, as a phrase. */
  readonly cause: string;
  /** What to do, or what happens next. It names no tool. */
  readonly help: string;
  /** When the wait ends by itself, RFC 3339. Absent if that is not known. */
  readonly until?: string;
  /** What `help` asks a user to do, for a tool that has a command or a button for it. */
  readonly action?: BlockerAction;
  /** `cause`, followed by `help` if that says more than the code's default. */
  readonly detail: string;
  /** Some of what `cause` and `help` say, for a tool that words it differently. */
  readonly about?: BlockerFacts;
}

/** What a blocker says in words, as data. Later releases may add fields. */
interface BlockerFacts {
  /** The cause without the explanation of how it is known. Absent if it has none. */
  readonly summary?: string;
  /** The nodes that the cause names, if it is about their health, soak, wave or hooks. */
  readonly nodes?: readonly string[];
  /** Set if the workload in `action` blocks the version. */
  readonly workload?: {
    /** Such as `Deployment`. */
    readonly kind: string;
    /** What its pods on updated nodes do now. `failedEarlier`: none of them is failing. */
    readonly state: 'crashing' | 'failing' | 'failedEarlier';
    /** It has a new version or has begun to run again, so the help is to wait. */
    readonly isBeingRetried: boolean;
  };
  /** Why the pods that a disruption budget lacks do not run, as in a node's `podProblems`. */
  readonly podProblems?: readonly string[];
  /** A node is back, and only waits for the first result of a check or hook. */
  readonly awaitsFirstResult?: boolean;
}

/** Something that a user can do about a blocker. Later releases may add types. */
export interface BlockerAction {
  /**
   * `give-up` sets a node aside as gone, and `accept` as it is. `inspect` is to look at the node,
   * `check-drain` at its pods.
   */
  readonly type:
    | 'retry'
    | 'resume'
    | 'release'
    | 'select'
    | 'deselect'
    | 'give-up'
    | 'accept'
    | 'undo-set-aside'
    | 'inspect'
    | 'check-drain';
  /** Absent if it is about the whole pool, or about several nodes. */
  readonly node?: string;
  /**
   * For `accept`: a workload that has failed on updated nodes, as `namespace/name`. Setting that
   * aside works whatever became of the node.
   */
  readonly workload?: string;
  /**
   * The words of `help` that lead up to the action, such as "fix the cause, then". A tool continues
   * with its own command.
   */
  readonly intro?: string;
}

/** A blocker as a gate states it. The code's entry in `blockerCodes` fills in the rest. */
export interface Cause<Code extends string = BlockerCode> {
  readonly code: Code;
  readonly shownAs?: BlockerCode | undefined;
  readonly cause: string;
  readonly help?: string | undefined;
  readonly until?: string | undefined;
  readonly action?: BlockerAction | undefined;
  readonly about?: BlockerFacts | undefined;
}

/** Completes a blocker with the default help of its code. */
export function createBlocker<Code extends string>({
  code,
  shownAs,
  cause,
  help,
  until,
  action,
  about,
}: Cause<Code>): Blocker<Code> {
  return {
    code,
    ...(shownAs !== undefined && { shownAs }),
    cause,
    help: help ?? defaultHelp(shownAs ?? code),
    ...(until !== undefined && { until }),
    ...(action !== undefined && { action }),
    detail: help === undefined ? cause : `${cause}; ${help}`,
    ...(about !== undefined && { about }),
  };
}

function defaultHelp(code: string): string {
  return findCodeEntry(code)?.help ?? blockerCodes.BLOCKED.help;
}

/** Looks up a code. A caller's own gate may return one that has no entry. */
function findCodeEntry(code: string): BlockerCodeEntry | undefined {
  return own<BlockerCodeEntry>(blockerCodes, code);
}

/** Creates a blocker with one of our codes. */
export function blocked<Code extends BlockerCode>(
  code: Code,
  cause: string,
  more?: Omit<Cause, 'code' | 'cause'>,
): Blocker<Code> {
  return createBlocker({ ...more, code, cause });
}

/** Creates a blocker that follows from another one, and keeps that one's own advice. */
export function derivedBlocker<Code extends BlockerCode>(
  code: Code,
  cause: string,
  original: Blocker,
): Blocker<Code> {
  return createBlocker({
    code,
    shownAs: original.shownAs,
    cause,
    help: hasOwnHelp(original) ? original.help : undefined,
    action: original.action,
    about: original.about,
  });
}

/** Whether the help says more than the default of the blocker's code. */
export const hasOwnHelp = ({ cause, detail }: Blocker): boolean => detail !== cause;

/** Appends facts to the cause of a blocker. */
export function withFacts<Code extends string>(
  blocker: Blocker<Code>,
  facts: readonly string[],
): Blocker<Code> {
  if (facts.length === 0) return blocker;

  const cause = [blocker.cause, ...facts].join('; ');
  const detailAfterCause = blocker.detail.slice(blocker.cause.length);
  const extended = { ...blocker, cause, detail: cause + detailAfterCause };
  if (!blocker.about?.awaitsFirstResult) return extended;

  // Something else is wrong with the node too.
  return { ...extended, about: { ...blocker.about, awaitsFirstResult: false } };
}

/** Joins the cause and the help of a blocker, even if the help is the default. */
export function formatCauseAndHelp({ cause, help }: Blocker): string {
  return `${cause}; ${help}`;
}

/** Whether the wait ends by itself, and the blocker has no other advice. */
export const advisesWaiting = ({ help }: Pick<Blocker, 'help'>): boolean => help === waitHelp;

/** Whether nothing is pending, and the blocker has no advice. */
export const advisesNothing = ({ help }: Pick<Blocker, 'help'>): boolean => help === noHelp;

/** Returns whether a blocker lasts until a user acts. */
export function needsManualAction({ code }: Blocker): boolean {
  return findCodeEntry(code)?.needs === 'person';
}

/** Whether the blocker is about an updated node that is degraded or lost. */
export function isDegradedOrLost(blocker: Blocker | undefined): boolean {
  return blocker?.code === 'NODE_WORSE' || blocker?.code === 'NODE_LOST';
}

export function hasTrait(blocker: Blocker | undefined, trait: Trait): boolean {
  return blocker !== undefined && findCodeEntry(blocker.code)?.traits?.includes(trait) === true;
}

/** An action, and the help that asks a user for it. */
interface Advice {
  readonly help: string;
  readonly action: BlockerAction;
}

const actionPhrases: Readonly<Record<BlockerAction['type'], string>> = {
  retry: 'retry the update',
  resume: 'resume it',
  release: 'release the node',
  select: 'select it to start its update',
  deselect: 'remove the label',
  'give-up': 'set it aside as gone',
  accept: 'set it aside as accepted',
  'undo-set-aside': 'undo the decision',
  inspect: 'check its conditions',
  'check-drain': 'check its pods',
};

/** Words the help for an action. */
export function advice(action: BlockerAction): Advice {
  const { type, workload, intro } = action;
  const request =
    workload === undefined ? actionPhrases[type] : `set ${workload} aside as accepted`;
  return { help: intro === undefined ? request : `${intro} ${request}`, action };
}

/** Returns the advice for a failed update. Leave out the node if several have failed. */
export function retryAdvice(node?: string): Advice {
  const intro = 'fix the cause, then';
  return advice({ type: 'retry', ...(node !== undefined && { node }), intro });
}
