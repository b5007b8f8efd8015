// Reads as a meta.k8s.io Table, which `kubectl get` asks for. Follows apiserver, `asTable` in
// pkg/endpoints/handlers/response.go.
import { badRequest } from '../errors/api-error.js';
import type { ApiRequest } from '../http/api-request.js';
import type { View } from '../http/view.js';
import { objectAt, objectsAt, stringAt, without, type JsonObject } from '../json/json-object.js';
import { findDefinedVersion } from '../served/custom-resource-definitions.js';
import { apiVersionOf, storageKeyOf } from '../served/resource-definition.js';
import type { ServerContext } from '../server-context.js';
import { builtInColumns } from './built-in-columns.js';
import type { Column } from './column.js';
import { customColumns } from './custom-columns.js';

/** The apiVersion of the Table that a client prefers to plain JSON, if it does. */
function tableVersionIn(accept: string): string | undefined {
  const choices = accept.split(',').map((choice) => choice.split(';').map((part) => part.trim()));
  const preferred = choices.find(([mediaType]) => mediaType === 'application/json') ?? [];
  const version = ['v1', 'v1beta1'].find((each) =>
    ['as=Table', 'g=meta.k8s.io', `v=${each}`].every((part) => preferred.includes(part)),
  );
  return version && `meta.k8s.io/${version}`;
}

/** Undefined unless the request is a read that asks for a table, of a kind that has columns. */
export function createTableView(
  context: ServerContext,
  { resource, verb, query }: ApiRequest,
  accept: string,
): View | undefined {
  const apiVersion = tableVersionIn(accept);
  if (apiVersion === undefined || !['get', 'list', 'watch'].includes(verb)) return undefined;
  const columns = resource.isBuiltIn
    ? builtInColumns[storageKeyOf(resource)]
    : customColumns(findDefinedVersion(context.store, resource));
  if (columns === undefined) return undefined;

  const attachments = new Map<string, (object: JsonObject) => JsonObject | null>([
    ['Metadata', ({ metadata }) => ({ kind: 'PartialObjectMetadata', apiVersion, metadata })],
    [
      'Object',
      (object) => ({ kind: resource.kind, apiVersion: apiVersionOf(resource), ...object }),
    ],
    ['None', () => null],
  ]);
  const included = query.get('includeObject') || 'Metadata';
  const attach = attachments.get(included);
  if (attach === undefined) {
    throw badRequest(
      `includeObject must be Metadata, Object or None, not ${JSON.stringify(included)}`,
    );
  }

  // In a watch, only the first table names the columns.
  let columnDefinitions: readonly object[] | null = columns.map(toColumnDefinition);
  const buildTable = (metadata: JsonObject, objects: readonly JsonObject[]): object => {
    const rows = objects.map((object) => ({
      cells: columns.map(({ cell }) => cell(object, context.now())),
      object: attach(object),
    }));
    const table = { kind: 'Table', apiVersion, metadata, columnDefinitions, rows };
    columnDefinitions = null;
    return table;
  };
  return {
    object: (object) =>
      buildTable({ resourceVersion: objectAt(object, 'metadata')['resourceVersion'] }, [object]),
    list: (list) => {
      const metadata = objectAt(list, 'metadata');
      return buildTable(
        stringAt(metadata, 'continue') ? metadata : without(metadata, 'continue'),
        objectsAt(list, 'items'),
      );
    },
  };
}

const toColumnDefinition = ({
  name,
  type = 'string',
  format = '',
  priority = 0,
}: Column): object => ({
  name,
  type,
  format,
  description: '',
  priority,
});
