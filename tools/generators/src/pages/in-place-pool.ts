import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import { blocks, page, prose } from '../markdown.js';
import type { Generated } from '../output.js';
import { type FieldSchema, listFields, fieldTable } from './field-tables.js';

interface Version {
  readonly name: string;
  readonly schema: {
    readonly openAPIV3Schema: {
      readonly properties: { readonly spec: FieldSchema; readonly status: FieldSchema };
    };
  };
}

export function inPlacePool(): Generated {
  const [version] = inPlacePoolDefinition.spec['versions'] as readonly [Version];
  const { spec, status } = version.schema.openAPIV3Schema.properties;
  const ofSpec = listFields(spec).filter(({ path }) => !path.startsWith('policy.'));
  const ofStatus = listFields(status).map((field) => ({ ...field, isRequired: false }));
  const lines = blocks(
    ['# InPlacePool fields'],
    prose(`An InPlacePool describes a group of nodes in a cluster without Gardener, and the commands that update them. This page lists
      its fields, as \`kubectl explain inplacepool\` does. For a complete example, see
      [Reboot after kernel updates](../without-gardener/reboot.md).

      The resource is cluster-scoped, and its \`apiVersion\` is \`inplace.gardener.cloud/${version.name}\`. Anyone who may write an
      InPlacePool can run commands as root on the nodes: see [Permissions and security](permissions.md).`),
    ['## Spec'],
    prose(
      `${spec.description} See also [Write your own update commands](../without-gardener/commands.md).`,
    ),
    fieldTable(ofSpec, ({ path }) => (path === 'policy' ? 'See [Policy fields](policy.md).' : '')),
    ['## Status'],
    prose(
      'The controller writes these fields under `status`. See also [States of a pool](plugin.md#states-of-a-pool).',
    ),
    fieldTable(ofStatus),
  );
  return { outputs: [page('docs/reference/inplacepool.md', 'the CRD of InPlacePool', lines)] };
}
