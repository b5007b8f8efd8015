// The page of each package's main API, the index of these pages, and the list in each README.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { blocks, page, prose, wrap } from '../markdown.js';
import { type Generated, type Output, root } from '../output.js';

/** What site/src/api-pages.ts prints for a package. The texts are Markdown. */
export interface Library {
  readonly folder: string;
  /** The first comment of its entry. */
  readonly introduction: string;
  readonly body: string;
  readonly members: readonly { readonly name: string; readonly lacksExample: boolean }[];
}

const source = 'the doc comments in packages/';

const readmeMarker = '<!-- `npm run generate` writes the next paragraph. -->';

/** The marker, and the lines up to the next empty one. */
const readmePlace = /^<!-- `npm run generate` writes the next paragraph\. -->(\n.+)*/m;

/** Wraps paragraphs and list items anew, since links make them longer. Code and tables stay. */
function wrapProse(markdown: string): string[] {
  const parts = markdown.split(/^(```[^]*?^```)$/m);
  return blocks(
    ...parts.flatMap((part) =>
      part.startsWith('```') ? [part.split('\n')] : part.split(/\n\s*\n/).map(wrapParagraph),
    ),
  );
}

function wrapParagraph(paragraph: string): string[] {
  const text = paragraph.trim();
  if (text === '') return [];
  if (text.startsWith('|')) return text.split('\n');
  return text.split(/\n(?=(?:-|\d+\.) )/).flatMap((each) => {
    const [bullet = ''] = /^(?:-|\d+\.) /.exec(each) ?? [];
    return wrap(each.slice(bullet.length).replaceAll(/\s+/g, ' '), bullet);
  });
}

function libraryPage({ folder, introduction, body }: Library): Output {
  const seeAlso = `The [README](../../../packages/${folder}/README.md) shows how to install the package, and has a complete program. The examples here are parts of programs. The [index](../apis.md) leads to the other packages and exports.`;
  const text = [`# @gardener-inplace/${folder}`, introduction, seeAlso, body].join('\n\n');
  return page(`docs/reference/api/${folder}.md`, source, wrapProse(text));
}

function readmeList({ folder, members }: Library): Output {
  const names = members.map(({ name }) => `\`${name}\``).join(', ');
  const list = wrap(`[Main API](../../docs/reference/api/${folder}.md): ${names}.`);
  return {
    path: `packages/${folder}/README.md`,
    place: readmePlace,
    text: [readmeMarker, ...list].join('\n'),
  };
}

const indexIntroduction = `
Each package has a page for its "Main API", with signatures, options and examples. Your editor shows the same comments.
For a guided start, read the [overview of the libraries](../libraries/overview.md).

[The promise of compatibility](support.md#versioning) covers the names that a guide, a README or an example shows, and
each package's "Main API", which is listed here. The other names may change with any release.

The pages also describe the types that the functions take and return, of which not all are exported. They leave out the
kinds of Kubernetes and Gardener, such as \`Node\` and \`Shoot\`, whose types \`@gardener-inplace/api\` exports.`;

const otherExports = `
The manual's site lists every public export, with its type and its doc comment. It leaves out the entries named
\`internal\`, which serve this project's own packages and tests.`;

const withoutSite = `
Run \`npm run site -- --serve\` in your clone, and open this page there. To read the comments in the source instead,
start at \`src/index.ts\` of a [package](../../packages).`;

function indexSection({ folder, introduction, members }: Library): string[] {
  const [purpose = ''] = introduction.split(/(?<=\.)\s/);
  const links = members.map(({ name }) => `[\`${name}\`](api/${folder}.md#${name.toLowerCase()})`);
  return blocks(
    [`## ${folder}`],
    prose(`[\`@gardener-inplace/${folder}\`](api/${folder}.md): ${purpose}`),
    wrap(links.join(', ')),
  );
}

const indexPage = (libraries: readonly Library[]): Output =>
  page(
    'docs/reference/apis.md',
    source,
    blocks(
      ['# API reference'],
      prose(indexIntroduction),
      ...libraries.map(indexSection),
      ['## Every export'],
      prose(otherExports),
      ['<!-- site: exports -->', ...prose(withoutSite), '<!-- end of site -->'],
    ),
  );

export const apiFiles = (libraries: readonly Library[]): Generated => ({
  outputs: [indexPage(libraries), ...libraries.map(libraryPage), ...libraries.map(readmeList)],
  owns: /^docs\/reference\/api\//,
  problems: libraries.flatMap(({ folder, members }) =>
    members
      .filter(({ lacksExample }) => lacksExample)
      .map(({ name }) => `${name} is main API of ${folder}: add an @example to its doc comment`),
  ),
});

/** typedoc is among the site's tools, which are outside the workspace. */
export function mainApi(): Generated {
  const printed = execFileSync(process.execPath, [join(root, 'site/.tsbuild/api-pages.js')], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  const libraries = JSON.parse(printed) as readonly Library[];
  return apiFiles(libraries.toSorted((a, b) => a.folder.localeCompare(b.folder, 'en')));
}
