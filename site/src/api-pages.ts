// Renders each package's main API with typedoc-plugin-markdown, and prints the result as JSON.
// tools/generators starts this program, and writes the pages.
import { fileURLToPath } from 'node:url';
import Slugger from 'github-slugger';
import {
  type Application,
  Comment,
  DeclarationReflection,
  IntrinsicType,
  KindRouter,
  type ProjectReflection,
  type Reflection,
  type SignatureReflection,
  type SomeType,
} from 'typedoc';
import {
  MarkdownPageEvent,
  MarkdownTheme,
  MarkdownThemeContext,
  type PluginOptions,
} from 'typedoc-plugin-markdown';
import { createTypedoc, readPackages } from './entries.js';
import { findLibraries, isComputed, type Library, type Member } from './main-api.js';

const markdownOptions: PluginOptions = {
  useCodeBlocks: true,
  expandObjects: true,
  expandParameters: true,
  parametersFormat: 'table',
  typeDeclarationFormat: 'table',
  useHTMLEncodedBrackets: true,
  tableColumnSettings: { hideModifiers: true, hideInherited: true, hideOverrides: true },
};

const folderOf = ({ entry }: Library): string => entry.name.replace(/^.*\//, '');

/** Links to the headings of our pages. What has no heading gets no link. */
class HeadingRouter extends KindRouter {
  readonly #urls = new Map<unknown, string>();

  constructor(app: Application, libraries: readonly Library[], current: Library) {
    super(app);
    // The current page comes last, because a function may be on two pages.
    for (const library of [...libraries, current]) {
      const file = library === current ? '' : `${folderOf(library)}.md`;
      const slugger = new Slugger();
      const members = library.members.flatMap(({ declaration, types }) => [declaration, ...types]);
      for (const each of [...members, ...library.otherTypes]) {
        this.#urls.set(each, `${file}#${slugger.slug(each.name)}`);
      }
    }
  }

  override hasUrl = (target: Reflection): boolean => this.getFullUrl(target) !== '';

  override getFullUrl = (target: Reflection): string =>
    this.#urls.get(target.isReference() ? target.getTargetReflectionDeep() : target) ?? '';

  override relativeUrl = (_from: Reflection, to: Reflection): string => this.getFullUrl(to);
}

/** A longer union, such as that of all blocker codes, would fill a screen in a table. */
const maxUnionLength = 30;

function createContext(app: Application, project: ProjectReflection): MarkdownThemeContext {
  const page = new MarkdownPageEvent<Reflection>(project);
  page.project = project;
  const context = new MarkdownThemeContext(new MarkdownTheme(app.renderer), page, app.options);
  const { partials, helpers } = context;
  // The plugin breaks the line only for three or more parameters, however long they are.
  partials.signatureParameters = (parameters) => {
    const all = parameters.map(({ name, flags, defaultValue, type }) => {
      const mark = flags.isOptional || defaultValue !== undefined ? '?' : '';
      return `${name}${mark}: ${partials.someType(type)}`;
    });
    if (all.join(', ').length < 60) return `(${all.join(', ')})`;
    return `(\n${all.join(',\n').replaceAll(/^/gm, '  ')},\n)`;
  };
  // The plugin starts a long union with a bar, also in a table.
  partials.unionType = ({ types }) => {
    const all = types.map((type) =>
      type.needsParenthesis('unionElement')
        ? `(${partials.someType(type)})`
        : partials.someType(type),
    );
    const shown =
      all.length > maxUnionLength ? [...all.slice(0, 3), `… ${all.length - 3} more`] : all;
    return shown.join(' \\| ');
  };
  // The comments give the defaults. For a constant, the plugin would repeat each value as one.
  helpers.getPropertyDefaultValue = () => null;
  helpers.getFlattenedDeclarations = (fields) => flattenFields(fields, '');
  return context;
}

/** The fields of a nested object get rows of their own only if they have comments to show. */
function flattenFields(fields: DeclarationReflection[], prefix: string): DeclarationReflection[] {
  return fields.flatMap((field) => {
    const row = new DeclarationReflection(prefix + field.name, field.kind, field.parent);
    const { flags, comment, signatures } = field;
    Object.assign(row, { flags, comment, signatures, type: field.type });

    const type = field.type?.type === 'typeOperator' ? field.type.target : field.type;
    const brackets = type?.type === 'array' ? '[]' : '';
    const nested = fieldsOf(type?.type === 'array' ? type.elementType : type) ?? [];
    if (!nested.some((each) => each.hasComment())) return [row];
    row.type = new IntrinsicType(`object${brackets}`);
    return [row, ...flattenFields(nested, `${row.name}${brackets}.`)];
  });
}

const fieldsOf = (type: SomeType | undefined): DeclarationReflection[] | undefined =>
  type?.type === 'reflection' ? type.declaration.children : undefined;

/** Of several overloads, only the first may have the comment. */
function commentOf({ declaration, signature }: Member): Comment {
  const candidates = [signature, declaration, ...(declaration.signatures ?? [])];
  return candidates.find((each) => each?.hasComment())?.comment ?? new Comment();
}

/** The plugin's own layout shows an alias as code, without the comments of its fields. */
function renderShape(context: MarkdownThemeContext, type: SomeType): string {
  const fields = fieldsOf(type);
  if (fields !== undefined) return context.partials.propertiesTable(fields);
  const isCombined = type.type === 'union' || type.type === 'intersection';
  if (!isCombined || !type.types.some(fieldsOf)) return context.partials.someType(type);
  const hasComments = type.types.some((part) => fieldsOf(part)?.some((each) => each.hasComment()));
  if (!hasComments) {
    const items = type.types.map((part) => `- ${context.partials.someType(part)}`);
    return `${type.type === 'union' ? 'One' : 'All'} of:\n\n${items.join('\n')}`;
  }
  const word = type.type === 'union' ? 'or' : 'and';
  return type.types.map((part) => renderShape(context, part)).join(`\n\n${word}\n\n`);
}

function renderType(context: MarkdownThemeContext, declaration: DeclarationReflection): string[] {
  const { comment = new Comment(), children, type } = declaration;
  const description = context.partials.comment(comment);
  if (children !== undefined) return [description, context.partials.propertiesTable(children)];
  if (type === undefined || isComputed(declaration)) return [description];
  return [description, renderShape(context, type)];
}

/** Lists the overloads that explain one value of a parameter, as those of `transitionNode` do. */
function renderCases({ helpers }: MarkdownThemeContext, { declaration }: Member): string {
  const items = (declaration.signatures ?? []).slice(0, -1).flatMap(({ parameters, comment }) => {
    const fixed = parameters?.find(({ type }) => type?.type === 'literal');
    if (fixed === undefined || comment === undefined) return [];
    const text = helpers.getCommentParts(comment.summary).replaceAll(/\s+/g, ' ');
    return [`- \`${fixed.name}: ${String(fixed.type)}\`: ${text}`];
  });
  return items.join('\n');
}

function renderFunction(
  context: MarkdownThemeContext,
  member: Member,
  signature: SignatureReflection,
): string[] {
  const { partials, helpers } = context;
  const comment = commentOf(member);
  // typedoc has no name for the function in a constant, nor for a destructured parameter.
  signature.name = member.declaration.name;
  const { parameters = [] } = signature;
  for (const parameter of parameters.filter(({ name }) => name === '__namedParameters')) {
    parameter.name = String(parameter.type).includes('Options') ? 'options' : 'input';
  }
  const examples = comment.getTags('@example');
  const otherTags = comment.blockTags.filter((tag) => !examples.includes(tag));
  return [
    partials.comment(comment, { showTags: false }),
    partials.signatureTitle(signature),
    parameters.length === 0 ? '' : partials.parametersTable(parameters),
    renderCases(context, member),
    `**Returns** ${partials.someType(signature.type)}`,
    helpers.getCommentParts(comment.getTag('@returns')?.content ?? []),
    partials.comment(new Comment([], [...examples, ...otherTags])),
  ];
}

function renderLibrary(context: MarkdownThemeContext, library: Library): string {
  const describe = (type: DeclarationReflection) => [
    `### ${type.name}`,
    ...renderType(context, type),
  ];
  const members = library.members.flatMap((member) => {
    const { declaration, signature, types } = member;
    return [
      `## ${declaration.name}`,
      `\`import { ${declaration.name} } from '${library.entry.name}';\``,
      ...(signature === undefined
        ? renderType(context, declaration)
        : renderFunction(context, member, signature)),
      ...types.flatMap(describe),
    ];
  });
  const others = library.otherTypes.flatMap(describe);
  return [...members, ...(others.length === 0 ? [] : ['## Other types', ...others])].join('\n\n');
}

const app = await createTypedoc({
  // The second plugin adds the types that a signature names and no entry exports.
  plugin: ['typedoc-plugin-markdown', 'typedoc-plugin-missing-exports'].map((name) =>
    fileURLToPath(import.meta.resolve(name)),
  ),
  sort: ['source-order'],
  validation: false,
  logLevel: 'Error',
  ...markdownOptions,
});
const project = await readPackages(app);
const libraries = findLibraries(project);
const rendered = libraries.map((library) => {
  app.renderer.router = new HeadingRouter(app, libraries, library);
  const context = createContext(app, project);
  return {
    folder: folderOf(library),
    introduction: context.helpers.getCommentParts(library.entry.comment?.summary ?? []),
    // The compiler resolves the exported `Input<T>` of an object to `Members<T>`.
    body: renderLibrary(context, library).replaceAll(/\bMembers(?=<|`&lt;)/g, 'Input'),
    members: library.members.map((member) => ({
      name: member.declaration.name,
      lacksExample: member.signature !== undefined && !commentOf(member).getTag('@example'),
    })),
  };
});
console.log(JSON.stringify(rendered));
