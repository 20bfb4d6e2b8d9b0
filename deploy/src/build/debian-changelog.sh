#!/bin/sh
# Writes the changelog that a Debian package must have. Arguments: the version, the maintainer, the time of the build, and the file.
set -eu
time="${3%T*} 00:00:00"
# GNU's date, or else BSD's.
date=$(date -u -R -d "$time" 2>/dev/null || date -u -R -j -f '%F %T' "$time")

gzip -9n >"$4" <<END
muster ($(echo "$1" | sed 's/-SNAPSHOT/~snapshot/')) unstable; urgency=medium

  * The changes are listed in /usr/share/doc/muster/CHANGELOG.md.

 -- $2  $date
END
