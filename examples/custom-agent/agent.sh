#!/bin/sh
# The agent of GEP-0031: it waits until its node is marked ready, runs a command, and sets a label.
# Usage: agent.sh NODE COMMAND...   The command gets the target as its last argument.
set -u
node=${1:?usage: agent.sh NODE COMMAND...}
shift
: "${1:?usage: agent.sh NODE COMMAND...}"

prefix=node.machine.sapcloud.io
labels='.metadata.labels.node\.machine\.sapcloud\.io'
notes='.metadata.annotations.inplace\.gardener\.cloud'
answered=

while sleep "${PAUSE_SECONDS:-5}"; do
  # One request, so that all values belong to one version of the Node.
  fields=$(kubectl get node "$node" --request-timeout=10s --output "jsonpath=\
{.metadata.resourceVersion}|{.spec.unschedulable}|\
{$labels/ready-for-update}|{.status.conditions[?(@.type=='InPlaceUpdate')].reason}|\
{$labels/update-successful}{$labels/update-failed}{$labels/update-result}|\
{$notes/ready-since}|{$notes/target}") || continue
  IFS='|' read -r version cordoned ready reason shown since target <<END
$fields
END
  [ "$cordoned" = true ] && [ -z "$shown" ] || continue
  [ -n "$ready" ] || [ "$reason" = ReadyForUpdate ] || continue

  # The update runs once for each ready mark. If the label cannot be set, only that is repeated.
  if [ "$answered" != "$since $target" ]; then
    if "$@" "$target"; then result=successful; else result=failed; fi
    answered="$since $target"
  fi
  if [ -n "$ready" ]; then label="update-$result=true"; else label="update-result=$result"; fi
  kubectl label node "$node" "$prefix/$label" --resource-version="$version" --request-timeout=10s && answered=
done
