// Assesses the manifest of a profile against a garden: it reads the Shoots that the profile may
// concern, and lets the API server judge the change in a dry run.
import { type CloudProfile, type NamespacedCloudProfile, resources } from '@gardener-inplace/api';
import { sameContent } from '@gardener-inplace/api/internal';
import { isKubeError, type KubeObject, type Resource } from '@gardener-inplace/kube-runtime';
import {
  checkStructure,
  type FieldError,
  type JudgeShootOptions,
  validateCloudProfile,
  validateNamespacedCloudProfile,
} from '@gardener-inplace/validation';
import { type Cluster, withAnyCluster } from '../cluster/cluster.js';
import { withLister } from '../cluster/lists.js';
import type { Call } from '../command-line/command.js';
import type { FileObject } from '../files/file-object.js';
import type { CheckedKind } from '../files/kinds.js';
import { writeLine } from '../output/sanitize.js';
import { explainFailure } from '../problem/explain-failure.js';
import { Problem } from '../problem/problem.js';
import { applyManifest } from '../shoots/apply.js';
import { dryRunAttempts, notMergedNote, requireSpec } from '../shoots/garden.js';
import { isNamespaced, parentReference } from '../shoots/profiles.js';
import { parseRefusal } from '../shoots/refusal.js';
import { uncheckedInGarden } from '../shoots/unchecked.js';
import { formatObjectName, identityOf } from '../validation/identity.js';
import {
  assessProfile,
  buildEmptyAnswer,
  type Landscape,
  placeInManifest,
  type ProfileAnswer,
  readProfile,
} from './answer.js';
import { isInTheWay } from './findings.js';

type Profile = CloudProfile | NamespacedCloudProfile;

interface ProfileAddress {
  readonly resource: Resource;
  readonly name: string;
  /** Undefined for a CloudProfile, whose Shoots are in all namespaces. */
  readonly namespace: string | undefined;
}

interface DryRun {
  /** Undefined if the profile does not exist yet. */
  readonly old: Profile | undefined;
  /** The profile as the server would store it. Without its consent, the profile that was sent. */
  readonly profile: Profile;
  /** Undefined if the user may not write the profile, so that the server gave no verdict. */
  readonly errors: readonly FieldError[] | undefined;
}

/** Nothing is stored. A list that cannot be read is an error, because the answer would lack it. */
export function assessProfileInGarden(
  call: Call,
  file: FileObject,
  options: JudgeShootOptions,
): Promise<ProfileAnswer> {
  const manifest = readNamedProfile(file);
  return withAnyCluster(call, async (cluster) => {
    const dryRun = await dryRunProfile(call, cluster, addressOf(cluster, file), manifest);
    return assessDryRun(call, cluster, { file, dryRun }, options);
  });
}

/**
 * Does the same for a profile in a folder, which is often only a copy of the stored one. Returns
 * undefined for such a copy, and for a user who may neither write it nor list its Shoots.
 */
export function assessUnlessCopy(
  call: Call,
  file: FileObject,
  options: JudgeShootOptions,
): Promise<ProfileAnswer | undefined> {
  const manifest = readNamedProfile(file);
  return withAnyCluster(call, async (cluster) => {
    const dryRun = await dryRunProfile(call, cluster, addressOf(cluster, file), manifest);
    if (sameContent(dryRun.profile.spec, dryRun.old?.spec)) return undefined;
    try {
      return await assessDryRun(call, cluster, { file, dryRun }, options);
    } catch (error) {
      const mayWrite = dryRun.errors !== undefined;
      if (mayWrite || !isKubeError(error) || error.code !== 403) throw error;
      writeLine(
        call.stderr,
        `warning: ${file.where()}: the profile is not checked, because you may neither write it nor list its Shoots`,
      );
      return undefined;
    }
  });
}

function addressOf(cluster: Cluster, file: FileObject): ProfileAddress {
  const { name, namespace } = identityOf(file.value);
  if (!isNamespaced(file)) return { resource: resources.cloudProfiles, name, namespace: undefined };
  const resource = resources.namespacedCloudProfiles;
  return { resource, name, namespace: namespace || (cluster.namespace ?? 'default') };
}

