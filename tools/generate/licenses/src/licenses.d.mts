/** One license under its heading. */
export function section(title: string, text: string): string;

/** The license and notice files of each npm package that one of these files belongs to. Throws for a package without any license. */
export function licensesOf(files: readonly string[]): string;
