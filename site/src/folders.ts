import { join } from 'node:path';

export const site = join(import.meta.dirname, '..');

export const repository = join(site, '..');

/** The Markdown that VitePress reads. Each build writes it anew. */
export const content = join(site, '.cache/content');

export const output = join(site, 'dist');