async function assessDryRun(
  call: Call,
  cluster: Cluster,
  { file, dryRun }: { readonly file: FileObject; readonly dryRun: DryRun },
  options: JudgeShootOptions,
): Promise<ProfileAnswer> {
  const address = addressOf(cluster, file);
  const parent = isNamespaced(file) ? await fetchParent(cluster, file) : undefined;
  const { old, profile } = dryRun;

  const change = { file, old, profile, parent };
  const users = old && (await listUsers(call, cluster, address));
  const own = users
    ? await assessProfile(call, { ...change, ...users }, options)
    : validateCreation(change, options);
  return {
    ...own,
    namespace: address.namespace,
    source: 'garden',
    ...chooseVerdict(file, dryRun, own),
  };
}

function readNamedProfile(file: FileObject): Profile {
  const manifest: Profile = readProfile(file);
  const { kind, name } = identityOf(file.value);
  if (name !== '') return manifest;
  throw new Problem('STRUCTURE', {
    where: file.where('metadata'),
    detail: `the ${kind} has no name`,
    help: 'set metadata.name',
  });
}

function validateCreation(
  { file, profile, parent }: Pick<Landscape, 'file' | 'profile' | 'parent'>,
  { allowMissingProfile: _unused, ...options }: JudgeShootOptions,
): ProfileAnswer {
  const found = isNamespaced(file)
    ? validateNamespacedCloudProfile(
        { profile: profile as NamespacedCloudProfile, parent: parent as CloudProfile },
        options,
      )
    : validateCloudProfile(profile as CloudProfile, options);
  const errors = placeInManifest(file, profile, found);
  return { ...buildEmptyAnswer(file), isNew: true, allowed: errors.length === 0, errors };
}

/** The server decides whether the change is allowed. Only the errors of --strict are added. */
function chooseVerdict(
  file: FileObject,
  { profile, errors: serverErrors }: DryRun,
  own: ProfileAnswer,
): Pick<ProfileAnswer, 'judgedBy' | 'allowed' | 'errors' | 'unchecked'> {
  if (serverErrors === undefined) {
    return {
      judgedBy: 'plugin',
      allowed: own.allowed,
      errors: own.errors,
      unchecked: own.unchecked,
    };
  }

  // The server names the Shoots in its way only in prose. Our errors have them as data.
  const isRefused = serverErrors.length > 0;
  const added = own.errors.filter(
    (error) => error.rule.startsWith('STRICT-') || (isRefused && isInTheWay(error)),
  );
  const errors = [...placeInManifest(file, profile, serverErrors), ...added];
  return { judgedBy: 'garden', allowed: errors.length === 0, errors, unchecked: uncheckedInGarden };
}

async function dryRunProfile(
  call: Call,
  cluster: Cluster,
  address: ProfileAddress,
  given: Profile,
): Promise<DryRun> {
  // kustomize gives a CloudProfile a namespace too, which kubectl drops.
  const { namespace: _given, ...metadata } = given.metadata ?? {};
  const { namespace, resource } = address;
  const manifest = { ...given, metadata: { ...metadata, ...(namespace && { namespace }) } };

  for (let attempt = 1; ; attempt += 1) {
    const old = await fetchProfile(cluster, address);
    const applied = old === undefined ? manifest : applyManifest<Profile>(old, manifest);
    if (applied === undefined && attempt === 1) {
      writeLine(call.stderr, notMergedNote(resource.kind));
    }
    const profile = applied ?? withStoredMetadata(manifest, old);

    try {
      return { old, profile: await sendDryRun(cluster, resource, old, profile), errors: [] };
    } catch (error) {
      if (!isKubeError(error)) throw error;
      if (error.code === 409 && attempt < dryRunAttempts) continue;
      if (error.code === 404) throw notInGarden(address, error.message);

      const errors = parseRefusal(error, resource.kind);
      if (errors === undefined && error.code !== 403) throw error;
      // Reviewers and pipelines often may only read, and all but the verdict needs no more.
      if (errors === undefined) {
        const { detail, help } = explainFailure(error).facts;
        writeLine(call.stderr, `warning: no dry run: ${detail}; ${help}`);
      }
      return { old, profile, errors };
    }
  }
}

