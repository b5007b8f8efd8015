// Builds the API reference with typedoc, and the page of the manual that links to it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  Application,
  Converter,
  type DeclarationReflection,
  JSX,
  KindRouter,
  OptionDefaults,
  type ProjectReflection,
  ReflectionKind,
} from 'typedoc';
import { groupByPurpose, readSections, type Section } from './export-groups.js';
import { content, repository, site } from './folders.js';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<
    Record<string, string | { readonly '@gardener-inplace/source'?: string }>
  >;
}

/**
 * The source of each entry, with the name by which programs import it. Only our own packages may
 * import `/internal`.
 */
function readEntries(): Map<string, string> {
  const packages = join(repository, 'packages');
  const entries = new Map<string, string>();
  for (const { name: folderName } of readdirSync(packages, { withFileTypes: true }).filter((each) =>
    each.isDirectory(),
  )) {
    const folder = join(packages, folderName);
    const { name, exports } = JSON.parse(
      readFileSync(join(folder, 'package.json'), 'utf8'),
    ) as Manifest;
    for (const [key, target] of Object.entries(exports)) {
      const source = typeof target === 'string' ? undefined : target['@gardener-inplace/source'];
      if (source !== undefined && key !== './internal') {
        entries.set(join(folder, source), name + key.slice(1));
      }
    }
  }
  return entries;
}

/** typedoc's own check cannot be limited to exports: it also asks for a comment on every method. */
function warnOfBareExports(app: Application, project: ProjectReflection): void {
  for (const exported of (project.children ?? []).flatMap((entry) => entry.children ?? [])) {
    const hasComment = [exported, ...exported.getAllSignatures()].some((part) => part.hasComment());
    if (!hasComment && !exported.isReference()) {
      app.logger.warn(`${exported.getFriendlyFullName()} needs a doc comment`);
    }
  }
}

/** The exports that the first comment of an entry links to. */
function findMainApi(entry: DeclarationReflection): DeclarationReflection[] {
  const names = (entry.comment?.summary ?? [])
    .filter(({ kind }) => kind === 'inline-tag')
    .map(({ text }) => text.trim());
  return [...new Set(names)].map((name) => {
    const declaration = entry.children?.find((each) => each.name === name);
    if (declaration === undefined) {
      throw new Error(`the main API of ${entry.name} names ${name}, which is gone`);
    }
    return declaration;
  });
}

function firstSentenceOf(declaration: DeclarationReflection): string {
  const target = declaration.isReference() ? declaration.getTargetReflectionDeep() : declaration;
  const signatures = target.isDeclaration() ? (target.signatures ?? []) : [];
  // The last overload is the most general one.
  const comment = target.comment ?? signatures.findLast((each) => each.hasComment())?.comment;
  const [sentence = ''] = (comment?.summary ?? [])
    .map(({ text }) => text)
    .join('')
    .split(/(?<=\.)\s|\n\n/);
  return sentence.replaceAll(/\s+/g, ' ').replaceAll('|', '\\|');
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
    const rows = findMainApi(entry).map(
      (each) => `| \`${each.name}\` | ${firstSentenceOf(each)} ${link(each, 'Details')} |`,
    );
    const table = rows.length === 0 ? [] : ['| Main API | What it is |', '| --- | --- |', ...rows];
    return [`## ${entry.name}`, link(entry, 'Open the reference'), table.join('\n'), all].join(
      '\n\n',
    );
  };
  return (project.children ?? []).map(section).join('\n\n');
}

/**
 * Writes typedoc's pages, which the site serves below `api/`. Returns the Markdown that links to
 * them.
 */
export async function writeApiReference(base: string): Promise<string> {
  const entries = readEntries();
  const app = await Application.bootstrap({
    name: 'gardener-inplace API',
    entryPoints: [...entries.keys()],
    tsconfig: join(site, 'typedoc.tsconfig.json'),
    readme: 'none',
    navigation: { includeGroups: true },
    navigationLinks: { Manual: base },
    disableSources: true,
    excludeExternals: true,
    // The build checks the types, with a newer compiler.
    skipErrorChecking: true,
    blockTags: [...OptionDefaults.blockTags, '@source', '@pattern'],
    modifierTags: [
      ...OptionDefaults.modifierTags,
      '@open',
      '@defaulted',
      '@integer',
      '@quantities',
    ],
    validation: { notExported: false },
    logLevel: 'Warn',
  });
  const sections = new Map<DeclarationReflection, readonly Section[]>();
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Module)) return;
    const source = context.getSymbolFromReflection(reflection)?.valueDeclaration?.getSourceFile();
    if (source === undefined) return;
    reflection.name = entries.get(source.fileName) ?? reflection.name;
    sections.set(reflection, readSections(source, context.checker));
  });
  // Without it, browsers ask for /favicon.ico, which is outside the site.
  app.renderer.hooks.on('head.end', () =>
    JSX.createElement('link', { rel: 'icon', href: 'data:,' }),
  );
  const project = await app.convert();
  if (project === undefined) {
    throw new Error('typedoc could not read the packages; see its messages above');
  }
  for (const [entry, entrySections] of sections) groupByPurpose(entry, entrySections);
  app.validate(project);
  warnOfBareExports(app, project);
  await app.generateDocs(project, join(content, 'public/api'));
  if (app.logger.hasWarnings() || app.logger.hasErrors()) {
    throw new Error('Correct the doc comments that typedoc names above.');
  }
  return listExports(app, project, base);
}
