import { isRecord } from '../record.js';
import { clientError, type KubeError } from './error.js';
import type { KubeObject, Patch, Resource } from './port.js';
import { withKind } from './watch.js';

const unsendable = (message: string): KubeError => clientError('ClientRequest', message);

/**
 * Prepares a whole object for sending. The server requires apiVersion and kind, which the resource
 * provides.
 */
export const wholeObject = (resource: Resource, object: unknown): KubeObject => {
  if (isRecord(object)) return withKind(resource, object);
  throw unsendable(`the ${resource.kind} to write must be an object`);
};

export const patchTypes: Readonly<Record<Patch['type'], string>> = {
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  json: 'application/json-patch+json',
  // JSON is YAML.
  apply: 'application/apply-patch+yaml',
};

/** What is sent for a patch. */
export const patchBody = (resource: Resource, patch: Patch): unknown => {
  if (typeof patch !== 'object' || patch === null || !Object.hasOwn(patchTypes, patch.type)) {
    throw unsendable(
      `a patch of a ${resource.kind} needs a type: ${Object.keys(patchTypes).join(', ')}`,
    );
  }
  const needsList = patch.type === 'json';
  const isValid = needsList ? Array.isArray(patch.body) : isRecord(patch.body);
  if (!isValid) {
    const expected = needsList ? 'a list' : 'an object';
    throw unsendable(
      `the body of the ${patch.type} patch of a ${resource.kind} must be ${expected}`,
    );
  }
  // Server-side apply takes a whole object, so it needs apiVersion and kind.
  return patch.type === 'apply' ? withKind(resource, patch.body) : patch.body;
};
