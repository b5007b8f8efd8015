# Sections of docs/reference/codes.md. `Section` in ../src/pages/codes.ts describes the keys.

- heading: '## Errors of the plugin'
  intro: |
    A command of `kubectl inplace` that fails prints a code, the place, the cause and a line of help. A command can also fail with a
    [reason code](#why-a-node-or-pool-waits), such as `NODES_FAILED`.

- heading: '### Commands and clusters'
  codes:
    USAGE:
      meaning: A command, flag or argument is wrong.
      fix: Run the command with `--help`.
    ACCESS_MISSING:
      meaning: You lack an RBAC permission that the command needs.
      fix: Ask for the permission that the message names.
    POOL_UNKNOWN:
      meaning: No pool has this name.
      fix: List the pools with `kubectl inplace status`.
    NODE_UNKNOWN:
      meaning: The node does not exist, or is in no pool that fits the command.
      fix: Check the name of the node.
    SHOOT_UNKNOWN:
      meaning: The Shoot was not found.
      fix: Check the name and `-n`. Use the kubeconfig of the garden, not that of the Shoot.
    PROFILE_UNKNOWN:
      meaning: The Shoot's CloudProfile was not found, or Gardener has not merged it with its parent yet.
      fix: Pass it with `--cloudprofile`, or try again.
    PROFILE_IN_USE:
      meaning: A pull request deletes a profile that a Shoot or a NamespacedCloudProfile still uses.
      fix: Keep the profile. If it only leaves the repository, pass it with `--cloudprofile`.
    NO_MACHINES:
      meaning: The command needs MachineDeployments, and this cluster has none.
      fix: Use the kubeconfig of the seed. Without access to the seed, follow the help of the error.
    NOT_MANUAL:
      meaning: '`select` or `roll` was given an automatic pool, or `roll` was given a pool that does not belong to a Shoot.'
      fix: Follow an automatic pool with `kubectl inplace status`. In a manual InPlacePool, use `kubectl inplace select`.
    NO_CANDIDATE:
      meaning: '`select` was given a node that is up to date, that is not labeled as needing an update yet, or that gardenlet updates.'
      fix: If you have just changed the pool, try again in a moment. Otherwise, run `kubectl inplace explain NODE`.
    NOT_FAILED:
      meaning: '`retry` was given a node whose update has not failed.'
      fix: Run `kubectl inplace explain NODE`.
    REQUEST_REFUSED:
      meaning: '`request` was given a node that no InPlacePool can update on request, or `--undo` came after the end of the drain.'
      fix: Follow the help in the message.
    NOT_SUPPORTED:
      meaning: The program that runs the pool with `runNodeRollout` does not support this command, or `hold --cancel-drain` was given a node that Gardener drains.
      fix: Follow the help in the message.
    NOT_CONFIRMED:
      meaning: The command needs your confirmation, and did not get it.
      fix: Without a terminal, add `--yes`.
    POLICY_INVALID:
      meaning: The policy is invalid, or has a field that this pool does not allow.
      fix: Correct the [field](policy.md) that the message names.
    NOT_A_NODE:
      meaning: '`set-aside` was given a workload with a reason that applies only to nodes.'
      fix: Use `--because accepted`.
    NOT_IN_SERVICE:
      meaning: '`set-aside --because accepted` was given a node that is out of service or still needs an update.'
      fix: Use `--because repair` or `--because gone`.
    UPDATE_RUNNING:
      meaning: '`set-aside` or `retry` was given a node whose update is still running, or `hold --cancel-drain` one whose update has been ordered or has begun before.'
      fix: Wait until the update has finished or failed.
    TOO_MANY_SET_ASIDE:
      meaning: The pool already has the maximum number of nodes set aside.
      fix: Undo `set-aside` for some nodes.
    STATE_UNKNOWN:
      meaning: '`status --wait` cannot tell whether a pool is complete.'
      fix: Check the pool's name, and that its controller is running.
    TIMED_OUT:
      meaning: '`status --wait` reached its timeout.'
      fix: Run it again, or look for the cause with `kubectl inplace explain`.
    SERVER:
      meaning: "Shown in place of a rule's id: the garden's API server refused the Shoot."
      fix: Correct what the server's message names.
    UNEXPECTED:
      meaning: The plugin has a bug.
      fix: Report it, with the command that you ran.

- heading: '### Input files'
  codes:
    FILE_UNREADABLE:
      meaning: The file cannot be read.
      fix: Pass a readable file, or `-` for standard input.
    NOT_TEXT:
      meaning: The file is neither UTF-8 nor UTF-16 with a byte order mark.
      fix: Save the file as UTF-8, or unpack it if it is compressed.
    NOT_YAML:
      meaning: The file is not valid YAML or JSON.
      fix: Correct the syntax.
    NO_OBJECT:
      meaning: The files or the cluster lack the objects that the command is about, such as nodes or pools.
      fix: Check the path, or `-n` and `--context`. For a policy with only defaults, write `{}`.
    NOT_RENDERED:
      meaning: A Helm chart, a kustomization, Flux or Argo CD can change the objects that the command needs.
      fix: Pass the objects as that tool renders them.
    NOT_AN_OBJECT:
      meaning: The file has a list or a single value where an object is expected.
      fix: Pass a Kubernetes object.
    SEVERAL_OBJECTS:
      meaning: The command needs one object, and several match.
      fix: Pass only one, or add its name and namespace.
    WRONG_KIND:
      meaning: The object has another `kind` than the command needs.
      fix: Pass the kind that the message names.
    STRUCTURE:
      meaning: A field is missing or has the wrong type.
      fix: List all errors of the file with `kubectl inplace validate`.
    NO_POD:
      meaning: The file has neither a Pod nor a pod template.
      fix: Pass a Pod, or a workload such as a Deployment.
    NO_PODS:
      meaning: The files for `drain-check` contain no Pod on the nodes to check.
      fix: Export the pods too.
    TOO_LARGE:
      meaning: An object, a policy or a configuration is too large, or the objects do not fit into memory.
      fix: Check the path, export fewer objects, or set `NODE_OPTIONS=--max-old-space-size` to the value in the message.

- heading: '### Requests to the API server'
  intro: |
    If a request fails, the code is the `reason` that Kubernetes gave, such as `Unauthorized`, `Forbidden`, `NotFound` or `Conflict`.
    The client adds these reasons of its own. In the libraries, they are the `reason` of a `KubeError`.
  codes:
    ClientConfiguration:
      meaning: The kubeconfig cannot be used.
      fix: Correct it, or pass another with `--kubeconfig`.
    ClientCredentials:
      meaning: The credentials could not be loaded.
      fix: Check the user in the kubeconfig, and its credential plugin.
    ClientRequest:
      meaning: The request is invalid, and was not sent.
      fix: Correct what the message names.
    ClientResponse:
      meaning: The response is not JSON, or is too large.
      fix: Check the server's address and any proxy.
    ClientAborted:
      meaning: The caller canceled the request.
    ClientClosed:
      meaning: The client has been closed.
    ClientNetwork:
      meaning: The connection to the server failed.
      fix: Check the server's address and any proxy.
    ClientTimeout:
      meaning: The server did not answer in time.
      fix: Check the server, or raise `--request-timeout`.

- heading: '## Why a program exits'
  intro: |
    The controller, the webhook, the node agent and `kubectl inplace roll` print these codes when they cannot start or continue.
  codes:
    ARGUMENTS_INVALID:
      meaning: The command line is wrong.
      fix: Run the program with `--help`.
    CONFIG_UNREADABLE:
      meaning: The configuration file cannot be read, is larger than 1 MiB, or has an unsupported encoding.
      fix: Check the path after `--config`, and save the file as UTF-8.
    CONFIG_NOT_YAML:
      meaning: The configuration file is not valid YAML.
      fix: Correct the syntax.
    CONFIG_INVALID:
      meaning: A key of the configuration, or an option of a library function, is unknown, missing or invalid.
      fix: Correct the [key](configuration.md) that the message names.
    FILE_UNREADABLE:
      meaning: A file that the program needs cannot be read.
      fix: Check that the file exists and is readable.
    CERTIFICATE_INVALID:
      meaning: The certificate or its key cannot be used.
      fix: Use a certificate and its matching key, both in PEM format.
    PORT_UNUSABLE:
      meaning: The program cannot listen on a port.
      fix: Use another port.
    ACCESS_MISSING:
      meaning: The program lacks RBAC permissions.
      fix: Grant the permissions that the message lists.
    LEASE_MISSING:
      meaning: The pool's Lease does not exist, and the program may not create it.
      fix: Create an empty Lease with the command in the message. Argo CD does not sync the Lease in the manifests.
    RIVAL_CONTROLLER:
      meaning: machine-controller-manager works on the same machines as this project's controller.
      fix: Stop one of the two.
    AGENT_RUNNING:
      meaning: Another agent is running on the node with the same `root`.
      fix: Stop the other agent first.
    START_FAILED:
      meaning: Any other failure at startup, such as a webhook that cannot fill its caches in time.
      fix: Read the program's log.
