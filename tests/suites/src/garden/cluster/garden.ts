import { mkdtempSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { copyLogs, createPrograms } from '@gardener-inplace-tests/cluster';
import { logFolder } from '@gardener-inplace-tests/cluster/control-plane';
import { until } from '@gardener-inplace-tests/cluster/until';
import type { Side } from '../../interop/landscape/clusters.js';
import type { SceneContext } from '../../interop/scenes/stage.js';
import { createKubectl, type Ran } from '../../server-conformance/session/kubectl.js';
import { member, project, projectNamespace } from './project.js';
import { type Place, startControllerManager, startServers } from './servers.js';

/** Runs kubectl. `input` is sent as JSON. */
type Kubectl = (args: readonly string[], input?: object) => Promise<Ran>;

/**
 * kube-apiserver, gardener-apiserver and gardener-controller-manager, with one project. `client` is
 * an administrator's.
 */
export interface Garden extends Side, Place {
  readonly asAdministrator: Kubectl;
  readonly asMember: Kubectl;
  /** Kubeconfig file of the project's member. */
  readonly memberAccess: string;
}

/** @throws Error with kubectl's message if it failed */
export function outputOf({ code, stdout, stderr }: Ran): string {
  if (code !== 0) throw new Error(`kubectl ended with ${code}: ${stderr}`);
  return stdout;
}

export async function startGarden(context: SceneContext): Promise<Garden> {
  const { undo, keep, report } = context;
  const directory = mkdtempSync(join(tmpdir(), 'garden-'));
  if (keep) report(`the garden's files and logs are in ${directory}`);
  else await undo.add(() => rm(directory, { recursive: true, force: true, maxRetries: 5 }));
  const logs = logFolder();
  await undo.add(() => copyLogs(directory, logs));
  const programs = createPrograms();
  await undo.add(() => programs.stop());
  const write = async (name: string, content: unknown): Promise<string> => {
    await writeFile(
      join(directory, name),
      typeof content === 'string' ? content : JSON.stringify(content),
      { mode: 0o600 },
    );
    return join(directory, name);
  };
  const place = { directory, programs, write };

  const side = await startServers(place, context);
  const kubectlOf = async (kubeconfig: string): Promise<Kubectl> => {
    const kubectl = await createKubectl(side.controlPlane.kubectl, kubeconfig);
    await undo.add(() => kubectl.end());
    return (args, input) =>
      kubectl.run(args, input === undefined ? {} : { input: JSON.stringify(input) });
  };
  const memberKubeconfig = await side.controlPlane.kubeconfigFor({ user: member });
  const asAdministrator = await kubectlOf(side.controlPlane.kubeconfig());
  const asMember = await kubectlOf(memberKubeconfig);
  outputOf(
    await asAdministrator(['create', '-f', '-'], {
      apiVersion: 'v1',
      kind: 'List',
      items: project,
    }),
  );
  await startControllerManager(side, place, context);
  // gardener-controller-manager gives a project's members their roles.
  const mayCreate = async (): Promise<boolean> =>
    (await asMember(['auth', 'can-i', 'create', 'shoots', '-n', projectNamespace])).code === 0;
  await until("the member's rights", mayCreate, { seconds: 180, pauseMilliseconds: 1_000 });
  return {
    ...side,
    ...place,
    asAdministrator,
    asMember,
    memberAccess: await write('member.kubeconfig', memberKubeconfig),
  };
}

/** Assigns a Shoot to the seed, as gardener-scheduler does. */
export async function schedule(
  { asAdministrator }: Garden,
  name: string,
  seedName: string,
): Promise<void> {
  const path = `/apis/core.gardener.cloud/v1beta1/namespaces/${projectNamespace}/shoots/${name}`;
  const isBound = async (): Promise<boolean> => {
    const shoot = JSON.parse(outputOf(await asAdministrator(['get', '--raw', path]))) as {
      readonly spec: object;
    };
    const bound = await asAdministrator(['replace', '--raw', `${path}/binding`, '-f', '-'], {
      ...shoot,
      spec: { ...shoot.spec, seedName },
    });
    if (bound.stderr.includes('Conflict')) return false;
    return outputOf(bound) !== '';
  };
  await until(`the binding of ${name}`, isBound);
}
