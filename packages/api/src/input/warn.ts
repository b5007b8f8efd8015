/** Node.js and browsers both have it, but this package is compiled without the types of either. */
declare const console: { warn(warning: string | Error): void };

/**
 * Reports what neither a result nor an exception can. Pass an Error if the reader needs its stack
 * to find the call.
 */
export const warn = (warning: string | Error): void => console.warn(warning);
