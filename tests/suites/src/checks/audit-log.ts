import { readFile } from 'node:fs/promises';

/** A call as kube-apiserver tells it. */
export interface AuditedCall {
  readonly verb: string;
  readonly user: string;
  /** HTTP status. */
  readonly code: number;
  readonly at: string;
  readonly plural: string;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly subresource: string | undefined;
}

interface AuditEvent {
  readonly verb: string;
  readonly user?: { readonly username?: string };
  readonly requestReceivedTimestamp: string;
  readonly objectRef?: {
    readonly resource?: string;
    readonly namespace?: string;
    readonly name?: string;
    readonly subresource?: string;
  };
  readonly responseStatus?: { readonly code?: number };
  readonly responseObject?: { readonly metadata?: { readonly name?: string } };
}

/** Every call of these users. */
export const auditRulesFor = (users: readonly string[]): readonly object[] => [
  { level: 'Metadata', users },
  { level: 'None' },
];

/**
 * All calls, in the order in which they were answered. A line that is being written is left for the
 * next time.
 */
export async function readAuditLog(file: string): Promise<readonly AuditedCall[]> {
  const lines = (await readFile(file, 'utf8')).split('\n').slice(0, -1);
  return lines
    .map((line) => JSON.parse(line) as AuditEvent)
    .map(({ verb, user, requestReceivedTimestamp, objectRef, responseStatus, responseObject }) => ({
      verb,
      user: user?.username ?? '',
      code: responseStatus?.code ?? 0,
      at: requestReceivedTimestamp,
      plural: objectRef?.resource ?? '',
      namespace: objectRef?.namespace,
      // A name that the server generated is only in its answer.
      name: objectRef?.name ?? responseObject?.metadata?.name ?? '',
      subresource: objectRef?.subresource,
    }));
}
