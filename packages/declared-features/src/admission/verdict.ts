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

/** @internal */
export const allowed: AdmissionVerdict = { allowed: true };

/** @internal */
export const badRequest = (message: string): AdmissionVerdict => ({
  allowed: false,
  code: 400,
  reason: 'BadRequest',
  message,
});

/** @internal */
export const forbidden = (resource: string, name: unknown, message: string): AdmissionVerdict => ({
  allowed: false,
  code: 403,
  reason: 'Forbidden',
  message: `${resource} "${stringOrEmpty(name)}" is forbidden: ${message}`,
});

/**
 * What an object of a request says it is; objects of a known resource may leave it out. @internal
 */
export const kindOf = (object: unknown, usual: string): string => {
  if (typeof object !== 'object' || object === null) return 'null';
  return 'kind' in object && object.kind !== undefined
    ? stringOrEmpty(object.kind) || 'something else'
    : usual;
};

/** @internal */
export const notReady = 'not yet ready to handle request';
