// Copies docs/ for VitePress, together with every file of the repository that a page links to. So
// the site needs no other address.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { content, repository } from './folders.js';

/**
 * The Markdown that takes the place of `<!-- site: NAME --> what readers of the repository see <!--
 * end of site -->`, by name.
 */
type Inserts = Readonly<Record<string, string>>;

const insert = /^<!-- site: (\S+) -->$.*?^<!-- end of site -->$/gms;

/** Matches code, which stays as it is, or captures the path of a relative link. */
const codeOrLink = /(`+)[^]*?\1|(?<=\]\(|^\[[^\]\n]+\]: )(?![a-z]+:)([^\s)#]+)/gm;

const languages: Readonly<Record<string, string>> = {
  '.ts': 'ts',
  '.mjs': 'js',
  '.yaml': 'yaml',
  '.json': 'json',
  '.sh': 'sh',
};

const isImage = (path: string): boolean => /\.(png|svg)$/.test(path);

/** Files that git ignores, such as build output, never reach the site. */
function listFiles(): string[] {
  const listed = execFileSync(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    {
      cwd: repository,
      encoding: 'utf8',
    },
  );
  return listed.split('\0').filter((path) => path !== '' && existsSync(join(repository, path)));
}

/**
 * Where a file or folder of the repository is on the site. VitePress skips names that start with a
 * dot, and reads others as downloads.
 */
export function toPagePath(path: string): string {
  if (path === 'docs/README.md') return 'index.md';
  if (path.startsWith('docs/') && (path.endsWith('.md') || isImage(path))) {
    return path.slice('docs/'.length);
  }
  return isImage(path) ? `repository/${path}` : `repository/${path.replaceAll('.', '-')}.md`;
}

function renderMarkdown(path: string, files: readonly string[]): string {
  if (!files.includes(path)) {
    const names = files
      .filter((file) => file.startsWith(`${path}/`))
      .map((file) => file.slice(path.length + 1));
    const item = (name: string): string =>
      path.startsWith('examples/')
        ? `- [${name}](${posix.basename(path)}/${name})`
        : `- \`${name}\``;
    return [
      `# ${path}`,
      '',
      'This folder of the repository has these files:',
      '',
      ...names.map(item),
    ].join('\n');
  }
  const text = readFileSync(join(repository, path), 'utf8');
  if (path.endsWith('.md')) return text;
  const fence = '`'.repeat(8);
  const language = languages[posix.extname(path)] ?? 'text';
  return [
    `# ${posix.basename(path)}`,
    '',
    `This is \`${path}\` in the repository.`,
    '',
    fence + language,
    text.trimEnd(),
    fence,
  ].join('\n');
}

/** Like GitHub, it shows a folder's README in place of the folder. */
function resolveLink(from: string, target: string, files: readonly string[]): string {
  const path = posix.join(posix.dirname(from), decodeURI(target)).replace(/\/$/, '');
  const readme = posix.join(path, 'README.md');
  if (files.includes(readme)) return readme;
  if (files.some((file) => file === path || file.startsWith(`${path}/`))) return path;
  throw new Error(`${from} links to ${path}, which is not in the repository`);
}

export function writeContent(inserts: Inserts): void {
  const files = listFiles();
  const wanted = new Set(files.filter((path) => path.startsWith('docs/') && path.endsWith('.md')));

  function convert(path: string): string {
    const linked = renderMarkdown(path, files).replaceAll(
      codeOrLink,
      (code, _fence, target: string | undefined) => {
        if (target === undefined) return code;
        const linkedPath = resolveLink(path, target, files);
        wanted.add(linkedPath);
        return `./${posix.relative(posix.dirname(toPagePath(path)), toPagePath(linkedPath))}`;
      },
    );
    if (!path.endsWith('.md')) return linked;
    return linked.replaceAll(insert, (_, name: string) => {
      const markdown = inserts[name];
      if (markdown === undefined) {
        throw new Error(
          `${path} asks for "${name}", but the site has only ${Object.keys(inserts).join(', ')}`,
        );
      }
      return markdown;
    });
  }

  // The loop also visits what `convert` adds.
  for (const path of wanted) {
    const file = join(content, toPagePath(path));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, isImage(path) ? readFileSync(join(repository, path)) : convert(path));
  }
}
