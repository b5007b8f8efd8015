// typedoc groups exports by kind, and sorts them by name. A library's `index.ts` groups them by
// purpose, under headings such as `// Plan updates`. This file gives the reference those groups.
import { type DeclarationReflection, ReflectionGroup, TypeScript as ts } from 'typedoc';

/** A heading of an entry, with the names that are exported below it. */
export interface Section {
  readonly title: string;
  readonly names: string[];
}

/** A heading is a line comment that begins with a capital and, unlike a sentence, has no period. */
const headingPattern = /^\/\/ ([A-Z][^.]*)$/;

/** Reads the sections of an entry. There are none unless its first export has a heading. */
export function readSections(source: ts.SourceFile, checker: ts.TypeChecker): readonly Section[] {
  const sections: Section[] = [];
  for (const statement of source.statements.filter(ts.isExportDeclaration)) {
    const title = headingOf(statement);
    if (title !== undefined) sections.push({ title, names: [] });
    const section = sections.at(-1);
    if (section === undefined) return [];
    section.names.push(...listExportedNames(statement, checker));
  }
  return sections;
}

function headingOf(statement: ts.Statement): string | undefined {
  const { text } = statement.getSourceFile();
  const comment = ts.getLeadingCommentRanges(text, statement.pos)?.at(-1);
  return comment && headingPattern.exec(text.slice(comment.pos, comment.end))?.[1];
}

function listExportedNames(
  { exportClause, moduleSpecifier }: ts.ExportDeclaration,
  checker: ts.TypeChecker,
): readonly string[] {
  if (exportClause !== undefined && ts.isNamedExports(exportClause)) {
    return exportClause.elements.map(({ name }) => name.text);
  }
  // This is `export *`, so only the compiler knows the names.
  const module = moduleSpecifier && checker.getSymbolAtLocation(moduleSpecifier);
  return module === undefined ? [] : checker.getExportsOfModule(module).map(({ name }) => name);
}

/**
 * Replaces an entry's groups by its sections, if it has any.
 *
 * @throws Error if an export is in no section, because the reference would not list it.
 */
export function groupByPurpose(entry: DeclarationReflection, sections: readonly Section[]): void {
  if (sections.length === 0) return;
  const exports = entry.children ?? [];
  const groups = sections.map(({ title, names }) => {
    const group = new ReflectionGroup(title, entry);
    group.children = names.flatMap((name) => exports.filter((each) => each.name === name));
    return group;
  });

  const grouped = new Set(groups.flatMap(({ children }) => children));
  const lost = exports.find((each) => !grouped.has(each));
  if (lost !== undefined) throw new Error(`${lost.name} is below no heading of ${entry.name}`);
  entry.groups = groups;
}
