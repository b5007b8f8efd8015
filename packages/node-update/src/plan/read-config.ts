import type { OperatingSystemConfig, Unit } from '@gardener-inplace/api';
import { kindProblem } from '@gardener-inplace/api/internal';
import { parseYaml } from '@gardener-inplace/kube-runtime/yaml';
import { checkConfig } from './check-config.js';

export interface BadConfig {
  readonly code: 'PARSE' | 'CONFIG_INVALID';
  readonly detail: string;
}

export const isBadConfig = (config: OperatingSystemConfig | BadConfig): config is BadConfig =>
  !('spec' in config);

/**
 * The fields of a config that are booleans or numbers. In any other, a word such as `no` stays as
 * it is written.
 */
const typedFields = ['enable', 'transmitUnencoded', 'permissions'];

/** Reads JSON, in which a key may be repeated, or YAML. */
export async function parseText(text: string): Promise<unknown> {
  try {
    return JSON.parse(text);
  } catch {
    return parseYaml(text, { isString: (path) => !typedFields.includes(path.at(-1) ?? '') });
  }
}

/** The config under `osc.yaml`, or why it is none. */
export async function readConfig(bytes: Uint8Array): Promise<OperatingSystemConfig | BadConfig> {
  try {
    const value = await parseText(new TextDecoder().decode(bytes));
    if (!isConfig(value)) {
      return { code: 'PARSE', detail: 'the text is not an OperatingSystemConfig with a spec' };
    }
    const problem = checkConfig(value);
    return problem === undefined
      ? withoutEmptyKeys(value)
      : { code: 'CONFIG_INVALID', detail: problem };
  } catch (error) {
    return {
      code: 'PARSE',
      detail: `the text is not YAML: ${error instanceof Error ? error.message : String(error)}`,
    };
  }
}

/** In YAML, a key without a value is null. */
function withoutEmptyKeys({
  spec,
  status,
  ...config
}: OperatingSystemConfig): OperatingSystemConfig {
  const cleaned = (unit: Unit): Unit => ({
    name: unit.name,
    ...Object.fromEntries(Object.entries(unit).filter(([, value]) => value !== null)),
  });
  return {
    ...config,
    spec: { ...spec, ...(spec.units && { units: spec.units.map(cleaned) }) },
    ...(status && {
      status: {
        ...status,
        ...(status.extensionUnits && { extensionUnits: status.extensionUnits.map(cleaned) }),
      },
    }),
  };
}

const isConfig = (value: unknown): value is OperatingSystemConfig =>
  typeof value === 'object' &&
  value !== null &&
  'spec' in value &&
  typeof value.spec === 'object' &&
  value.spec !== null &&
  kindProblem(value, 'OperatingSystemConfig') === undefined;
