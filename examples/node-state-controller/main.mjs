import { updateNode } from './update-node.mjs';

await updateNode('metal-1', '2.4.1', async (version) => console.log('flashing', version));
console.log('metal-1 is back in service');
