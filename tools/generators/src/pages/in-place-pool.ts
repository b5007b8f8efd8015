import { inPlacePoolDefinition } from '@gardener-inplace/api';
import { blocks, page, prose } from '../markdown.js';
import type { Generated } from '../output.js';
import { policyTable } from '../schemas/compile-policy.js';
import { describedForPools } from '../schemas/policy-descriptions.js';
import { type Field, type FieldSchema, fieldsOf, fieldTable } from './field-tables.js';
import { policyChapters } from './policy.js';

interface Version {
  readonly name: string;
  readonly schema: { readonly openAPIV3Schema: { readonly properties: { readonly spec: FieldSchema; readonly status: FieldSchema } } };
}

/** For `kubectl explain`, some descriptions state the type. A table has a column for that. */
function withTypeInTitle(field: Field): Field {
  const { description = '' } = field.schema;
  const [statement, title] = / The value is (.+?)\.(?= |$)/.exec(description) ?? [];
  if (statement === undefined || title === undefined) return field;
  return { ...field, schema: { ...field.schema, title, description: description.replace(statement, '') } };
}

export async function inPlacePool(): Promise<Generated> {
  const [version] = inPlacePoolDefinition.spec['versions'] as readonly [Version];
  const { spec, status } = version.schema.openAPIV3Schema.properties;
  const ofSpec = fieldsOf(spec).filter(({ path }) => !path.startsWith('policy.'));
  // The CRD's policy is made from this schema, but loses the types that a CRD cannot state.
  const ofPolicy = fieldsOf(describedForPools(await policyTable())).map(withTypeInTitle);
  const ofStatus = fieldsOf(status).map((field) => ({ ...field, isRequired: false }));
  const lines = blocks(
    ['# InPlacePool fields'],
    prose(`An InPlacePool describes a group of nodes in a cluster without Gardener, and the commands that update them. This page lists all
      of its fields, as \`kubectl explain inplacepool\` does. For a complete example, see
      [Reboot after kernel updates](../without-gardener/reboot.md).

      The resource is cluster-scoped, and its \`apiVersion\` is \`inplace.gardener.cloud/${version.name}\`. Anyone who may write an
      InPlacePool can run commands as root on the nodes: see [Permissions and security](permissions.md).`),
    ['## Spec'],
    prose(`${spec.description} See also [Write your own update commands](../without-gardener/commands.md).`),
    fieldTable(ofSpec, ({ path }) => (path === 'policy' ? 'See [Policy](#policy).' : '')),
    ['## Policy'],
    prose(`These fields go under \`spec.policy\`. Write durations like \`90s\`, \`1h30m\` or \`2d\`.
      [Set a rollout policy](../control/policy.md) shows how to preview their effect.`),
    policyChapters(ofPolicy, '###'),
    ['## Status'],
    prose('The controller writes these fields under `status`. [States of a pool](states.md#conditions) explains each condition.'),
    fieldTable(ofStatus),
  );
  return { outputs: [page('docs/reference/inplacepool.md', 'the CRD of InPlacePool', lines)] };
}
