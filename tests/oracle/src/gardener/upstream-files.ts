// The example manifests and CRDs that Gardener and machine-controller-manager ship. They are read
// from the Go modules that `go/gardener` depends on, so they have the releases that the suites run.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { downloadModule } from './programs.js';

const gardener = 'github.com/gardener/gardener';
const machineControllerManager = 'github.com/gardener/machine-controller-manager';

/** The text of each file, by its name. */
type Files = ReadonlyMap<string, string>;

const readFiles = (module: string, paths: readonly string[]): Files => {
  const folder = downloadModule(module);
  return new Map(paths.map((path) => [basename(path), readFileSync(join(folder, path), 'utf8')]));
};

/** @throws Error if a file is missing */
export const readExampleManifests = (): Files =>
  readFiles(gardener, [
    'example/30-cloudprofile.yaml',
    'example/35-namespacedcloudprofile.yaml',
    'example/90-shoot.yaml',
  ]);

/** @throws Error if a file is missing */
export const readDefinitions = (): Files =>
  new Map([
    ...readFiles(gardener, [
      'pkg/component/extensions/crds/assets/crd-extensions.gardener.cloud_operatingsystemconfigs.yaml',
      'pkg/component/extensions/crds/assets/crd-extensions.gardener.cloud_workers.yaml',
    ]),
    ...readFiles(machineControllerManager, [
      'kubernetes/crds/machine.sapcloud.io_machineclasses.yaml',
      'kubernetes/crds/machine.sapcloud.io_machinedeployments.yaml',
      'kubernetes/crds/machine.sapcloud.io_machines.yaml',
      'kubernetes/crds/machine.sapcloud.io_machinesets.yaml',
    ]),
  ]);
