import { type BlockerCodeEntry, blockerCodes, type Trait } from './blocker-codes.js';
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
}

export const createBlocker = <Code extends string>({
  code,
  shownAs,
  cause,
  help,
  until,
  action,
}: Cause<Code>): Blocker<Code> => ({
  code,
  ...(shownAs !== undefined && { shownAs }),
  cause,
  help:
    help ?? own<BlockerCodeEntry>(blockerCodes, shownAs ?? code)?.help ?? blockerCodes.BLOCKED.help,
  ...(until !== undefined && { until }),
  ...(action !== undefined && { action }),
  detail: help === undefined ? cause : `${cause}; ${help}`,
});

/** The blocker with one of our codes. */
export const blocked = <Code extends BlockerCode>(
  code: Code,
  cause: string,
  more?: Omit<Cause, 'code' | 'cause'>,
): Blocker<Code> => createBlocker({ ...more, code, cause });

/** A blocker that follows from another one, and keeps its advice. */
export const because = <Code extends BlockerCode>(
  code: Code,
  cause: string,
  { shownAs, cause: originalCause, help, detail, action }: Blocker,
): Blocker<Code> =>
  createBlocker({
    code,
    shownAs,
    cause,
    help: detail === originalCause ? undefined : help,
    action,
  });

/** The blocker with more to say about its cause. */
export function withFacts<Code extends string>(
  blocker: Blocker<Code>,
  facts: readonly string[],
): Blocker<Code> {
  if (facts.length === 0) return blocker;
  const cause = [blocker.cause, ...facts].join('; ');
  return { ...blocker, cause, detail: cause + blocker.detail.slice(blocker.cause.length) };
}

/** Cause and help in one sentence. */
export const formatCauseAndHelp = ({ cause, help }: Blocker): string => `${cause}; ${help}`;

export const needsManualAction = ({ code }: Blocker): boolean =>
  own<BlockerCodeEntry>(blockerCodes, code)?.needs === 'person';

export const hasTrait = (blocker: Blocker | undefined, trait: Trait): boolean =>
  blocker !== undefined &&
  own<BlockerCodeEntry>(blockerCodes, blocker.code)?.traits?.includes(trait) === true;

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

/** An action, and the help that asks for it. */
export function advice(action: BlockerAction): {
  readonly help: string;
  readonly action: BlockerAction;
} {
  const request =
    action.workload === undefined
      ? actionPhrases[action.type]
      : `set ${action.workload} aside as accepted`;
  return { help: action.intro === undefined ? request : `${action.intro} ${request}`, action };
}

/** The advice for an update that failed. */
export const retryAdvice = (node?: string) =>
  advice({ type: 'retry', ...(node !== undefined && { node }), intro: 'fix the cause, then' });
