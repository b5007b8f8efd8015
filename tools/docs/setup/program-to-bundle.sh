# Writes a rollout controller to main.mjs, and puts esbuild on the PATH.
node "$REPO/scripts/install.mjs" controller kube-runtime
PATH="$PATH:$REPO/node_modules/.bin"
cp "$REPO/examples/firmware-controller/firmware.mjs" .
cat >main.mjs <<'PROGRAM'
import { rollFirmware } from './firmware.mjs';

await rollFirmware(async (host, version) => console.log(host, version), new AbortController().signal);
PROGRAM
