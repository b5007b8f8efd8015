# Runs examples/firmware-controller as a program. Its first flash of metal-2 fails, and the
# plugin steers it to the end.
source "$REPO/tools/docs/setup/programs.sh"
cat >main.js <<'PROGRAM'
import { rollFirmware } from './firmware.mjs';

let flashes = 0;
await rollFirmware(async (host) => {
  console.log('flashed', host);
  if ((flashes += 1) === 2) throw new Error('no answer from the BMC');
}, new AbortController().signal);
PROGRAM
node main.js >firmware.log 2>&1 &
says() { [[ $(kubectl inplace explain "$1") == *"$2"* ]]; }
eventually says metal-2 'no answer from the BMC'
kubectl inplace status firmware
kubectl inplace pause firmware
kubectl inplace resume firmware
kubectl inplace retry metal-2 --yes
wait $!
[[ $(grep flashed firmware.log | xargs) == 'flashed metal-1 flashed metal-2 flashed metal-2' ]]
