import { clientError } from './error.js';
import type { ObjectReference, Resource } from './port.js';

type Query = Readonly<Record<string, string | number | undefined>>;

const refuse = (message: string): never => {
  throw clientError('ClientRequest', message);
};

/**
 * One path segment. An empty name would address the whole collection, `.` and `..` another object,
 * and a missing name an object called `undefined`.
 */
const segment = (text: string, what: string): string =>
  typeof text !== 'string' || text === '' || text === '.' || text === '..'
    ? refuse(`${JSON.stringify(text)} is not a valid ${what}`)
    : encodeURIComponent(text);

const root = ({ group, version }: Resource): string =>
  group === ''
    ? `/api/${segment(version, 'version')}`
    : `/apis/${segment(group, 'group')}/${segment(version, 'version')}`;

/** Path of a collection; all namespaces when `namespace` is absent. */
export const collectionPath = (resource: Resource, namespace?: string): string => {
  const within =
    resource.namespaced && namespace !== undefined
      ? `/namespaces/${segment(namespace, 'namespace')}`
      : '';
  return `${root(resource)}${within}/${segment(resource.plural, 'resource')}`;
};

/** Path that objects of a resource are created under. */
export const creationPath = (resource: Resource, namespace: string | undefined): string =>
  resource.namespaced && namespace === undefined
    ? refuse(`${resource.kind} needs a namespace`)
    : collectionPath(resource, namespace);

/** Path of one object, or of its subresource. */
export const objectPath = (
  resource: Resource,
  reference: ObjectReference,
  subresource?: string,
): string => {
  const { namespace, name } = reference ?? refuse(`the name of the ${resource.kind} is missing`);
  const path = `${creationPath(resource, namespace)}/${segment(name, 'name')}`;
  return subresource === undefined ? path : `${path}/${segment(subresource, 'subresource')}`;
};

/** Appends the parameters that have a value. */
export const withQuery = (path: string, query: Query): string => {
  const parameters = Object.entries(query)
    .filter(
      (entry): entry is [string, string | number] => entry[1] !== undefined && entry[1] !== '',
    )
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  return parameters.length === 0 ? path : `${path}?${parameters.join('&')}`;
};
