import type { Call } from '../command-line/command.js';
import { components } from '../manifests/components.js';
import { formatYamlDocument, formatJson } from '../output/data.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';

const usage = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace manifests', detail, help });

/** Prints the objects that install a component. It never contacts a cluster. */
export async function execute(call: Call): Promise<void> {
  const name = call.positionals.join(' ');
  const component = Object.hasOwn(components, name) ? components[name] : undefined;
  if (component === undefined) {
    const detail =
      name === '' ? 'a component is required' : `there is no component ${JSON.stringify(name)}`;
    throw usage(
      detail,
      suggesting(name, Object.keys(components), `use one of ${Object.keys(components).join(', ')}`),
    );
  }
  const { output = 'yaml', ...given } = call.flags;
  if (output !== 'yaml' && output !== 'json') {
    throw usage(
      `manifests cannot be printed as ${JSON.stringify(output)}`,
      'use -o yaml or -o json',
    );
  }
  const foreign = Object.keys(given).find((flag) => !component.flags.some((own) => own === flag));
  if (foreign !== undefined) {
    throw usage(
      `--${foreign} does not apply to the ${name}`,
      `its flags are --${component.flags.join(', --')}`,
    );
  }
  const items = await component.manifests(call);
  call.stdout.write(
    output === 'json'
      ? formatJson({ apiVersion: 'v1', kind: 'List', items })
      : items.map(formatYamlDocument).join(''),
  );
}
