// Finds the words of a command that a shell or another interpreter runs as code. The value of a
// variable must not be pasted into such a word unchecked, because it could then run commands.

/** A program that runs one of its arguments as code, as in `sh -c CODE`. */
interface Interpreter {
  /** Matches the file name of the program. */
  readonly program: RegExp;
  /** Matches the option that announces the code. */
  readonly codeOption: RegExp;
  /** How many operands may precede that option, such as the user of `su`. Default: none. */
  readonly maxOperands?: number;
}

const interpreters: readonly Interpreter[] = [
  {
    // The first group matches sh, bash, rbash, dash, ash, zsh, ksh, mksh, fish, csh and tcsh.
    program: /^((r?ba|da|a|z|k|mk|fi|t?c)?sh|python[\d.]*|pwsh|script|npx)$/,
    // `-c` may be combined with other letters, as in `-ec`. PowerShell also has `-Command`.
    codeOption: /^-((?=[a-zA-Z]*$).*c|Command$)/,
  },
  { program: /^(perl|ruby)$/, codeOption: /^-[a-z]*[eE]$/ },
  { program: /^node$/, codeOption: /^(-p?e|-p|--eval|--print)$/ },
  { program: /^env$/, codeOption: /^-S$/ },
  { program: /^flock$/, codeOption: /^(-c|--command)$/, maxOperands: 1 },
  {
    program: /^(su|runuser|nix-shell)$/,
    codeOption: /^(-l?c|--command|--run)$/,
    maxOperands: Infinity,
  },
];

/** Matches an option whose value is the next word, as in `bash -o pipefail`. */
const optionWithValue =
  /^([-+][a-zA-Z]*[oO]|-[WX]|--(rcfile|init-file|require|import|timeout)|-w)$/;

/** Returns the index of the word that a shell or another interpreter runs as code, or -1. */
export function scriptIndex(command: readonly string[]): number {
  // Any word may name the interpreter, as in `chroot /host sh -c CODE`.
  for (const [index, word] of command.entries()) {
    const fileName = word.slice(word.lastIndexOf('/') + 1);
    const interpreter = interpreters.find(({ program }) => program.test(fileName));
    if (interpreter === undefined) continue;

    const script = findScriptAfter(command, index, interpreter);
    if (script !== undefined) return script;
  }
  return -1;
}

/** Returns the index of the first operand that follows the interpreter's option for code. */
function findScriptAfter(
  command: readonly string[],
  programIndex: number,
  { codeOption, maxOperands = 0 }: Interpreter,
): number | undefined {
  let hasCodeOption = false;
  let operands = 0;

  for (let index = programIndex + 1; index < command.length; index += 1) {
    const word = command[index] ?? '';
    const previousWord = command[index - 1] ?? '';
    const isOptionOrValue = /^[-+]/.test(word) || optionWithValue.test(previousWord);
    if (isOptionOrValue) {
      if (codeOption.test(word)) hasCodeOption = true;
      continue;
    }
    if (hasCodeOption) return index;

    // A later option is not the interpreter's own, as in `bash update.sh -c config`.
    operands += 1;
    if (operands > maxOperands) return undefined;
  }
  return undefined;
}

/**
 * Whether a program may run a word as code although `scriptIndex` does not find it. That holds for
 * a word that looks like a command line, and for any word after `ssh` or `watch`, which join their
 * arguments for a shell.
 */
export function mayBeCode(command: readonly string[], at: number): boolean {
  const looksLikeCommandLine = /\s|^--command=/.test(command[at] ?? '');
  if (looksLikeCommandLine) return true;
  return command.slice(0, at).some((word) => /^(\S*\/)?(ssh|watch)$/.test(word));
}

/**
 * Whether a value has only characters that a shell treats as plain text, so that it can be put into
 * a word that may be code.
 */
export const isSafeInCode = (value: string): boolean => !/[^\w .,:+=@/-]/.test(value);
