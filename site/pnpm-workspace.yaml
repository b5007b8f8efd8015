# A workspace with a lock file of its own, so that `npm start` and `npm test` install none of this.
pmOnFail: ignore
allowBuilds:
  esbuild: false
