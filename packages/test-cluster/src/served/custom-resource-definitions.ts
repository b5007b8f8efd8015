import type { ResourceType } from '@gardener-inplace/api';
import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import {
  arrayAt,
  isJsonObject,
  objectAt,
  objectsAt,
  stringAt,
  type JsonObject,
} from '../json/json-object.js';
import type { Store, StoreEngine } from '../store/store.js';
import type { CustomResource, ResourceDefinition } from './resource-definition.js';
import { customResourceDefinitions, type ServedResources } from './served-resources.js';

/**
 * Shows every custom resource as a CustomResourceDefinition, and serves what a new one defines, in
 * its storage version. Schemas are kept, not applied. Returns a function that ends it.
 */
export function runCustomResourceDefinitions(
  served: ServedResources,
  store: StoreEngine,
): () => void {
  const definitions = served.definitionOf(customResourceDefinitions);
  for (const resource of served.all) {
    if (!resource.isBuiltIn) store.put(definitions, definitionFor(resource));
  }
  return store.subscribe(({ resource, type, after }) => {
    const defined =
      resource === definitions && type !== 'DELETED' ? definedBy(after.object) : undefined;
    if (defined) served.add(defined);
  });
}

const definitionName = ({ plural, group }: ResourceType): string => `${plural}.${group}`;

const versionIn = (spec: JsonObject, { version }: ResourceType): JsonObject =>
  objectsAt(spec, 'versions').find(({ name }) => name === version) ?? {};

/**
 * What the stored definition of a custom resource says about its version: schema and printer
 * columns. Empty without a definition.
 */
export const findDefinedVersion = (store: Store, resource: ResourceType): JsonObject =>
  versionIn(
    objectAt(store.get(customResourceDefinitions, { name: definitionName(resource) }), 'spec'),
    resource,
  );

/**
 * InPlacePools have the schema and the columns that the chart installs. As a copy, because the
 * store freezes what it gets.
 */
function describedAs(resource: ResourceType): JsonObject {
  if (definitionName(resource) !== inPlacePoolDefinition.metadata.name) {
    return {
      schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
    };
  }
  const { schema, additionalPrinterColumns } = versionIn(inPlacePoolDefinition.spec, resource);
  return JSON.parse(JSON.stringify({ schema, additionalPrinterColumns })) as JsonObject;
}

function definitionFor(resource: ResourceDefinition) {
  const { group, version, plural, kind, namespaced, shortNames, hasStatus } = resource;
  const spec = {
    group,
    names: {
      plural,
      singular: kind.toLowerCase(),
      kind,
      listKind: `${kind}List`,
      ...(shortNames.length > 0 && { shortNames }),
    },
    scope: namespaced ? 'Namespaced' : 'Cluster',
    versions: [
      {
        name: version,
        served: true,
        storage: true,
        ...describedAs(resource),
        ...(hasStatus && { subresources: { status: {} } }),
      },
    ],
  };
  return establish({ metadata: { name: definitionName(resource), generation: 1 }, spec }, spec);
}

/** The status that the server gives a definition: accepted and served at once. */
export function establish<T extends object>(
  definition: T,
  spec: JsonObject,
): T & { readonly status: object } {
  return {
    ...definition,
    status: {
      acceptedNames: spec['names'],
      conditions: [
        {
          type: 'NamesAccepted',
          status: 'True',
          reason: 'NoConflicts',
          message: 'no conflicts found',
        },
        {
          type: 'Established',
          status: 'True',
          reason: 'InitialNamesAccepted',
          message: 'the initial names have been accepted',
        },
      ],
      storedVersions: [stringAt(storageVersion(spec), 'name') ?? ''],
    },
  };
}

const storageVersion = (spec: JsonObject): JsonObject =>
  arrayAt(spec, 'versions').find(
    (version): version is JsonObject => isJsonObject(version) && version['storage'] === true,
  ) ?? {};

/** What a definition defines; undefined when it says too little. */
export function definedBy(definition: JsonObject): CustomResource | undefined {
  const spec = objectAt(definition, 'spec');
  const names = objectAt(spec, 'names');
  const version = storageVersion(spec);
  const group = stringAt(spec, 'group');
  const name = stringAt(version, 'name');
  const plural = stringAt(names, 'plural');
  const kind = stringAt(names, 'kind');
  if (!group || !name || !plural || !kind) return undefined;
  return {
    group,
    version: name,
    plural,
    kind,
    namespaced: spec['scope'] !== 'Cluster',
    hasStatus: 'status' in objectAt(version, 'subresources'),
    shortNames: arrayAt(names, 'shortNames').filter((each) => typeof each === 'string'),
  };
}
