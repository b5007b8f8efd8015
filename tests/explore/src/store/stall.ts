// A record's clock of a wait is only a signal. No decision reads it, so it is no part of a state.
import type { ObjectMeta } from '@gardener-inplace/api';
import type { Write } from '@gardener-inplace/rollout';

export function withoutStall(record: string): string {
  const { stall: _, ...rest } = JSON.parse(record) as Readonly<Record<string, unknown>>;
  return JSON.stringify(rest);
}

/**
 * The writes without that clock, and without those that then change nothing.
 *
 * @param key the annotation that holds the record
 * @param isStored whether the object of a write has this record already
 */
export const writesWithoutStall = <W extends Write>(
  writes: readonly W[],
  key: string,
  isStored: (record: string, name: string) => boolean,
) =>
  writes.flatMap((write): W | [] => {
    const body = 'body' in write ? (write.body as { readonly metadata?: ObjectMeta }) : {};
    const text = body.metadata?.annotations?.[key];
    if (typeof text !== 'string') return write;
    const record = withoutStall(text);
    const metadata = {
      ...body.metadata,
      annotations: { ...body.metadata?.annotations, [key]: record },
    };
    return isStored(record, write.object.name) ? [] : { ...write, body: { ...body, metadata } };
  });
