// Reads the entries of the packages with typedoc.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  Application,
  Converter,
  OptionDefaults,
  type ProjectReflection,
  ReflectionKind,
  type TypeDocOptions,
} from 'typedoc';
import { repository, site } from './folders.js';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<
    Record<string, string | { readonly '@gardener-inplace/source'?: string }>
  >;
}

/**
 * The source of each entry, with the name by which programs import it. Only our own packages may
 * import `/internal`.
 */
function readEntries(): Map<string, string> {
  const packages = join(repository, 'packages');
  const entries = new Map<string, string>();
  for (const { name: folderName } of readdirSync(packages, { withFileTypes: true }).filter((each) =>
    each.isDirectory(),
  )) {
    const folder = join(packages, folderName);
    const { name, exports } = JSON.parse(
      readFileSync(join(folder, 'package.json'), 'utf8'),
    ) as Manifest;
    for (const [key, target] of Object.entries(exports)) {
      const source = typeof target === 'string' ? undefined : target['@gardener-inplace/source'];
      if (source !== undefined && key !== './internal') {
        entries.set(join(folder, source), name + key.slice(1));
      }
    }
  }
  return entries;
}

/** Sets typedoc up so that each entry becomes a module, named as programs import it. */
export async function createTypedoc(options: TypeDocOptions): Promise<Application> {
  const entries = readEntries();
  const app = await Application.bootstrapWithPlugins({
    entryPoints: [...entries.keys()],
    tsconfig: join(site, 'typedoc.tsconfig.json'),
    readme: 'none',
    disableSources: true,
    excludeExternals: true,
    // The build checks the types, with a newer compiler.
    skipErrorChecking: true,
    blockTags: [...OptionDefaults.blockTags, '@source', '@pattern'],
    modifierTags: [
      ...OptionDefaults.modifierTags,
      '@open',
      '@defaulted',
      '@integer',
      '@quantities',
    ],
    validation: { notExported: false },
    logLevel: 'Warn',
    ...options,
  });
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Module)) return;
    const source = context.getSymbolFromReflection(reflection)?.valueDeclaration?.getSourceFile();
    if (source !== undefined) reflection.name = entries.get(source.fileName) ?? reflection.name;
  });
  return app;
}

export async function readPackages(app: Application): Promise<ProjectReflection> {
  const project = await app.convert();
  if (project === undefined) {
    throw new Error('typedoc could not read the packages; see its messages above');
  }
  return project;
}
