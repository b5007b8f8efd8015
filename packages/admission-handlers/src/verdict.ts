import { type FieldError, toStatus } from '@gardener-inplace/validation';
import { type AdmissionRequest, allowed, type Verdict } from './review.js';

/** Only the creation or update of the object itself is judged. */
export const isExempt = ({ operation, subResource }: AdmissionRequest): boolean =>
  operation === 'DELETE' || operation === 'CONNECT' || Boolean(subResource);

/** An object with thousands of bad entries would get an answer many times its size. */
const maxCauses = 100;

/** Allows a request without errors. Otherwise refuses it, as an API server refuses an object. */
export function toVerdict(
  request: AdmissionRequest,
  kind: { readonly kind: string; readonly group: string },
  errors: readonly FieldError[],
): Verdict {
  if (errors.length === 0) return allowed;
  const status = toStatus(kind, nameOf(request), errors.slice(0, maxCauses));
  const { code, reason, details } = status;
  const omitted = errors.length - maxCauses;
  const message = omitted > 0 ? `${status.message}, and ${omitted} more errors` : status.message;
  const causes = details.causes.map((cause, index) => ({
    ...cause,
    message: `${cause.message} (rule ${errors[index]?.rule ?? 'unknown'})`,
  }));
  return { allowed: false, status: { code, reason, message, details: { ...details, causes } } };
}

const nameOf = ({ name, object }: AdmissionRequest): string =>
  name ??
  (object as { readonly metadata?: { readonly name?: string } } | undefined)?.metadata?.name ??
  '';
