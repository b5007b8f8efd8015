// Pages run the real npm, so their install lines run as printed.
import { homedir } from 'node:os';

/**
 * A line that asks a registry for one of our packages fails with "Invalid URL", whatever has been
 * published under that name.
 */
export const noRegistry = '@gardener-inplace:registry=unpublished';

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** What npm needs to reach the machine's registry and cache. Pages inherit nothing else. */
const isForNetwork = (name: string): boolean =>
  /^(npm_config_(registry|cache|userconfig|cafile)|(npm_config_)?(https?_|no_?)?proxy|NODE_EXTRA_CA_CERTS|SSL_CERT_(DIR|FILE))$/i.test(
    name,
  );

/** The shell script that a page gets as `npm` or `npx`. */
export function npmScript(program: 'npm' | 'npx'): string {
  const settings = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => isForNetwork(name))),
    PATH: process.env['PATH'],
    HOME: homedir(),
    NODE_OPTIONS: '',
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
    npm_config_fund: 'false',
    npm_config_update_notifier: 'false',
  };
  const variables = [
    ...Object.entries(settings).map(([name, value]) => `${name}=${value}`),
    `npm_config_${noRegistry}`,
  ].map(quoted);
  // The manual says that `npm run` is for the clone.
  return `if [ "$1" = run ]; then cd "$REPO"; fi\nexec env ${variables.join(' ')} ${program} "$@"`;
}
