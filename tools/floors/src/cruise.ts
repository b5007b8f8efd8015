import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cruise, type IConfiguration, type ICruiseResult } from 'dependency-cruiser';

export interface Floor {
  readonly title: string;
  /** For each package, those that it may import. */
  readonly packages: Readonly<Record<string, readonly string[]>>;
}

interface Plan {
  readonly default: Required<Pick<IConfiguration, 'forbidden' | 'options'>>;
  readonly floors: readonly Floor[];
}

/** The configuration in the current folder. */
export const readPlan = async (): Promise<Plan> =>
  (await import(pathToFileURL(join(process.cwd(), '.dependency-cruiser.mjs')).href)) as Plan;

/** Runs dependency-cruiser with that configuration. */
export async function cruiseFolders(
  folders: string[],
): Promise<{ readonly result: ICruiseResult; readonly floors: readonly Floor[] }> {
  const { default: configuration, floors } = await readPlan();
  const { forbidden, options } = configuration;
  const { output } = await cruise(
    folders,
    { ...options, validate: true, ruleSet: { forbidden } },
    options.enhancedResolveOptions,
  );
  if (typeof output === 'string') {
    throw new Error(`dependency-cruiser answered with text: ${output}`);
  }
  return { result: output, floors };
}
