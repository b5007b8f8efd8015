import { inPlacePoolDefinition } from '@gardener-inplace/api/internal';
import { describe, expect, it } from '@jest/globals';
import type { Schema } from '../src/schemas/schema.js';

const [version] = inPlacePoolDefinition.spec['versions'] as readonly {
  readonly schema: { readonly openAPIV3Schema: Schema };
}[];

/** Every field that `kubectl explain` lists, by the path that it takes. */
function fieldsOf(schema: Schema, path: string): readonly (readonly [string, Schema])[] {
  const properties = Object.entries(schema.properties ?? schema.items?.properties ?? {});
  return properties.flatMap(([key, field]) => [
    [`${path}.${key}`, field] as const,
    ...fieldsOf(field, `${path}.${key}`),
  ]);
}

const fields = fieldsOf(version!.schema.openAPIV3Schema.properties!['spec']!, 'spec');
const pathsWhere = (isWanted: (field: Schema, description: string) => boolean): readonly string[] =>
  fields.filter(([, field]) => isWanted(field, field.description ?? '')).map(([path]) => path);

describe('what kubectl explain says about an InPlacePool', () => {
  it('describes every field', () =>
    expect(pathsWhere((_, description) => description === '')).toEqual([]));

  it('says what to write where the schema names no type', () => {
    expect(
      pathsWhere(
        ({ type }, description) =>
          type === undefined && !/The value is (?!undefined)/.test(description),
      ),
    ).toEqual([]);
  });

  it('offers nothing that only other kinds of pool have', () => {
    const foreign = /conductor|machine|Shoot's|Gardener's pools|or commands|inplace roll/i;
    expect(pathsWhere((_, description) => foreign.test(description))).toEqual([]);
  });

  it('says which keys a manual pool ignores', () => {
    const ignored = pathsWhere((_, description) =>
      description.includes('no effect if `orchestrationType` is `Manual`'),
    );
    expect(ignored).toEqual(expect.arrayContaining(['spec.policy.window', 'spec.policy.canary']));
    expect(ignored).not.toContain('spec.policy.maxUnavailable');
    expect(ignored).not.toContain('spec.policy.checks');
  });
});
