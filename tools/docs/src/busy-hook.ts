// Loaded with --import by the samples that start a test cluster of their own, so that it is a busy
// one.
import { register, type ResolveHook } from 'node:module';
import { isMainThread } from 'node:worker_threads';

export const resolve: ResolveHook = async (specifier, context, next) => {
  const resolved = await next(specifier, context);
  if (specifier !== '@gardener-inplace/test-cluster') return resolved;
  const real = JSON.stringify(resolved.url);
  const busy = JSON.stringify(new URL('busy-cluster.js', import.meta.url).href);
  const source = `export * from ${real};
    import { startTestCluster as start } from ${real};
    import { keepBusy } from ${busy};
    export const startTestCluster = async (options) => keepBusy(await start(options));`;
  return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
};

if (isMainThread) register(import.meta.url);
