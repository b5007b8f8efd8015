// `kubectl inplace manifests` prints the objects that install a component. It never contacts a
// cluster.
import type { Call } from '../command-line/command.js';
import { components } from '../manifests/components.js';
import { formatYamlDocument, formatJson } from '../output/data.js';
import { Problem } from '../problem/problem.js';
import { helpWithSuggestion } from '../problem/suggestions.js';

export async function execute(call: Call): Promise<void> {
  const name = call.positionals.join(' ');
  const component = Object.hasOwn(components, name) ? components[name] : undefined;
  if (component === undefined) throw unknownComponentProblem(name);
  const format = requireFormat(call);
  refuseOtherFlags(call, name, component.flags);

  const items = await component.manifests(call);
  call.stdout.write(
    format === 'json'
      ? formatJson({ apiVersion: 'v1', kind: 'List', items })
      : items.map(formatYamlDocument).join(''),
  );
}

function unknownComponentProblem(name: string): Problem {
  const names = Object.keys(components);
  const detail =
    name === '' ? 'a component is required' : `there is no component ${JSON.stringify(name)}`;
  return usageProblem(detail, helpWithSuggestion(name, names, `use one of ${names.join(', ')}`));
}

function requireFormat({ flags: { output = 'yaml' } }: Call): 'yaml' | 'json' {
  if (output === 'yaml' || output === 'json') return output;
  throw usageProblem(
    `manifests cannot be printed as ${JSON.stringify(output)}`,
    'use -o yaml or -o json',
  );
}

/** The command accepts the flags of all components. This refuses those of the other ones. */
function refuseOtherFlags({ flags }: Call, component: string, allowed: readonly string[]): void {
  const flag = Object.keys(flags).find((name) => name !== 'output' && !allowed.includes(name));
  if (flag === undefined) return;
  throw usageProblem(
    `--${flag} does not apply to the ${component}`,
    `its flags are --${allowed.join(', --')}`,
  );
}

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace manifests', detail, help });
