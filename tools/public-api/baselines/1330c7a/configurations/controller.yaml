namespace: shoot--dev--demo
policy:
  window:
    - days: [Mon, Tue, Wed, Thu, Fri, Sat, Sun]
      start: '22:00'
      end: '04:00'
  timeZone: Europe/Berlin
  excludedDays: ['2026-12-31', '2026-12-24/2026-12-26']
  expectedNodeDuration: 15m
  canary: 2
  soak: 1h30m
  pauseBetweenWaves: 90s
  stopAfterFailures: 2
  waitForPods: true
  podHoldTimeout: 0s
  order: zone-by-zone
  drainTimeout: 1h
  updateTimeout: 20m
  healthTimeout: 10m
---
namespace: shoot--dev--demo
policy:
  window: shoot
---
namespace: shoot--dev--demo
policy:
  window: { start: '22:00', end: '04:00' }
