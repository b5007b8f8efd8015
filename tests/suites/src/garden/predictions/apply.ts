import { type CloudProfile, resources, type Shoot } from '@gardener-inplace/api';
import { run } from '@gardener-inplace/cli';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import type { Garden } from '../cluster/garden.js';
import { projectNamespace } from '../cluster/project.js';

/** Runs `kubectl inplace` in this process, which is many times faster than starting it. */
export async function plugin(
  ...words: readonly string[]
): Promise<{ readonly code: number; readonly stdout: string; readonly stderr: string }> {
  const printed = { stdout: '', stderr: '' };
  const stdout = {
    write: (text: string) => {
      printed.stdout += text;
    },
  };
  const stderr = {
    write: (text: string) => {
      printed.stderr += text;
    },
  };
  const code = await run([...words], { stdout, stderr, env: {} });
  return { code, ...printed };
}

/** Undefined if the Shoot does not exist. */
export const storedShoot = ({ client }: Garden, name: string): Promise<Shoot | undefined> =>
  client
    .get<Shoot>(resources.shoots, { namespace: projectNamespace, name })
    .catch((error: unknown) => {
      if (isKubeError(error) && error.code === 404) return undefined;
      throw error;
    });

export const storedProfile = ({ client }: Garden, { spec }: Shoot): Promise<CloudProfile> =>
  client.get<CloudProfile>(resources.cloudProfiles, { name: spec.cloudProfile?.name ?? '' });

/**
 * The effects on the pools that `impact -o json` has printed, or all that it printed if that is
 * something else.
 */
function effectsOf({
  stdout,
  stderr,
}: {
  readonly stdout: string;
  readonly stderr: string;
}): string {
  if (!stdout.startsWith('{')) return stdout + stderr;
  return JSON.stringify((JSON.parse(stdout) as { readonly pools: unknown }).pools);
}

export interface Comparison {
  /** The server's verdict. */
  readonly isAllowed: boolean;
  readonly problems: readonly string[];
}

/**
 * Holds `impact -f` against `kubectl apply --dry-run=server`, both as the project's member. They
 * must give the same verdict. If the change is allowed, `impact -f` must report the effects of the
 * object that kubectl got back.
 */
export async function compareWithApply(garden: Garden, manifest: Shoot): Promise<Comparison> {
  const file = await garden.write('manifest.json', manifest);
  const applied = await garden.asMember(['apply', '--dry-run=server', '-o', 'json', '-f', file]);
  const asked = await plugin(
    'impact',
    '-f',
    file,
    '-o',
    'json',
    '--kubeconfig',
    garden.memberAccess,
  );
  const isAllowed = applied.code === 0;
  const isAnswer = asked.stdout.startsWith('{');
  if (!isAnswer || isAllowed !== (asked.code === 0)) {
    const printed = `${asked.stdout}${asked.stderr}`.replaceAll(/\s+/g, ' ');
    return {
      isAllowed,
      problems: [
        `kubectl says: ${applied.stderr.trim() || 'allowed'}; impact -f ends with ${asked.code}: ${printed}`,
      ],
    };
  }
  const old = await storedShoot(garden, manifest.metadata?.name ?? '');
  if (!isAllowed || old === undefined) return { isAllowed, problems: [] };

  // The server removes the operation `reconcile` from its answer, although it carries it out.
  const result = JSON.parse(applied.stdout) as Shoot;
  const annotations = { ...result.metadata?.annotations, ...manifest.metadata?.annotations };
  const files = {
    '--old': await garden.write('old.json', old),
    '--new': await garden.write('new.json', {
      ...result,
      metadata: { ...result.metadata, annotations },
    }),
    '--cloudprofile': await garden.write('profile.json', await storedProfile(garden, old)),
  };
  const wanted = effectsOf(await plugin('impact', '-o', 'json', ...Object.entries(files).flat()));
  const said = effectsOf(asked);
  return {
    isAllowed,
    problems:
      said === wanted ? [] : [`impact -f reports ${said}, but kubectl's result means ${wanted}`],
  };
}
