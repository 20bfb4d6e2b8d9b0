#!/usr/bin/env bash
# build-release.sh REF [MAVEN'S OPTIONS] builds a commit of this repository, unless that was done before, and prints the directory of
# its distribution. The REF `last` is the newest release before HEAD.
set -euo pipefail
cd "$(dirname "$0")/.."
last_without_tag=254bfd8e

ref=$1
shift
if [ "$ref" = last ]; then
  ref=$(git tag --list 'v[0-9]*' --merged=HEAD --no-contains=HEAD --sort=-v:refname | sed -n 1p)
  ref=${ref:-$last_without_tag}
fi
commit=$(git rev-parse --verify "$ref^{commit}")
home=$PWD/cluster-tests/target/previous-release/$commit

if [ ! -d "$home" ]; then
  mkdir -p "$(dirname "$home")"
  source=$(mktemp -d "$home-XXXX")
  trap 'rm -rf "$source"' EXIT
  git archive "$commit" | tar -x -C "$source"
  # The first releases lack -Dquick. Error Prone has checked their code before, and takes most of the time.
  # A newer JDK has warnings that they did not know.
  sed -i.checked 's|<arg>-Xplugin:ErrorProne[^<]*</arg>||; s|<arg>-Werror</arg>||' "$source/pom.xml"
  (cd "$source" && mvn -B -q -pl deploy -am -Dquick -Dmaven.test.skip -DskipPackages "$@" package >&2)
  echo >&2 # Maven leaves a colour code on its last line, which would become part of the directory's name
  mv "$source"/deploy/target/muster-*/muster-* "$home"
fi
echo "$home"
