import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { programOf } from '@gardener-inplace-tests/cluster';
import { type ControlPlane, createAuthority } from '@gardener-inplace-tests/cluster/control-plane';
import { run } from '../real-node/parts/run.js';

export const namespace = 'gardener-inplace';

/**
 * The steps of docs/gardener/{controller,webhook}.md, with the real kubectl. Commands are split at
 * spaces; paths go into `more`.
 */
export interface Installer {
  kubectl(command: string, ...more: string[]): Promise<string>;
  /** Applies what `kubectl inplace manifests` prints. A warning of the server is an error. */
  apply(command: string, ...more: string[]): Promise<string>;
  /** The arguments that install each component. */
  readonly components: Readonly<
    Record<'controller' | 'webhook' | 'agent' | 'conductor', readonly [string, ...string[]]>
  >;
}

/** Creates a namespace that admits only restricted pods, and the webhook's certificate. */
export async function prepareInstallation(
  controlPlane: ControlPlane,
  folder: string,
  image: string,
): Promise<Installer> {
  const write = async (name: string, text: string): Promise<string> => {
    await writeFile(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  const env = {
    ...process.env,
    KUBECONFIG: await write('installer.kubeconfig', controlPlane.kubeconfig()),
    KUBECACHEDIR: join(folder, 'kubectl'),
  };
  const kubectl: Installer['kubectl'] = (command, ...more) =>
    run(controlPlane.kubectl, [...command.split(' '), ...more], env);

  await kubectl(`create namespace ${namespace}`);
  await kubectl(
    `label namespace ${namespace} pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted`,
  );
  const authority = await createAuthority();
  const { certificate, key } = await authority.server(
    `gardener-inplace-admission.${namespace}.svc`,
  );
  const pair = [
    '--cert',
    await write('tls.crt', certificate),
    '--key',
    await write('tls.key', key),
  ];
  await kubectl(`create secret tls gardener-inplace-admission-tls -n ${namespace}`, ...pair);

  const common = `--image ${image} -n ${namespace}`;
  return {
    kubectl,
    apply: async (command, ...more) => {
      const manifests = await run(
        process.execPath,
        [programOf('cli'), 'manifests', ...command.split(' '), ...more],
        env,
      );
      return kubectl(
        'apply --validate=strict --warnings-as-errors -f',
        await write('manifests.yaml', manifests),
      );
    },
    components: {
      controller: [`controller ${common} --pools workers`],
      webhook: [
        `webhook ${common} --kubernetes-version 1.37.2 --ca-file`,
        await write('ca.crt', authority.certificate),
        '--config',
        await write('webhook.yaml', 'strict: true'),
      ],
      agent: ['agent --pools workers'],
      conductor: [`conductor ${common} --pools metal`],
    },
  };
}
