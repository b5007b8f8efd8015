import { buildBinaries } from './assets/build-binaries.js';
import { findControlPlane } from './assets/find-control-plane.js';
import { ControlPlaneProblem } from './problem.js';

const closing = (passed: number, failed: number, skipped: number): void =>
  console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`);

const usage = `usage: npm run control-plane

Builds etcd and Kubernetes with Go, once per machine. It takes no arguments.`;

const main = async (): Promise<number> => {
  const [argument] = process.argv.slice(2);
  if (argument !== undefined) {
    console.log(usage);
    return argument === '--help' ? 0 : 1;
  }
  const source = findControlPlane();
  switch (source.from) {
    case 'nowhere':
      console.log(`skipped: no control plane: ${source.reason}`);
      closing(0, 0, 1);
      return 0;
    case 'kubeconfig':
      console.log(`the cluster of KUBECONFIG=${source.file} is used`);
      break;
    case 'binaries':
      console.log(`KUBEBUILDER_ASSETS=${source.folder}`);
      break;
    case 'go':
      await buildBinaries(source.folder, console.log);
      console.log(`KUBEBUILDER_ASSETS=${source.folder}`);
      break;
  }
  closing(1, 0, 0);
  return 0;
};

try {
  process.exitCode = await main();
} catch (error) {
  console.error(error instanceof ControlPlaneProblem ? `${error.code}: ${error.message}` : error);
  closing(0, 1, 0);
  process.exitCode = 1;
}
