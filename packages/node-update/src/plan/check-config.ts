import { checkNodeConfig } from '@gardener-inplace/worker-pool/internal';

/**
 * The first thing in a config that the agent could not carry out as it says.
 *
 * @example checkConfig({ spec: { files: {} } }) // 'spec.files must be a list'
 */
export function checkConfig(value: unknown): string | undefined {
  const [error] = checkNodeConfig(value).errors;
  return error && `${error.field || 'the text'} ${error.detail}`;
}
