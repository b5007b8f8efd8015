namespace: shoot--dev--demo
policy:
  loadBalancerDelay: 2m
  window: Mon-Thu 22:00-04:00
