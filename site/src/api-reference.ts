// Builds typedoc's own pages, which have every export. docs/reference/api has only the main API.
import { join } from 'node:path';
import {
  type Application,
  Converter,
  type DeclarationReflection,
  JSX,
  KindRouter,
  type ProjectReflection,
  ReflectionKind,
} from 'typedoc';
import { createTypedoc, readPackages } from './entries.js';
import { groupByPurpose, readSections, type Section } from './export-groups.js';
import { content } from './folders.js';

/** typedoc's own check cannot be limited to exports: it also asks for a comment on every method. */
function warnOfBareExports(app: Application, project: ProjectReflection): void {
  for (const exported of (project.children ?? []).flatMap((entry) => entry.children ?? [])) {
    const hasComment = [exported, ...exported.getAllSignatures()].some((part) => part.hasComment());
    if (!hasComment && !exported.isReference()) {
      app.logger.warn(`${exported.getFriendlyFullName()} needs a doc comment`);
    }
  }
}

/** Lists the exports in Markdown, so that the manual's search finds them. */
function listExports(app: Application, project: ProjectReflection, base: string): string {
  const router = new KindRouter(app);
  router.buildPages(project);
  // Without a target, VitePress would look for a page of its own.
  const link = (to: DeclarationReflection, text: string) =>
    `<a href="${base}api/${router.getFullUrl(to)}" target="_self">${text}</a>`;
  const section = (entry: DeclarationReflection): string => {
    const names = (entry.children ?? [])
      .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
      .map((each) => link(each, each.name));
    const all = `<details><summary>All exports</summary>${names.join(', ')}</details>`;
    return [`### ${entry.name}`, link(entry, 'Open the reference'), all].join('\n\n');
  };
  return (project.children ?? []).map(section).join('\n\n');
}

/**
 * Writes typedoc's pages, which the site serves below `api/`. Returns the Markdown that links to
 * them.
 */
export async function writeApiReference(base: string): Promise<string> {
  const app = await createTypedoc({
    name: 'gardener-inplace API',
    navigation: { includeGroups: true },
    navigationLinks: { Manual: base },
  });
  const sections = new Map<DeclarationReflection, readonly Section[]>();
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Module)) return;
    const source = context.getSymbolFromReflection(reflection)?.valueDeclaration?.getSourceFile();
    if (source === undefined) return;
    sections.set(reflection, readSections(source, context.checker));
  });
  // Without it, browsers ask for /favicon.ico, which is outside the site.
  app.renderer.hooks.on('head.end', () =>
    JSX.createElement('link', { rel: 'icon', href: 'data:,' }),
  );
  const project = await readPackages(app);
  for (const [entry, entrySections] of sections) groupByPurpose(entry, entrySections);
  app.validate(project);
  warnOfBareExports(app, project);
  await app.generateDocs(project, join(content, 'public/api'));
  if (app.logger.hasWarnings() || app.logger.hasErrors()) {
    throw new Error('Correct the doc comments that typedoc names above.');
  }
  return listExports(app, project, base);
}
