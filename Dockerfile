# One image for the controller, the webhook, the conductor and the agent's installer: see
# docs/start/install.md.

# Every FROM names its platform, because buildah 1.33 would otherwise keep that of the stage before.
# It knows TARGETPLATFORM only if that is declared without a default. In BuildKit 0.12 such a
# declaration empties it, so its value is saved first.
ARG SAVED_PLATFORM=$TARGETPLATFORM
ARG TARGETPLATFORM

# To pull the base images from a mirror, or to pin them by digest, set these with --build-arg.
# BUILD_BASE is the image in which the programs are built, and BASE that of the finished image.
ARG BUILD_BASE
ARG BASE

# The defaults of those two. They are stages, because Dependabot updates an image only where FROM
# names it. As the default of an ARG, older versions of buildah would take a stage's name for that
# of an image.
FROM --platform=$BUILDPLATFORM docker.io/library/node:24.24.0-slim AS build-base
FROM --platform=${TARGETPLATFORM:-$SAVED_PLATFORM} docker.io/library/node:24.24.0-slim AS base

# Nothing of the target's platform runs here: the programs are plain JavaScript, and the agent is
# injected into a released Node.
FROM --platform=$BUILDPLATFORM ${BUILD_BASE:-build-base} AS build
WORKDIR /source
COPY . .
# Versions come from the lock file.
RUN pnpm="npx --yes $(node --print 'require("./package.json").packageManager')" \
  && $pnpm install --frozen-lockfile --ignore-scripts \
  && node --eval 'import("./scripts/stages/bundle.mjs").then(({ bundle }) => bundle()).then(process.exit)' \
  && $pnpm --filter @gardener-inplace-tools/image deploy --prod --ignore-scripts /app \
  && mkdir /app/bin \
  && ln -s ../node_modules/@gardener-inplace/cli/dist/bin.js /app/bin/kubectl-inplace \
  && ln -s ../node_modules/@gardener-inplace/controller/dist/bin.js /app/bin/gardener-inplace-controller \
  && ln -s ../node_modules/@gardener-inplace/admission/dist/bin.js /app/bin/gardener-inplace-admission
ARG TARGETARCH
RUN node node_modules/typescript/bin/tsc --build tools/agent-binary \
  && node tools/agent-binary/dist/main.js --arch "$TARGETARCH" --out /app/bin

# Nothing runs in this stage, so building for another platform needs no emulation.
FROM --platform=${TARGETPLATFORM:-$SAVED_PLATFORM} ${BASE:-base}
LABEL org.opencontainers.image.title="gardener-inplace" \
  org.opencontainers.image.description="In-place node updates: the controller, the webhook, the node agent and kubectl inplace" \
  org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /app /app
COPY LICENSE /app/
ENV PATH=/app/bin:$PATH
# By default, a container runs without root and writes no files.
USER 65532:65532
ENTRYPOINT []
CMD ["gardener-inplace-controller", "--help"]
