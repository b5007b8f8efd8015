// The files of a node on which our agent is installed under the name of gardener-node-agent.
import { paths } from '../../src/paths.js';

export const name = 'gardener-node-agent.service';
export const unitFile = `${paths.units}/${name}`;
export const binary = '/opt/bin/gardener-node-agent';
export const installed = { [unitFile]: 'ours', [binary]: 'ours' };

const kubeconfig = '{"clusters":[{"name":"c","cluster":{"server":"https://api.example"}}]}';
export const agentKubeconfig = {
  '/var/lib/gardener-node-agent/credentials/kubeconfig': kubeconfig,
};
