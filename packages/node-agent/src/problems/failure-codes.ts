// Why an update fails, in both modes of the agent. The manual's table is generated from this one.

const inConfigs = (meaning: string) => ({ mode: 'config', meaning }) as const;
const inPools = (meaning: string) => ({ mode: 'pool', meaning }) as const;

export const failureCodes = {
  KUBELET_UNHEALTHY: { mode: 'both', meaning: 'The kubelet does not stay up, shows no life, or reports old versions' },
  PREPARE_FAILED: inPools('`prepare` failed or timed out'),
  APPLY_FAILED: inPools('`apply` failed or timed out, or the node was no longer drained'),
  PREPARE_INTERRUPTED: inPools('A signal or a reboot ended `prepare` three times'),
  APPLY_INTERRUPTED: inPools('A signal or a reboot ended `apply` three times'),
  NOT_REBOOTED: inPools('No reboot or scheduled shutdown came in time, or before an uncordon'),
  STILL_OUTDATED: inPools('`upToDate` still exits with 1; the boot loader may have fallen back'),
  HOST_STATE_UNKNOWN: inPools('`upToDate` gave neither 0 nor 1 during the update'),
  UPDATE_DOES_NOT_LAST: inPools('A third request in a row, each within an hour or two intervals'),
  JOURNAL_LOST: inPools('The journal does not show how far the update came'),
  OS_UPDATE_FAILED: inConfigs('The OS update command failed, and no reboot followed within 30 seconds'),
  OS_UPDATE_RETRIES_EXHAUSTED: inConfigs('It reported "network problems" for 5 minutes, or was killed three times'),
  OS_NOT_REBOOTED: inConfigs('It succeeded, but no reboot followed within 15 minutes'),
  OS_ROLLED_BACK: inConfigs('The machine booted the old version, even minutes later'),
  KUBELET_WITHOUT_CERTIFICATE: inConfigs("The kubelet's request was not signed in time. Approve it"),
  NO_BOOTSTRAP_KUBECONFIG: inConfigs('The kubelet needs a bootstrap token; its certificate was not removed'),
  BAD_KUBECONFIG: inConfigs('The new credentials fail, so the old stay. Check `apiServer`, `clusterCA`'),
  STEP_FAILED: inConfigs('Another step did not succeed within `timeouts.step`'),
} as const;

type Codes = typeof failureCodes;

export type FailureCodeOf<Mode> = { [Code in keyof Codes]: Codes[Code]['mode'] extends Mode | 'both' ? Code : never }[keyof Codes];
