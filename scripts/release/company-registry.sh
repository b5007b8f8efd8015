# The lines of "Publish to your company's registry" in docs/start/install.md. company-registry.mjs
# runs one block at a time.
case "$1" in
publish)
  for package in packages/*/; do npm pkg set version="${VERSION:?}" --prefix "$package"; done
  npm run pack
  git restore 'packages/*/package.json'
  for tarball in ./tarballs/*-"$VERSION".tgz; do
    npm publish "$tarball" --@gardener-inplace:registry="${REGISTRY:?}"
  done
  ;;
pnpm)
  printf '\n@gardener-inplace:registry=%s\n' "${REGISTRY:?}" >> .npmrc &&
    pnpm add "@gardener-inplace/worker-pool@$VERSION"
  ;;
npm)
  printf '\n@gardener-inplace:registry=%s\n' "${REGISTRY:?}" >> .npmrc &&
    npm install "@gardener-inplace/worker-pool@$VERSION"
  ;;
*) exit 1 ;;
esac
