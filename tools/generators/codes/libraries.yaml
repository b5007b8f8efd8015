# Sections of docs/reference/codes.md. `Section` in ../src/pages/codes.ts describes the keys.

- heading: '## Codes of the libraries'
  intro: |
    The [libraries](../libraries/overview.md) return these codes, usually with a `detail` that describes the case. Show `detail` for
    any code that your program does not know.

- heading: '### Why a version cannot be chosen'
  intro: |
    `versionChoices` of `@gardener-inplace/validation` gives these reasons for a version that a Shoot may not get.
    `planUpdatePath` reports [rules](rules.md#update-paths) instead.
  union: validation/src/form/reasons.ts

- heading: '### Why there are no versions to choose from'
  intro: |
    `versionChoices` reports these problems with its input.
  codes:
    SHOOT_UNREADABLE:
      meaning: A Shoot is missing, has no `spec` or has a field of the wrong type, or `old` is another Shoot.
      fix: Pass the whole Shoot.
    NO_POOL:
      meaning: The Shoot has no pool with this name.
      fix: Check the name.
    NO_PROFILE:
      meaning: The CloudProfile is missing or lists no versions.
      fix: Pass the whole CloudProfile.
    WRONG_PROFILE:
      meaning: The Shoot uses another profile, or the profile is an unmerged NamespacedCloudProfile.
      fix: Pass the Shoot's profile, merged with `mergeCloudProfile` if it is namespaced.
    PROFILE_UNREADABLE:
      meaning: A list of versions in the CloudProfile is empty or has the wrong type.
      fix: Correct the list that `detail` names.
    VERSION_OPEN:
      meaning: The manifest leaves a version for the server to fill in.
      fix: Set the version, or pass the Shoot as the server stores it.

- heading: "### Progress of a Shoot's update"
  intro: |
    `updateProgress` of `@gardener-inplace/validation` gives a Shoot and each of its pools one of these codes.
  table: progress

- heading: '### Why maintenance changes a version'
  intro: |
    `@gardener-inplace/validation` gives these reasons when it predicts Gardener's next maintenance.
  codes:
    autoUpdate:
      meaning: Automatic updates are turned on, and a newer version is available.
    expired:
      meaning: The current version has expired.
    notOffered:
      meaning: The CloudProfile does not list the current version for this pool, which counts as expired.

- heading: '### Values that cannot be parsed'
  intro: |
    The parsers of `@gardener-inplace/api` return these errors, and the other libraries pass them on.
  codes:
    VERSION_UNPARSABLE:
      meaning: The value is not a version such as `1.36.2`.
    VERSION_OPERATOR_UNKNOWN:
      meaning: The operator is not one of `<`, `<=`, `>`, `>=` and `=`.
    DURATION_UNPARSABLE:
      meaning: The value is not a duration such as `20m` or `1h30m`.
    DURATION_OUT_OF_RANGE:
      meaning: The duration is too large, or its text is too long.
    QUANTITY_UNPARSABLE:
      meaning: The value is not a Kubernetes quantity such as `100m` or `2Gi`.
    QUANTITY_OUT_OF_RANGE:
      meaning: The quantity is out of range, or its text is too long.
    INT_OR_PERCENT_UNPARSABLE:
      meaning: The value is neither an integer nor a percentage such as `25%`.
    INT_OR_PERCENT_OUT_OF_RANGE:
      meaning: The number is out of range, or its text is too long.
    TOTAL_INVALID:
      meaning: The total that a percentage refers to is not a non-negative integer.

- heading: '### Node state and rollouts'
  intro: |
    `@gardener-inplace/node-state` and `@gardener-inplace/rollout` return these errors. The functions that check a policy or set a
    node aside return the same codes as [the plugin](#commands-and-clusters).
  codes:
    EVENT_NOT_ALLOWED:
      meaning: "`transitionNode` got an event that the node's [phase](state-machine.md) does not allow."
      fix: Send one of the events in `allowed`.
    MARKS_IN_THE_WAY:
      meaning: A missing cordon, or other labels or annotations, would keep the node from reaching the next phase. Or its success is for another target.
      fix: Follow the error's `help`.
    LEASE_UNREADABLE:
      meaning: The description of a pool under `runNodeRollout`, which is stored on its Lease, is damaged.
      fix: Restart the pool's program.

- heading: '### Declared features'
  intro: |
    `@gardener-inplace/declared-features` returns these errors and reasons.
  codes:
    FEATURE_UNKNOWN:
      meaning: The name is not a registered feature.
    LIST_NOT_SORTED:
      meaning: The list of features is not sorted, or repeats a name.
    SIZE_MISMATCH:
      meaning: Two feature sets have different sizes, so they cannot be compared.
    TARGET_VERSION_MISSING:
      meaning: No target version was passed.
    PREDICATE_FAILED:
      meaning: The function that decides whether a pod needs a feature has thrown an error.
    WRONG_KIND:
      meaning: A promise, text, a list or another kind was passed in place of a pod or a node.
    FIELD_DROPPED:
      meaning: The pod or node comes from a class of client-node that drops a field that the answer needs.
    NODE_MISSING:
      meaning: Features are required, but no node was passed.
    PodFeatureUnsupported:
      meaning: The kubelet rejects a pod, because the node lacks a feature that the pod needs.
    FailedNodeDeclaredFeaturesCheck:
      meaning: The reason of the kubelet's Event when a changed pod needs a feature that the node lacks.
    no-node:
      meaning: After a planned change, no node can run the pod.
    tied:
      meaning: After a planned change, the pod's node cannot run the pod, and a DaemonSet pod or static pod cannot move.

- heading: '### Worker pools'
  intro: |
    `@gardener-inplace/worker-pool` returns these errors, and those for an
    [OperatingSystemConfig](#problems-in-an-operatingsystemconfig).
  codes:
    NO_SHOOT:
      meaning: The Shoot is missing, or is a promise, text, a list or another kind.
    WRONG_KIND:
      meaning: A pool, Worker or OperatingSystemConfig is missing, or is a promise, text, a list or another kind.
    WRONG_PROFILE:
      meaning: The profile is empty or unreadable, or is not the one that the Shoot names.
    NO_AGENT_SECRET_NAME:
      meaning: The worker pool has no `nodeAgentSecretName`.
    OS_VERSION_UNKNOWN:
      meaning: The version of the running operating system was not passed.
    BASE64_MALFORMED:
      meaning: The value is not base64.
    TIME_UNPARSABLE:
      meaning: The value is not an RFC 3339 time such as `2024-05-01T10:00:00Z`.
    TEXT_EXPECTED:
      meaning: The value is not a string. In YAML, it needs quotes.
    LIST_EXPECTED:
      meaning: The value is not a list of strings.
    COUNT_EXPECTED:
      meaning: The value is not a non-negative integer.
    BUDGET_EXPECTED:
      meaning: The value is neither a non-negative integer nor a percentage.

- heading: '### What Gardener waits for'
  intro: |
    `@gardener-inplace/worker-pool` lists these codes in `waitsFor` while Gardener would not consider a MachineDeployment rolled out.
  codes:
    UNHEALTHY:
      meaning: The MachineDeployment fails Gardener's health check.
    NO_NEW_SET:
      meaning: No MachineSet has the new machine class yet.
    NOT_UPDATED:
      meaning: Some machines are not updated yet.
    UNAVAILABLE:
      meaning: More machines are unavailable than are preserved for inspection.
    MID_UPDATE:
      meaning: A machine is being updated.
    MACHINE_FAILED:
      meaning: A machine has failed.

- heading: '### YAML errors'
  intro: |
    A `YamlError` of `@gardener-inplace/kube-runtime` has one of these codes.
  codes:
    SYNTAX:
      meaning: The text is not valid YAML, or has a value that a Kubernetes object cannot have.
    REPEATED_KEY:
      meaning: A key appears twice in one map.
    ALIAS:
      meaning: An alias cannot be expanded, for example because it has no anchor. A string that starts with `*` needs quotes.
    TOO_DEEP:
      meaning: The YAML is nested too deeply.
    SEVERAL_DOCUMENTS:
      meaning: The text has several documents where one is expected.
