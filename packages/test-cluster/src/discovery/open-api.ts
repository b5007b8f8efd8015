import type { Answer } from '../http/api-request.js';
import { objectAt } from '../json/json-object.js';
import { findDefinedVersion } from '../served/custom-resource-definitions.js';
import { apiVersionOf, type ResourceDefinition } from '../served/resource-definition.js';
import type { ServedResources } from '../served/served-resources.js';
import type { ServerContext } from '../server-context.js';
import type { Store } from '../store/store.js';

const root = '/openapi/v3';

/**
 * The little of OpenAPI v3 that kubectl asks for: before it writes, that `dryRun` and
 * `fieldValidation` are parameters of a patch, and for `explain`, the schemas of
 * CustomResourceDefinitions. No schema is applied, so unknown fields are neither reported nor
 * dropped.
 */
export function openApi({ served, store }: ServerContext, path: string): object | undefined {
  if (path === root) {
    const groupVersions = [...new Set(served.all.map(groupVersionPath))];
    return {
      paths: Object.fromEntries(
        groupVersions.map((each) => [each, { serverRelativeURL: `${root}/${each}` }]),
      ),
    };
  }
  const resources = resourcesAt(served, path);
  if (resources.length === 0) return undefined;
  const schemas = resources.flatMap((resource) => buildNamedSchema(store, resource));
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'v1.37.0' },
    paths: Object.fromEntries(
      resources.map((resource) => [
        objectPathTemplate(resource),
        { patch: patchOperation(resource) },
      ]),
    ),
    components: { schemas: Object.fromEntries(schemas) },
  };
}

const resourcesAt = (served: ServedResources, path: string): readonly ResourceDefinition[] =>
  served.all.filter((resource) => path === `${root}/${groupVersionPath(resource)}`);

/** Whether the path is that of a document which describes none of its kinds. */
export function hasNoSchemas({ served, store }: ServerContext, path: string): boolean {
  const resources = resourcesAt(served, path);
  return (
    resources.length > 0 &&
    resources.every((resource) => buildNamedSchema(store, resource).length === 0)
  );
}

/**
 * For `kubectl explain`, whose own words for a missing schema do not help. It prints plain text
 * with this code, but no Status.
 */
export const noSchemas: Answer = {
  code: 406,
  body: 'this test server can explain only InPlacePools and the CustomResourceDefinitions that you apply; for other kinds, ask a real cluster',
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
};

/** Nothing for a kind whose fields are not described. */
function buildNamedSchema(
  store: Store,
  resource: ResourceDefinition,
): readonly (readonly [name: string, schema: object])[] {
  const { group, version, kind } = resource;
  const schema = objectAt(
    objectAt(findDefinedVersion(store, resource), 'schema'),
    'openAPIV3Schema',
  );
  if (schema['properties'] === undefined) return [];
  const name = [...group.split('.').reverse(), version, kind].join('.');
  return [[name, { ...schema, 'x-kubernetes-group-version-kind': [{ group, version, kind }] }]];
}

const groupVersionPath = (resource: ResourceDefinition): string =>
  `${resource.group ? 'apis' : 'api'}/${apiVersionOf(resource)}`;

const objectPathTemplate = (resource: ResourceDefinition): string =>
  `/${groupVersionPath(resource)}/${resource.namespaced ? 'namespaces/{namespace}/' : ''}${resource.plural}/{name}`;

const patchOperation = ({ group, version, kind }: ResourceDefinition): object => ({
  parameters: ['dryRun', 'fieldManager', 'fieldValidation'].map((name) => ({
    name,
    in: 'query',
    schema: { type: 'string' },
  })),
  responses: { 200: { description: 'OK' } },
  'x-kubernetes-group-version-kind': { group, version, kind },
});
