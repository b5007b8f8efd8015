import { posix } from 'node:path';
import type { File } from '@gardener-inplace/api';
import { isKubeError, type Logger } from '@gardener-inplace/kube-runtime';
import { checkNodeConfig, collectFiles } from '@gardener-inplace/worker-pool/internal';
import { gardenerSettingsText } from '../plan/gardener-agent.js';
import { removerFor } from '../plan/wanted-paths.js';
import { errorDetail } from '../problems/error-detail.js';
import { ProblemError } from '../problems/problem.js';
import { installStaged } from '../staging/store.js';
import { withContainerdSettings } from './configure-containerd.js';
import { recordStartedUnits } from './started-units.js';
import { done, type Step, type StepContext } from './step.js';

export const defaultMode = 0o600;

export const writeFiles: Step = {
  name: 'write-files',
  isNeeded: ({ plan }) => plan.files.changed.length > 0,
  carryOut: async (context) => {
    warnAboutModes(context);
    const problems = await writeChanged(context);
    // The node gets its units first; then the steps after a boot try again.
    if (problems.length > 0) await context.record({ writtenOn: await context.ports.host.bootID() });
    return done;
  },
};

/**
 * The checksum of the config that each log was last warned about. A step that fails is repeated,
 * but its warnings are not.
 */
const warned = new WeakMap<object, string>();

/** Modes are written as given, as gardener-node-agent does. */
function warnAboutModes({ ports, config, run }: StepContext): void {
  const logger: Pick<Logger, 'info'> & Partial<Logger> = ports.logger;
  const { checksum } = run();
  if (warned.get(logger) === checksum) return;
  warned.set(logger, checksum);
  for (const warning of checkNodeConfig(config).warnings) {
    logger[logger.warn ? 'warn' : 'info']?.(
      { checksum, ...warning },
      'a file mode was probably meant as octal',
    );
  }
}

/**
 * Inline files come first, since a pull may be slow or fail. When lost files are restored, one
 * failure must not block the units, so transient errors are returned instead of thrown.
 */
export async function writeChanged(
  context: StepContext,
  kept: ReadonlySet<string> = new Set(),
): Promise<readonly unknown[]> {
  const { ports, run, config, signal } = context;
  await recordStartedUnits(context);
  const changed = new Set(run().plan.files.changed.filter((path) => !kept.has(path)));
  const files = collectFiles(config, await ports.host.hostname()).filter(({ path }) =>
    changed.has(path),
  );
  for (const { path } of files) await makeRoom(path, context);
  const isFetched = ({ content }: File): boolean => content.inline === undefined;
  for (const file of files.filter((file) => !isFetched(file))) await writeFile(file, context);
  const problems: unknown[] = [];
  const fromSecretsFirst = files
    .filter(isFetched)
    .sort(
      (a, b) => Number(a.content.imageRef !== undefined) - Number(b.content.imageRef !== undefined),
    );
  for (const file of fromSecretsFirst) {
    try {
      await (file.content.imageRef === undefined
        ? writeFile(file, context)
        : extractFile(file, context));
    } catch (error) {
      signal.throwIfAborted();
      if (run().restores !== true && run().failure === undefined) throw error;
      ports.logger.error(
        { path: file.path, detail: errorDetail(error) },
        'cannot restore a missing file',
      );
      if (!isPermanent(error)) problems.push(error);
    }
  }
  return problems;
}

/**
 * Old files are removed last, unless they are in the way: a file becomes a directory, or a
 * directory becomes a file.
 */
async function makeRoom(path: string, { ports: { files }, run }: StepContext): Promise<void> {
  const isBelow = (inner: string, outer: string): boolean => inner.startsWith(`${outer}/`);
  for (const old of run().plan.files.removed.filter(
    (other) => isBelow(path, other) || isBelow(other, path),
  )) {
    await files.remove(old);
    for (let inner = old; isBelow(inner, path); inner = posix.dirname(inner)) {
      await files.removeEmptyDirectory(posix.dirname(inner));
    }
  }
}

export const removeFiles: Step = {
  name: 'remove-files',
  isNeeded: ({ plan }) => plan.files.removed.length > 0,
  carryOut: async ({ ports, run, config, signal }) => {
    const { removed } = run().plan.files;
    const remove = await removerFor([config], ports);
    for (const path of removed) await remove(path);
    // A token may have been a file of the old config, and be synced from a Secret from now on.
    const settings = gardenerSettingsText(config);
    if (removed.some((path) => settings.includes(path))) await ports.tokens?.sync(signal);
    return done;
  },
};

class GoneError extends ProblemError {}

/** No wait brings back a Secret that is gone, or that the agent may not read. */
const isPermanent = (error: unknown): boolean =>
  error instanceof GoneError || (isKubeError(error) && error.code === 403);

async function writeFile(file: File, context: StepContext): Promise<void> {
  const content = await withContainerdSettings(
    file.path,
    await resolveFileContent(file, context),
    context,
  );
  await context.ports.files.write(file.path, content, file.permissions ?? defaultMode);
}

async function resolveFileContent(
  { path, content }: File,
  { ports }: StepContext,
): Promise<Uint8Array | string> {
  if (content.inline !== undefined) return inlineContent(content.inline);
  if (content.secretRef === undefined) throw new Error(`${path} has no content`);
  const { name, dataKey } = content.secretRef;
  const value = (await ports.api.getSecret(name))?.data?.[dataKey];
  if (value === undefined) {
    throw new GoneError({
      code: 'SECRET_MISSING',
      place: `Secret ${name}`,
      detail: `${path} comes from key ${dataKey} of Secret ${name}, which is not there`,
      help: 'create the Secret with that key, or remove the file from the config',
    });
  }
  return fromBase64(value);
}

async function extractFile(
  { path, permissions, content }: File,
  { ports, signal }: StepContext,
): Promise<void> {
  if (content.imageRef === undefined) return;
  const file = { ...content.imageRef, destination: path, mode: permissions ?? defaultMode };
  if (await installStaged(ports.files, file)) return;
  if (ports.images === undefined) {
    throw new Error(
      `${path} comes from image ${content.imageRef.image}, and no image extractor is set up`,
    );
  }
  await ports.images.extract(file, signal);
}

export const inlineContent = ({
  encoding,
  data,
}: NonNullable<File['content']['inline']>): Uint8Array | string =>
  encoding === 'b64' ? fromBase64(data) : data;

const fromBase64 = (text: string): Uint8Array => Buffer.from(text, 'base64');
