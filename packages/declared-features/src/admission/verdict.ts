// Builds the verdicts of the admission plugin, with the messages that the API server would send.
import { stringOrEmpty } from '../text.js';

/** The admission plugin's verdict, with the code, reason and message of the API server's Status. */
export type AdmissionVerdict =
  | {
      /** Whether the request may proceed. */
      readonly allowed: true;
    }
  | {
      readonly allowed: false;
      /** HTTP status of the refusal. */
      readonly code: 400 | 403;
      /** The `reason` of the API server's Status. */
      readonly reason: 'BadRequest' | 'Forbidden';
      /** What the client is shown. */
      readonly message: string;
    };

/** The verdict that lets a request proceed. @internal */
export const allowed: AdmissionVerdict = { allowed: true };

/** Rejects a request whose object is malformed. @internal */
export const badRequest = (message: string): AdmissionVerdict => ({
  allowed: false,
  code: 400,
  reason: 'BadRequest',
  message,
});

/** Rejects a request for the named object of a resource, such as `pods`. @internal */
export const forbidden = (resource: string, name: unknown, message: string): AdmissionVerdict => ({
  allowed: false,
  code: 403,
  reason: 'Forbidden',
  message: `${resource} "${stringOrEmpty(name)}" is forbidden: ${message}`,
});

/**
 * Returns the kind of a request's object, in a form that fits into "expected a pod but got a …". An
 * object without `kind` is taken to be of the expected kind, because the request names its
 * resource.
 *
 * @internal
 */
export const kindOf = (object: unknown, expectedKind: string): string => {
  if (typeof object !== 'object' || object === null) return 'null';
  if (!('kind' in object) || object.kind === undefined) return expectedKind;
  return stringOrEmpty(object.kind) || 'something else';
};

/** The message for a request that arrives before the node cache has synced. @internal */
export const notReady = 'not yet ready to handle request';
