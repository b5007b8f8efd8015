import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { codeList, page, wrap } from '../markdown.js';
import { problemsOf, readPackages } from './packages.js';
import { renderPage } from './page.js';

export interface Reference {
  /** By path in the repository: each package's page, and its README with the current main API. */
  readonly files: ReadonlyMap<string, string>;
  /** What has to change in the sources, each as `file: problem`. */
  readonly problems: readonly string[];
}

const mainApiParagraph = /^Main API:.*(?:\n.+)*/m;

export function referenceOf(repository: string): Reference {
  const packages = readPackages(repository);
  const files = new Map<string, string>();
  const problems = packages.flatMap((each) => problemsOf(each, repository));
  for (const each of packages) {
    const generated = page(`docs/reference/${each.folder}.md`, 'the doc comments', [...renderPage(each, packages), '']);
    files.set(generated.path, generated.text);

    const path = `packages/${each.folder}/README.md`;
    const readme = readFileSync(join(repository, path), 'utf8');
    const paragraph = wrap(`Main API: ${codeList(each.mainApi)}.`).join('\n');
    if (!mainApiParagraph.test(readme)) problems.push(`${path}: add a paragraph that starts with "Main API:"; the generator fills it in`);
    files.set(
      path,
      readme.replace(mainApiParagraph, () => paragraph),
    );
  }
  return { files, problems: [...new Set(problems)] };
}
