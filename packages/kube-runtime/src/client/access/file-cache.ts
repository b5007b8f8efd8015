import { type Clock, systemClock } from '../../clock/clock.js';
import { describeReadFailure, readTextFile } from '../../text/read-text-file.js';
import { clientError } from '../error.js';

/**
 * Mounted tokens and certificates are replaced in place. Other clients cache them for a minute, but
 * reading more often costs next to nothing.
 */
const freshMilliseconds = 10_000;

export interface FileCache {
  /**
   * The file's content, at most ten seconds old.
   *
   * @param load Default: reads the file as text.
   */
  read(path: string, load?: (path: string) => Promise<string>): Promise<string>;
  forget(): void;
}

/** Reads small files that others replace from time to time. */
export const createFileCache = (clock: Clock = systemClock): FileCache => {
  const cached = new Map<string, { readonly at: number; readonly content: Promise<string> }>();
  return {
    read: (path, load = readTextFile) => {
      const known = cached.get(path);
      if (known !== undefined && clock.monotonic() - known.at < freshMilliseconds) {
        return known.content;
      }
      const content = load(path).catch((failure: unknown) => {
        throw clientError(
          'ClientCredentials',
          `${path} cannot be read: ${describeReadFailure(failure)}`,
        );
      });
      cached.set(path, { at: clock.monotonic(), content });
      content.catch(() => cached.delete(path));
      return content;
    },
    forget: () => cached.clear(),
  };
};
