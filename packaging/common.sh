# What the scripts of all systems share. They run at the top of the checkout.
#
# Two builds of one commit give the same bytes. So nothing here may depend on the folder,
# the clock, the user or the order in which a directory lists its files.
# shellcheck shell=bash
set -euo pipefail
shopt -s inherit_errexit 2>/dev/null || true # the bash of macOS lacks it
cd "$(dirname "${BASH_SOURCE[0]}")/.."
umask 022
export TZ=UTC GOFLAGS='-trimpath -buildvcs=false' GOAMD64=v1 GOARM=7 GOARM64=v8.0
# Older Macs lack C.UTF-8, and in a UTF-8 locale the tr of BSD refuses a licence in Latin-1.
if [ "$(uname -s)" = Darwin ]; then export LC_ALL=C; else export LC_ALL=C.UTF-8; fi
unset LDFLAGS GOOS GOARCH GOEXPERIMENT CC CGO_CFLAGS CGO_CPPFLAGS CGO_LDFLAGS GZIP ZIPOPT

VERSION=$(sed -n 's/^ *Version = "\(.*\)"/\1/p' FyneApp.toml)
COMMIT=$(.ci/commit)
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct)}
export VERSION SOURCE_DATE_EPOCH
LDFLAGS="-s -w -X main.commit=$COMMIT"

TOP=$PWD
PGO=$TOP/packaging/cpu.pgo # guides the compiler; `make profile` records it
DIST=$TOP/dist       # what people download
WORK=$TOP/build/dist # all on the way there
SBOM=$WORK/tertulia-$VERSION-sbom
mkdir -p "$DIST" "$WORK"

# fail SENTENCE ends the script.
fail() {
	echo "$*" >&2
	exit 1
}

# tool NAME ARGUMENT... runs a program that tools.mod pins.
tool() {
	local program
	program=$(cd "$TOP" && CGO_ENABLED=0 go tool -modfile=packaging/tools.mod -n "$1")
	"$program" "${@:2}"
}

# build_headless OS ARCH FILE builds the program without a window. It needs no library.
build_headless() {
	echo "Building the headless program for $1 on $2"
	CGO_ENABLED=0 GOOS=$1 GOARCH=${2%v7} go build -pgo="$PGO" -tags nogui -ldflags "$LDFLAGS" -o "$3" .
}

# list_parts PROGRAM NAME writes the bill of materials of a program. It ends up in the archive of all of them.
list_parts() {
	mkdir -p "$SBOM"
	tool cyclonedx-gomod bin -json -std -licenses -noserial -notimestamp -version "v$VERSION" -output "$SBOM/$2.cdx.json" "$1" 2>"$WORK/sbom.log" ||
		fail "$(cat "$WORK/sbom.log")"
}

# add_documents DIR PROGRAM... puts the texts that go with these programs into DIR.
add_documents() {
	mkdir -p "$1"
	cp -R README.md ARCHITECTURE.md CHANGELOG.md LICENSE docs "$1"
	chmod -R u+rw,go+rX,go-w "$1" # whatever umask the checkout was made with
	packaging/licences "${@:2}" >"$1/THIRD-PARTY.txt"
}

# fix_times DIR gives all files in DIR the time of the commit.
fix_times() {
	find "$1" -exec touch --no-dereference --date "@$SOURCE_DATE_EPOCH" {} +
}

# pack_tar DIR makes the archive dist/DIR.tar.gz.
pack_tar() {
	tar --directory "$(dirname "$1")" --sort=name --format=gnu --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX \
		--mtime "@$SOURCE_DATE_EPOCH" --create "$(basename "$1")" | gzip --no-name >"$DIST/$(basename "$1").tar.gz"
}
