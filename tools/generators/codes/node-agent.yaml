# Sections of docs/reference/codes.md. `Section` in ../src/pages/codes.ts describes the keys.

- heading: '## Why an update failed'
  intro: |
    `kubectl inplace explain NODE` shows why an update failed. A message from this project's node agent starts with one of these
    codes. A timeout that the controller reports has no such code, and neither has a message from gardener-node-agent. Remove the
    cause, then run `kubectl inplace retry NODE`. This project's agent writes the output of the update command to
    `/var/lib/gardener-inplace-node-agent/os-update.log` on the node.

    If a retry cannot start at once, the node stays cordoned meanwhile. Bring an unreachable node back before you retry.
    If the node's labels do not match the pool's selector anymore, restore them
    first. If the host has registered under another name, set the old name aside as `gone`.

    gardener-node-agent also retries by itself, unless the host has booted its previous OS version.

- heading: '### Failures in an InPlacePool'
  intro: |
    You must retry a failed `apply` even if `upToDate` succeeds, because the host may be half updated. If only the reboot did not
    happen, you can reboot the host yourself instead.
  table: pool failures
  codes:
    POOL_DELETED:
      meaning: The pool was deleted while the node was half updated or waited to reboot.
      fix: Check the host, then run `kubectl inplace release NODE --failed`.

- heading: "### Failures in a Shoot's pool"
  intro: |
    This project's node agent reports these codes when it applies an OperatingSystemConfig. The times are the defaults of its
    [`timeouts`](configuration.md#node-agent).
  table: config failures

- heading: '## Problems of the node agent'
  intro: |
    The node agent reports what keeps it from working in the Node's annotation `inplace.gardener.cloud/agent-problems`, and `kubectl
    inplace explain NODE` shows it. A problem disappears when its cause is gone.
  union: node-update/src/problems/problem.ts
  codes:
    REPORT_UNREADABLE:
      meaning: The annotation itself is malformed.
      fix: Read the agent's log on the node.

- heading: '## Problems in an OperatingSystemConfig'
  intro: |
    The node agent reports these codes when it cannot apply a config. `kubectl inplace validate` and `kubectl inplace config-secret`
    report problems that show in the file alone.
  codes:
    PARSE:
      meaning: The text is not YAML, or is not an OperatingSystemConfig with a `spec`.
      fix: Correct the content of the Secret.
    CONFIG_INVALID:
      meaning: A field has a value that the agent cannot apply.
      fix: Correct the field that the message names.
    FILE_MODE_DECIMAL:
      meaning: A file mode looks octal, but is read as a decimal number.
      fix: Write the mode like `0o644`, or `420` in JSON.
    FILE_MODE_UNSAFE:
      meaning: A file mode is read as a decimal number, and results in unsafe permissions.
      fix: Write the mode like `0o644`, or `420` in JSON.
    KUBELET_CONFIG_MISSING:
      meaning: The kubelet's configuration is not among the inline files.
      fix: Add the file.
    KUBELET_CONFIG_UNREADABLE:
      meaning: The kubelet's configuration cannot be parsed.
      fix: Correct the file.
    OS_COMMAND_MISSING:
      meaning: The config has no OS update command, so the agent cannot apply a change of the OS version.
      fix: Set `status.inPlaceUpdates.osUpdate.command`.
    OS_VERSION_MISSING:
      meaning: An OS update is unfinished, but the config names no OS version.
      fix: Add the version.
    OS_RELEASE_MISSING:
      meaning: The node has no `/etc/os-release`.
      fix: Restore the file.
    OS_VERSION_NOT_FOUND:
      meaning: '`/etc/os-release` has no version in `PRETTY_NAME` or `VERSION_ID`.'
      fix: Name the right field with `osVersionField` in the agent's configuration.
    OS_VERSION_INCOMPARABLE:
      meaning: The wanted OS version cannot be compared with the running version.
      fix: Check the format of both versions.
    SECRET_NAME_UNUSUAL:
      meaning: The roles from `kubectl inplace manifests` do not cover a Secret with this name.
      fix: Use the suggested name, or extend the roles.
    SECRET_LARGE:
      meaning: The Secret is too large for the annotation that `kubectl apply` writes.
      fix: Use `kubectl apply --server-side`.
    SECRET_TOO_LARGE:
      meaning: The config exceeds the 1 MiB that a Secret can hold.
      fix: Take large files from an image, with `imageRef`.

- heading: '## Errors when installing the node agent'
  intro: |
    The commands that install, upgrade and uninstall the agent print these codes. With the Helm chart, they are in the log of the
    DaemonSet's init container.
  codes:
    KUBECONFIG_NOT_FOUND:
      meaning: The host has no kubeconfig at the expected paths. Nothing was installed.
      fix: Set `agent.kubeconfig` in the chart, or `kubeconfig` in the agent's configuration, to the kubelet's kubeconfig.
    SELF_HOSTED_CONTROL_PLANE:
      meaning: The node runs the control plane of a self-hosted Shoot. Nothing was changed.
      fix: Keep gardener-node-agent on this node.
    FILE_UNWRITABLE:
      meaning: A file cannot be written.
      fix: Run the command as root, and check that the file system is writable and has space.
    INSTALLER_RUNNING:
      meaning: Another installer is running, or the agent is beginning an update.
      fix: Wait for it to end.
    UPDATE_IN_PROGRESS:
      meaning: An update may be running on the node. Nothing was changed.
      fix: Try again when the update has finished.
    NOT_INSTALLED:
      meaning: The command needs an installed agent, and found none.
      fix: Run `install` instead.
    CONFIG_MISSING:
      meaning: No configuration of gardener-node-agent was found.
      fix: Pass a file with `--config`.
    CHECK_FAILED:
      meaning: The new executable failed its self-check. Nothing was changed.
      fix: Check the configuration, and that programs may run from that directory.
    OTHER_MODE_INSTALLED:
      meaning: The installed agent and the new configuration differ in `inPlacePools`.
      fix: Run `uninstall` first.
    SWITCH_FAILED:
      meaning: The new agent did not start, or did not stay up for 5 seconds. The installer restores the previous executable, configuration and unit.
      fix: Read the unit's log with `journalctl`, then run the command again.
    RECORD_UNREADABLE:
      meaning: The saved copy of gardener-node-agent's setup, which `uninstall` restores, is damaged or missing.
      fix: >-
        If the file is damaged, remove it. If it is missing, let the agent apply a config first, or add `--force` to leave the node
        without any agent.
    IMAGE_PULL_FAILED:
      meaning: '`uninstall` cannot download gardener-node-agent. Nothing was changed.'
      fix: Try again, or add `--force` to restore what the node had before `install`.
