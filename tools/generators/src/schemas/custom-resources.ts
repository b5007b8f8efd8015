import type { ResourceType } from '@gardener-inplace/api';
import type { CustomResourceTraits } from '@gardener-inplace/api/internal';
import { stringify } from 'yaml';
import { inPlacePoolColumns, inPlacePoolStructure } from './in-place-pool.js';
import type { Kind } from './kinds.js';
import { compactJson } from './render.js';
import type { Schema } from './schema.js';
import { structural } from './structural.js';

type CustomResource = ResourceType & CustomResourceTraits & { readonly kind: Kind };

/** What resources.ts and custom-resources.ts of packages/api export. */
export interface ResourceTables {
  readonly resources: Readonly<Record<string, ResourceType>>;
  readonly customResources: Readonly<Record<string, CustomResourceTraits>>;
}

const definedIn = ({ resources, customResources }: ResourceTables): readonly CustomResource[] =>
  Object.entries(customResources).map(
    ([name, traits]) => ({ ...resources[name], ...traits }) as CustomResource,
  );

const note = '# Generated from the types of packages/api by `npm run generate`. Do not edit.\n';

/** The schema of each kind as its CustomResourceDefinition states it. */
export const structures =
  (schemaOf: (kind: Kind) => Schema, policySchema: Schema) =>
  (kind: Kind): Schema => {
    const structure = structural(schemaOf(kind)) as Schema;
    return kind === 'InPlacePool' ? inPlacePoolStructure(structure, policySchema) : structure;
  };

/** The module with the definition of InPlacePool, for the programs that install it. */
export function renderPoolDefinition(
  tables: ResourceTables,
  structureOf: (kind: Kind) => Schema,
): string {
  const resource = definedIn(tables).find(({ kind }) => kind === 'InPlacePool')!;
  return `${note.replace('#', '//')}import type { KubernetesObject } from '../kinds/meta.js';

/**
 * The CustomResourceDefinition of InPlacePool, as in \`manifests/crds\`. It needs none of
 * Gardener's definitions.
 */
export const inPlacePoolDefinition: Required<KubernetesObject<'apiextensions.k8s.io/v1', 'CustomResourceDefinition'>> & {
  /** Names, schema and printer columns. */
  readonly spec: Readonly<Record<string, unknown>>;
} = ${compactJson(buildDefinition(resource, structureOf(resource.kind)))};
`;
}

/** File name to manifest of every CustomResourceDefinition. */
export const renderDefinitions = (
  tables: ResourceTables,
  structureOf: (kind: Kind) => Schema,
): ReadonlyMap<string, string> =>
  new Map(
    definedIn(tables).map((resource) => [
      `${resource.group}_${resource.plural}.generated.yaml`,
      note + renderDefinition(resource, structureOf(resource.kind)),
    ]),
  );

/** The schema is in flow style: as a block, half of it would be indentation. */
const renderDefinition = (resource: CustomResource, schema: object): string =>
  stringify(buildDefinition(resource, {})).replace(
    /^( +)openAPIV3Schema: \{\}$/m,
    (_, indent: string) =>
      `${indent}openAPIV3Schema: ${compactJson(schema).replaceAll('\n', `\n${indent} `)}`,
  );

const buildDefinition = (
  { group, version, plural, kind, namespaced, shortNames, hasStatus }: CustomResource,
  schema: object,
): object => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.${group}` },
  spec: {
    group,
    names: {
      kind,
      listKind: `${kind}List`,
      plural,
      singular: kind.toLowerCase(),
      ...(shortNames.length === 0 ? {} : { shortNames }),
    },
    scope: namespaced ? 'Namespaced' : 'Cluster',
    versions: [
      {
        name: version,
        served: true,
        storage: true,
        schema: { openAPIV3Schema: schema },
        ...(hasStatus ? { subresources: { status: {} } } : {}),
        ...(kind === 'InPlacePool' ? { additionalPrinterColumns: inPlacePoolColumns } : {}),
      },
    ],
  },
});
