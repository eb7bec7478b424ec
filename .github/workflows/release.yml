# Publishes the manual and the package repositories of the latest release as one site. The repositories were signed by
# dist/packaging/release, so this workflow has no key.
name: Release

on:
  release:
    types: [released]
  workflow_dispatch:

permissions:
  contents: read

concurrency: pages

jobs:
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    container: debian:12
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - run: |
          apt-get update -q
          apt-get install -yq --no-install-recommends ca-certificates gh git gpg gpgv mkdocs mkdocs-material
      # Not the release of the event: an older one would take the newer packages off the site.
      - id: latest
        run: |
          tag=$(gh release view --json tagName --jq .tagName)
          echo "tag=$tag" >> "$GITHUB_OUTPUT"
      - uses: actions/checkout@v4
        with:
          ref: ${{ steps.latest.outputs.tag }}
      - run: git config --global --add safe.directory '*'
      - run: docs/build-site "$PWD/target/site"
      - name: Add the repositories
        working-directory: target
        env:
          TAG: ${{ steps.latest.outputs.tag }}
        # The signature finds a broken upload here. Whether the key is the right one, each node checks itself.
        run: |
          gh release download "$TAG" --pattern 'repositories.tar*'
          tar -xf repositories.tar --no-same-owner -C site
          gpg --dearmor < site/quorate.asc > key.gpg
          gpgv --keyring ./key.gpg repositories.tar.asc repositories.tar
      - uses: actions/upload-pages-artifact@v3
        with:
          path: target/site

  deploy:
    needs: site
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
