# Leaves the node gpu-2 of the playground failed, with the cause fixed, so that a page can retry it.
kubectl label node gpu-2 playground/broken=true
kubectl inplace select gpu-2 --yes
until [[ $(kubectl inplace explain gpu-2) == *'pool gpu: Failed'* ]]; do sleep 1; done
kubectl label node gpu-2 playground/broken-
