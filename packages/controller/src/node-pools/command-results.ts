// Reads how a command has ended from what a library returns or throws for it. Each library has its
// own class, so a result is recognized by its fields.

type Fields = Readonly<Record<string, unknown>>;

/** How a command has ended. Both fields may be missing, as they are while it runs. */
export interface CommandEnd {
  readonly exitCode: unknown;
  readonly signal: unknown;
}

/** Returns undefined if the value is not the result of a command. */
export function readCommandEnd(value: object): CommandEnd | undefined {
  const fields = value as Fields;
  const signal = fields['signal'] ?? fields['signalCode'];
  const has = (...keys: readonly string[]): boolean => keys.every((key) => key in value);

  // ChildProcess, execa, zx and tinyexec
  if (has('exitCode')) return { exitCode: fields['exitCode'], signal };
  // spawnSync
  if (has('status', 'pid', 'signal')) return { exitCode: fields['status'], signal };
  // node-ssh and shelljs
  if (has('code', 'stdout', 'stderr')) return { exitCode: fields['code'], signal };

  return Array.isArray(value) ? readExitEvent(value) : undefined;
}

/** `once(child, 'exit')` resolves with the exit code and the signal, one of which is null. */
function readExitEvent(list: readonly unknown[]): CommandEnd | undefined {
  const [exitCode, signal] = list;
  const hasExited = typeof exitCode === 'number' && signal === null;
  const wasKilled = exitCode === null && typeof signal === 'string' && signal.startsWith('SIG');
  return list.length === 2 && (hasExited || wasKilled) ? { exitCode, signal } : undefined;
}

/** Describes a command that has not succeeded. Its arguments and output may hold a secret. */
export function describeCommandEnd({ exitCode, signal }: CommandEnd): string {
  if (typeof signal === 'string') return `a command failed with SIG${signal.replace(/^SIG/, '')}`;
  if (typeof exitCode === 'number') return `a command failed with exit code ${exitCode}`;
  return 'a command has no exit code: it still runs, was killed or lost its connection';
}
