import { messageOf } from './problem.js';

/**
 * An error's message for the log and the Node. URLs lose their password and query, since registries
 * redirect to signed URLs.
 */
export const errorDetail = (error: unknown): string =>
  messageOf(error).replaceAll(/\bhttps?:\/\/[^\s"']+/gu, (url) =>
    url.replace(/\?.*/u, '').replace(/\/\/[^/]*@/u, '//'),
  );
