#!/usr/bin/env bash
# Makes a release: deploy/release.sh 1.2.0 (docs/releasing.md). It commits and tags, and publishes nothing.
set -euo pipefail
cd "$(dirname "$0")/.."

refuse() {
  echo "release: $1" >&2
  exit 1
}

# Replaces a file by what a sed script makes of it. GNU and BSD differ on sed -i.
edit() {
  sed -E "$2" "$1" >"$1.new"
  mv "$1.new" "$1"
}

# The first version in each pom is Muster's: the root's own, or that of a module's parent.
set_version() {
  for pom in pom.xml */pom.xml raft-state-machine/*/pom.xml; do
    edit "$pom" "1,/<version>/s|<version>[^<]*<|<version>$1<|"
  done
}

version=${1:-}
number='(0|[1-9][0-9]*)'
[[ $# -eq 1 && $version =~ ^$number\.$number\.$number$ ]] || refuse "usage: deploy/release.sh MAJOR.MINOR.PATCH"
next=${BASH_REMATCH[1]}.${BASH_REMATCH[2]}.$((BASH_REMATCH[3] + 1))-SNAPSHOT
last=$(awk '/^## [0-9]/ { print $2; exit }' CHANGELOG.md)

[ -z "$(git status --porcelain)" ] || refuse "commit or remove your changes first"
git var GIT_COMMITTER_IDENT >/dev/null 2>&1 || refuse "set git's user.name and user.email first"
[ -z "$(git tag --list "v$version")" ] || refuse "the tag v$version exists"
[ "$(printf '%s\n' "$version" "$last" | sort -V | tail -1)" != "$last" ] || refuse "$version is not above the last release, $last"
awk '/^##? / { inside = $2 == "Unreleased" } inside && /^- / { found = 1 } END { exit !found }' CHANGELOG.md ||
  refuse "CHANGELOG.md lists nothing under Unreleased"

start=$(git rev-parse HEAD)
trap 'git checkout -q "$start" -- pom.xml "*/pom.xml" CHANGELOG.md; git reset -q "$start"; echo "release: failed; the files are as they were" >&2' EXIT
today=$(date -u +%Y-%m-%d)
set_version "$version"
edit pom.xml "s|(<project.build.outputTimestamp>)[^<]*|\1${today}T00:00:00Z|"
edit CHANGELOG.md "s|^## Unreleased$|&\\
\\
## $version - $today|"
# The commit comes first, because the build puts its id into the packages.
git commit -qam "Release $version"
mvn -B -q clean
.ci/run -Dsurface.record=this -Dsbom.phase=package

packages=deploy/target/packages
[ -f "$packages/muster-$version.cdx.json" ] || refuse "the build wrote no SBOM; Maven must be online for it"
cp "deploy/target/muster-$version.tar.gz" "$packages"
(cd "$packages" && shasum -a 256 muster* >SHA256SUMS)
# Later builds must offer programs all that this one does.
descriptor=raft-state-machine/src/test/resources/admin-api/$version.binpb
surface=cluster-tests/src/test/resources/surfaces/$version
cp raft-state-machine/target/admin-api.binpb "$descriptor"
cp cluster-tests/target/surface/this.txt "$surface.txt"
cp cluster-tests/target/surface/this.yaml "$surface.yaml"
trap - EXIT
git tag -a "v$version" -m "Muster $version"

set_version "$next"
git add "$descriptor" "$surface.txt" "$surface.yaml"
git commit -qam "Begin work after $version"
echo "Tagged v$version. Publish the files in $packages, and run: git push --follow-tags"
