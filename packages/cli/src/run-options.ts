// The streams, environment and clock of a command. Commands use these instead of `process`, so that
// they can also run inside another program.

/** A stream to write text to, such as `process.stdout`. */
export interface Output {
  write(text: string): unknown;
  /**
   * Whether this is a terminal. Progress is redrawn in place only on a terminal. Default: false.
   */
  readonly isTTY?: boolean | undefined;
  /** Width of the terminal, in characters. Default: 80. */
  readonly columns?: number | undefined;
  /** Height of the terminal, in lines. Default: 24. */
  readonly rows?: number | undefined;
}

/** A stream to read text from, such as `process.stdin`. */
export interface Input extends AsyncIterable<string | Uint8Array> {
  /**
   * Whether this is a terminal. Without one, commands that ask for confirmation need `--yes`.
   * Default: false.
   */
  readonly isTTY?: boolean | undefined;
}

/** The streams, environment and clock that `run` uses instead of those of the process. */
export interface RunOptions {
  /** Receives results only. */
  readonly stdout: Output;
  /** Receives errors, warnings, notes and prompts. */
  readonly stderr: Output;
  /** Read for `-f -` and for confirmations. Default: none. */
  readonly stdin?: Input | undefined;
  /** Environment variables, such as `KUBECONFIG`. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Interrupts the command, which then ends with exit code 130. */
  readonly signal?: AbortSignal | undefined;
  /** Returns the current time. Default: the system clock. */
  readonly now?: (() => Date) | undefined;
  /** Shown by `--version` and sent in the user agent. Default: `unknown`. */
  readonly version?: string | undefined;
}

/** Returns the current time in UTC, in the format of RFC 3339. */
export const nowOf = ({ now }: Pick<RunOptions, 'now'>): string =>
  (now?.() ?? new Date()).toISOString();
