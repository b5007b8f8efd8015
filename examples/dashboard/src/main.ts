import { serveDashboard } from './server.js';

const { url } = await serveDashboard();
console.log(`The dashboard is at ${url}\nPress Ctrl-C to stop.`);
