import ts from 'typescript';

/** What a doc comment says. */
export interface Comment {
  /** The description, then `@deprecated`, `@returns` and `@throws` as sentences. */
  readonly text: string;
  /** False if the comment has neither a description nor advice after `@deprecated`. */
  readonly isDescribed: boolean;
  readonly isDeprecated: boolean;
  /** The code of `@example` tags and fenced blocks. */
  readonly examples: readonly string[];
}

const tagLabels: Readonly<Record<string, string>> = { deprecated: 'Deprecated:', returns: 'Returns', throws: 'Throws' };
const fenced = /```\w*\n(.*?)```/gs;

const sentence = (text: string): string => (/[.?:]$|^$/.test(text) ? text : `${text}.`);
const proseOf = (text: string): string => text.replaceAll(fenced, '').replaceAll(/\s+/g, ' ').trim();

/** The comment of a declaration. Overloads share one, and so do the variants of a field in a union. */
export function commentOf(symbol: ts.Symbol | ts.Signature, checker: ts.TypeChecker): Comment {
  const whole = ts.displayPartsToString(symbol.getDocumentationComment(checker));
  const tags = symbol.getJsDocTags(checker).map(({ name, text }) => ({ name, text: ts.displayPartsToString(text) }));
  const description = proseOf(whole);
  const notes = tags.filter(({ name }) => Object.hasOwn(tagLabels, name)).map(({ name, text }) => `${tagLabels[name]} ${proseOf(text)}`);
  const deprecation = tags.find(({ name }) => name === 'deprecated');
  const fences = [whole, ...tags.map(({ text }) => text)].flatMap((text) => [...text.matchAll(fenced)].map(([, code = '']) => code));
  const unfenced = tags.filter(({ name, text }) => name === 'example' && !text.includes('```')).map(({ text }) => text);
  return {
    text: proseOf([description, ...notes].map(sentence).join(' ')),
    isDescribed: description !== '' || Boolean(deprecation?.text.trim()),
    isDeprecated: deprecation !== undefined,
    examples: [...fences, ...unfenced].map((code) => code.trim()),
  };
}

export const linkTag = /\{@link\s+(\S+?)\s*\}/g;

/** The comment that an `index.ts` starts with, as Markdown. Empty if there is none. */
export const headCommentOf = (source: string): string =>
  (/^\/\*\*(.*?)\*\//s.exec(source)?.[1] ?? '')
    .replaceAll(/^ \* ?/gm, '')
    .replace('@packageDocumentation', '')
    .trim();