/** Keeps the finalizers, labels and annotations that Gardener has set. */
function withStoredMetadata(manifest: Profile, old: Profile | undefined): Profile {
  const stored = old?.metadata;
  const labels = { ...stored?.labels, ...manifest.metadata?.labels };
  const annotations = { ...stored?.annotations, ...manifest.metadata?.annotations };
  return { ...manifest, metadata: { ...stored, labels, annotations } };
}

async function sendDryRun(
  { control, options }: Cluster,
  resource: Resource,
  old: Profile | undefined,
  profile: Profile,
): Promise<Profile> {
  const dryRun = { ...options, dryRun: true, fieldValidation: 'Strict' } as const;
  return requireReadable(
    resource,
    old === undefined
      ? await control.create<Profile>(resource, profile, dryRun)
      : await control.replace(resource, profile, dryRun),
  );
}

/** Returns undefined if the profile does not exist. */
async function fetchProfile(
  { control, options }: Cluster,
  { resource, namespace, name }: ProfileAddress,
): Promise<Profile | undefined> {
  try {
    return requireReadable(
      resource,
      await control.get<Profile>(resource, { namespace, name }, options),
    );
  } catch (error) {
    if (isKubeError(error) && error.code === 404) return undefined;
    throw error;
  }
}

/** An unreadable profile gives no pool an answer, which the garden's consent would hide. */
function requireReadable({ kind }: Resource, profile: Profile): Profile {
  const options = { unknownFields: 'ignore' } as const;
  const [error] = checkStructure(kind as CheckedKind, requireSpec(profile), options);
  if (error === undefined) return profile;
  throw new Problem('STRUCTURE', {
    where: `${formatObjectName({ ...profile, kind })} ${error.field}`,
    detail: error.detail,
    help: 'the plugin cannot read what the garden sent; use a newer plugin',
  });
}

async function fetchParent(cluster: Cluster, file: FileObject): Promise<Profile> {
  const { name } = parentReference(file.value);
  const address = { resource: resources.cloudProfiles, name, namespace: undefined };
  const parent = name === '' ? undefined : await fetchProfile(cluster, address);
  if (parent !== undefined) return parent;
  throw new Problem('PROFILE_UNKNOWN', {
    where: file.where('spec.parent'),
    detail: `the garden has no CloudProfile ${JSON.stringify(name)}`,
    help: 'check spec.parent.name, and use the kubeconfig of the garden',
  });
}

/** Lists the objects that may use a profile. */
function listUsers(
  { stderr }: Call,
  cluster: Cluster,
  { namespace }: ProfileAddress,
): Promise<Pick<Landscape, 'namespacedProfiles' | 'shoots'>> {
  return withLister(cluster, stderr, async (list) => {
    // The items of a list have no kind.
    async function listWithKind(resource: Resource): Promise<readonly FileObject['value'][]> {
      const items = await list<KubeObject>(cluster.control, resource, { namespace });
      return items.map((item) => ({ ...item, kind: resource.kind }));
    }

    // Shoots come first, so that the profile of a Shoot that is being created is not missed.
    const shoots = await listWithKind(resources.shoots);
    const namespacedProfiles =
      namespace === undefined ? await listWithKind(resources.namespacedCloudProfiles) : [];
    return { namespacedProfiles, shoots: shoots.map((value) => ({ value })) };
  });
}

const notInGarden = ({ resource, name }: ProfileAddress, detail: string): Problem =>
  new Problem('PROFILE_UNKNOWN', {
    where: `${resource.kind.toLowerCase()} ${name}`,
    detail,
    help: "use the kubeconfig of the garden, and for a project's own profile check its namespace (-n)",
  });
