import { parentPort } from 'node:worker_threads';
import { exploreConductors } from './conductor/conductor.js';
import { exploreInPlacePool } from './in-place-pool/in-place-pool.js';
import type { Job } from './pool.js';
import { explore } from './search/explore.js';
import { walk } from './search/walk.js';
import { loadSubject } from './subject.js';

parentPort?.on('message', ({ configuration, subject: url, seed }: Job) => {
  void loadSubject(url).then((subject) => {
    if ('conductors' in configuration) {
      parentPort?.postMessage(exploreConductors(subject, configuration));
    } else if ('badKernel' in configuration) {
      parentPort?.postMessage(exploreInPlacePool(subject, configuration));
    } else {
      parentPort?.postMessage(
        configuration.walks === undefined
          ? explore(subject, configuration)
          : walk(subject, configuration, seed),
      );
    }
  });
});
