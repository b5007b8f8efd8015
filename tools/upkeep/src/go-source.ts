// Reads facts from upstream's gofmt-formatted sources. Whatever is not in the expected form is an
// error, never a guess.

/** A declared feature as component-helpers defines it. */
export interface UpstreamFeature {
  readonly name: string;
  readonly gates: readonly string[];
  readonly runtimeFlags: readonly string[];
  /** The predicates of our `Feature` that upstream implements with more than `return false`. */
  readonly predicates: readonly string[];
  readonly maxVersion: string | undefined;
  readonly file: string;
  /** Without comments. */
  readonly code: string;
}

export const withoutComments = (source: string): string =>
  source
    .replace(/^\/\*[^]*?\*\/|(?:^|[ \t]+)\/\/.*/gm, '')
    .replace(/\n+/g, '\n')
    .trim();

const captures = (text: string, pattern: RegExp): readonly string[] => [
  ...new Set([...text.matchAll(pattern)].map(([, one = '']) => one)),
];

function readFeature(file: string, code: string): UpstreamFeature {
  const fail = (what: string): never => {
    throw new Error(
      `Cannot read ${what} in ${file} of component-helpers. Teach tools/upkeep/src/go-source.ts its new form.`,
    );
  };
  const body = (method: string): string =>
    new RegExp(`^func \\(.*?\\) ${method}\\(.*\\{\\n([^]*?)^\\}`, 'm').exec(code)?.[1]?.trim() ??
    fail(`the method ${method}`);
  const constant = (name: string): string =>
    /^"(.*)"$/.exec(name)?.[1] ??
    new RegExp(`\\b${name}\\s*= "(.+)"`).exec(code)?.[1] ??
    fail(`the constant ${name}`);
  const end = body('MaxVersion');
  return {
    name: constant(/^return ("?\w+"?)$/.exec(body('Name'))?.[1] ?? fail('the name')),
    gates: captures(body('Discover'), /\.Enabled\(("?\w+"?)\)/g).map(constant),
    runtimeFlags: captures(body('Discover'), /\.RuntimeFeatures\.(\w+)/g).map((flag) =>
      flag.replace(/^./, (first) => first.toLowerCase()),
    ),
    predicates: Object.entries({
      isNeededToRun: 'InferForScheduling',
      isNeededToUpdate: 'InferForUpdate',
    })
      .filter(([, method]) => body(method) !== 'return false')
      .map(([predicate]) => predicate),
    maxVersion:
      end === 'return nil'
        ? undefined
        : (/^return version\.(?:MustParse\w*\("v?([\d.]+)"|MajorMinor\((\d+), (\d+))\)$/
            .exec(end)
            ?.slice(1)
            .filter(Boolean)
            .join('.') ?? fail('the last version')),
    file,
    code,
  };
}

/** The features in the files of `nodedeclaredfeatures/features`, by name. */
export function readFeatures(files: ReadonlyMap<string, string>): readonly UpstreamFeature[] {
  const features = [...files]
    .filter(([, source]) => /^func \(.*\) Discover\(/m.test(source))
    .map(([file, source]) => readFeature(file, withoutComments(source)));
  const registered = captures(
    withoutComments(files.get('registry.go') ?? ''),
    /^\t(\w+\.\w+),$/gm,
  ).length;
  if (registered === 0 || registered !== features.length) {
    throw new Error(
      `component-helpers registers ${registered} features, but ${features.length} were found in its files.`,
    );
  }
  return features.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * The top-level declarations of a file by name (`Plugin.Validate`), without comments, imports and
 * layout.
 */
export function readDeclarations(source: string): ReadonlyMap<string, string> {
  const declarations = new Map<string, string>();
  for (const code of withoutComments(source).split(/\n(?=(?:func|type|const|var) )/)) {
    const [, receiver, own] =
      /^(?:func|type|const|var) (?:\((?:\w+ )?\*?(\w+).*?\) |\(\s*)?(\w+)/.exec(code) ?? [];
    if (own === undefined || own === '_') continue;
    const name = receiver === undefined ? own : `${receiver}.${own}`;
    declarations.set(name, (declarations.get(name) ?? '') + code.replace(/\s+/g, ' '));
  }
  return declarations;
}

/**
 * A gate's default in Kubernetes 1.`minor`, from `kube_features.go`. Undefined if that release has
 * no such gate. Components stay compatible with the previous minor by default, so a stage with a
 * later `MinCompatibilityVersion` does not apply yet.
 */
export function gateDefault(source: string, gate: string, minor: number): boolean | undefined {
  const constant =
    new RegExp(`(\\w+)(?: featuregate\\.Feature)? += "${gate}"`).exec(source)?.[1] ?? gate;
  const stages =
    new RegExp(`^\\t(?:\\w+\\.)?${constant}: \\{\\n([^]*?)^\\t\\}`, 'm').exec(source)?.[1] ?? '';
  const current = [
    ...stages.matchAll(
      /"1\.(\d+)"\), Default: (true|false)(?:.*MinCompatibilityVersion: .*?"1\.(\d+)")?/g,
    ),
  ].findLast(
    ([, since, , compatibleWith = '0']) => Number(since) <= minor && Number(compatibleWith) < minor,
  );
  return current && current[2] === 'true';
}

/** A field of a Kubernetes API type. */
export interface ApiField {
  readonly struct: string;
  readonly goName: string;
  readonly name: string;
  /** In TypeScript; undefined for lists and structs. */
  readonly type: string | undefined;
}

/** The JSON fields in a `types.go`, by `Struct.field`. */
export function readApiFields(source: string): ReadonlyMap<string, ApiField> {
  const code = withoutComments(source);
  const strings = ['string', ...captures(code, /^type (\w+) string$/gm)];
  const scalars = new Map([
    ['bool', 'boolean'],
    ['int32', 'Integer'],
    ['int64', 'Integer'],
    ...strings.map((name) => [name, 'string'] as const),
  ]);
  return new Map(
    [...code.matchAll(/^type (\w+) struct \{\n([^]*?)^\}/gm)].flatMap(
      ([, struct = '', body = '']) =>
        [...body.matchAll(/^\t(\w+) +\*?(\S+) +`json:"(\w+)/gm)].map(
          ([, goName = '', type = '', name = '']) =>
            [`${struct}.${name}`, { struct, goName, name, type: scalars.get(type) }] as const,
        ),
    ),
  );
}
