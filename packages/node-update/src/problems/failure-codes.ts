// Why an update fails, in both modes of the agent. docs/reference/codes.md is generated from this
// table.

const inConfigs = (meaning: string, fix: string) => ({ mode: 'config', meaning, fix }) as const;
const inPools = (meaning: string, fix: string) => ({ mode: 'pool', meaning, fix }) as const;

export const failureCodes = {
  KUBELET_UNHEALTHY: {
    mode: 'both',
    meaning:
      'The kubelet keeps restarting, does not respond, or still reports the old versions after `timeouts.kubeletHealth`.',
    fix: 'Repair the kubelet.',
  },
  PREPARE_FAILED: inPools(
    'The `prepare` command failed or timed out.',
    'Correct the command or the host.',
  ),
  APPLY_FAILED: inPools(
    'The `apply` command failed or timed out, or the node was returned to service before `apply` started.',
    'Correct the command or the host.',
  ),
  PREPARE_INTERRUPTED: inPools(
    'A signal or a reboot ended `prepare` three times.',
    'Find out what stops the command.',
  ),
  APPLY_INTERRUPTED: inPools(
    'A signal or a reboot ended `apply` three times.',
    'Find out what stops the command.',
  ),
  NOT_REBOOTED: inPools(
    'The reboot or scheduled shutdown did not happen in time, or the node was uncordoned first.',
    'Remove the cause that the message names.',
  ),
  STILL_OUTDATED: inPools(
    '`upToDate` still exits with 1 after the update. The boot loader may have fallen back to the previous version.',
    'Correct the pool or the host.',
  ),
  HOST_STATE_UNKNOWN: inPools(
    'During the update, `upToDate` exited with neither 0 nor 1.',
    'Correct the command or the host.',
  ),
  UPDATE_DOES_NOT_LAST: inPools(
    "The host asked for the same update a third time in a row, each time within an hour or twice the pool's `interval`.",
    'Find out why `upToDate` keeps returning to exit code 1.',
  ),
  JOURNAL_LOST: inPools(
    "An update has begun, but the agent's journal (its progress file on the host) does not show how far the update got.",
    'Check the state of the host.',
  ),
  OS_UPDATE_FAILED: inConfigs(
    'The OS update command failed, and no reboot followed within 30 seconds. Or the command ran for more than 10 minutes, or could not be started.',
    'Read `/var/lib/gardener-inplace-node-agent/os-update.log` on the node.',
  ),
  OS_UPDATE_RETRIES_EXHAUSTED: inConfigs(
    'The OS update command reported "network problems" for 5 minutes, or was killed three times.',
    'Read `/var/lib/gardener-inplace-node-agent/os-update.log` on the node.',
  ),
  OS_NOT_REBOOTED: inConfigs(
    'The OS update command succeeded, but no reboot followed within 15 minutes.',
    'Find out what prevents the reboot.',
  ),
  OS_ROLLED_BACK: inConfigs(
    'The machine booted the previous OS version, possibly minutes after the update.',
    'Find out why the new version did not boot.',
  ),
  KUBELET_WITHOUT_CERTIFICATE: inConfigs(
    "The kubelet's CertificateSigningRequest was not signed in time.",
    'Approve the request.',
  ),
  NO_BOOTSTRAP_KUBECONFIG: inConfigs(
    'The kubelet needs a bootstrap token to get a new certificate. The current certificate was not removed.',
    'Put a new token into the file that the message names.',
  ),
  BAD_KUBECONFIG: inConfigs(
    'The new credentials do not work, so the previous credentials stay in use.',
    "Check `apiServer` and `clusterCA` in the agent's configuration.",
  ),
  STEP_FAILED: inConfigs(
    'Another step of the update did not succeed within `timeouts.step`.',
    'Remove the cause that the message names.',
  ),
} as const;

type Codes = typeof failureCodes;

export type FailureCodeOf<Mode> = {
  [Code in keyof Codes]: Codes[Code]['mode'] extends Mode | 'both' ? Code : never;
}[keyof Codes];
