// Decides what the page of each package shows: its main API, and the types that a caller needs.
import {
  DeclarationReflection,
  makeRecursiveVisitor,
  type ProjectReflection,
  ReferenceType,
  ReflectionKind,
  type SignatureReflection,
  type SomeType,
} from 'typedoc';

/** One name of the main API. */
export interface Member {
  readonly declaration: DeclarationReflection;
  /** Missing unless it is a function. */
  readonly signature: SignatureReflection | undefined;
  /** The types that are described below it. */
  readonly types: readonly DeclarationReflection[];
}

export interface Library {
  readonly entry: DeclarationReflection;
  readonly members: readonly Member[];
  /** The types that are described at the end of the page. */
  readonly otherTypes: readonly DeclarationReflection[];
}

/** How many levels of fields are followed from a signature to further types. */
const depths = { parameter: 2, result: 1 };

/** The exports that the first comment of an entry links to. */
function findMainApi(entry: DeclarationReflection): DeclarationReflection[] {
  const names = (entry.comment?.summary ?? [])
    .filter(({ kind }) => kind === 'inline-tag')
    .map(({ text }) => text.trim());
  return [...new Set(names)].map((name) => {
    const found = entry.children?.find((each) => each.name === name);
    const declaration = found?.isReference() ? found.getTargetReflectionDeep() : found;
    if (!declaration?.isDeclaration()) {
      throw new Error(`the main API of ${entry.name} names ${name}, which is gone`);
    }
    return declaration;
  });
}

/** The last overload is the most general one. A constant may hold a function too. */
function signatureOf({ signatures, type }: DeclarationReflection): SignatureReflection | undefined {
  return (type?.type === 'reflection' ? type.declaration.signatures : signatures)?.at(-1);
}

const sourceOf = (type: DeclarationReflection) => type.project.getSymbolIdFromReflection(type);

/** Kubernetes and Gardener document their own kinds. `Members` is a part of `Input`. */
function isWorthDescribing(type: DeclarationReflection): boolean {
  const isType = type.kindOf(ReflectionKind.ClassOrInterface | ReflectionKind.TypeAlias);
  const isKind = sourceOf(type)?.packagePath.startsWith('src/kinds/') ?? false;
  return isType && !isKind && type.name !== 'Members';
}

function typesOfSignature({ parameters = [], type }: SignatureReflection) {
  return [...parameters.map((parameter) => parameter.type), type];
}

function typesOfFields({ children = [], signatures = [] }: DeclarationReflection) {
  const methods = children.flatMap((field) => field.signatures ?? []);
  return [
    ...children.map((field) => field.type),
    ...[...signatures, ...methods].flatMap(typesOfSignature),
  ];
}

/** Whether a type is computed from another, as `Input<T>` is. Only its comment helps a reader. */
export const isComputed = ({ type, typeParameters }: DeclarationReflection): boolean =>
  typeParameters !== undefined && /\b(keyof|infer|extends)\b/.test(String(type));

/** The named types in `roots`, also behind aliases, and those in `depth` levels of their fields. */
function findTypes(
  roots: readonly (SomeType | undefined)[],
  depth: number,
): DeclarationReflection[] {
  const found = new Set<DeclarationReflection>();
  const visit = (type: SomeType | undefined): void => type?.visit(visitor);
  const visitor = makeRecursiveVisitor({
    reference({ reflection }) {
      if (!(reflection instanceof DeclarationReflection)) return;
      if (found.has(reflection) || !isWorthDescribing(reflection)) return;
      found.add(reflection);
      if (!isComputed(reflection)) visit(reflection.type);
    },
    reflection: ({ declaration }) => typesOfFields(declaration).forEach(visit),
  });
  roots.forEach(visit);
  const deeper = depth === 0 ? [] : findTypes([...found].flatMap(typesOfFields), depth - 1);
  return [...found, ...deeper];
}

/** A function's comment can link to a type that is too deep in its signature to be found. */
const findLinkedTypes = ({ comment, project }: SignatureReflection): SomeType[] =>
  (comment?.summary ?? []).flatMap((part) =>
    part.kind === 'inline-tag' && part.target instanceof DeclarationReflection
      ? [ReferenceType.createResolvedReference(part.text, part.target, project)]
      : [],
  );

function findTypesOf(declaration: DeclarationReflection, limits: typeof depths) {
  const signature = signatureOf(declaration);
  if (signature === undefined) return findTypes(typesOfFields(declaration), 0);
  const parameters = (signature.parameters ?? []).map(({ type }) => type);
  return [
    ...findTypes([...parameters, ...findLinkedTypes(signature)], limits.parameter),
    ...findTypes([signature.type], limits.result),
  ];
}

/**
 * Each type is described once, on the page of the package that declares it. There it follows the
 * first function whose signature names it.
 */
export function findLibraries(project: ProjectReflection): Library[] {
  const packages = (project.children ?? [])
    .map((entry) => ({ entry, main: findMainApi(entry) }))
    .filter(({ main }) => main.length > 0);
  const mainApi = packages.flatMap(({ main }) => main);
  const needed = mainApi
    .flatMap((declaration) => findTypesOf(declaration, depths))
    .filter((type) => !mainApi.includes(type));

  return packages.map(({ entry, main }) => {
    const unplaced = new Set(needed.filter((type) => sourceOf(type)?.packageName === entry.name));
    const members = main.map((declaration) => {
      const named = findTypesOf(declaration, { parameter: 0, result: 0 });
      const types = named.filter((type) => !isComputed(type) && unplaced.delete(type));
      return { declaration, signature: signatureOf(declaration), types };
    });
    const otherTypes = [...unplaced].toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
    return { entry, members, otherTypes };
  });
}
