import { isYamlTooDeep } from '@gardener-inplace/kube-runtime';
import type { SchemaOptions } from 'yaml';

/**
 * A YAML parser for configs and kubeconfigs. They hold secrets, and the library's warnings and errors quote its input. So this one prints
 * no warnings, and its errors name only the kind of mistake and its position.
 */
export async function loadYamlParser(options: SchemaOptions = {}): Promise<(text: string) => unknown> {
  const { parse, YAMLError } = await import('yaml');
  const describe = (error: unknown): string => {
    if (!(error instanceof YAMLError)) return error instanceof ReferenceError ? 'bad alias' : 'unreadable structure';
    const [position] = error.linePos ?? [];
    const kind = error.code.toLowerCase().replaceAll('_', ' ');
    return position === undefined ? kind : `${kind} at line ${position.line}, column ${position.col}`;
  };
  return (text) => {
    if (isYamlTooDeep(text)) throw new SyntaxError('nested too deeply');
    let mistake: string;
    try {
      return parse(text, { ...options, logLevel: 'error' });
    } catch (error) {
      mistake = describe(error);
    }
    throw new SyntaxError(mistake);
  };
}
