#!/usr/bin/env bash
# Builds an archive that runs without .NET into dist/, with its SHA-256 checksum, and prints its path.
# Usage: ./release.sh linux-x64|linux-arm64|osx-arm64|win-x64
# It runs on Linux for all four, and needs the .NET SDK, Node.js, and zip for Windows.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

runtime=${1:-}
case "$*" in
  linux-x64 | linux-arm64 | osx-arm64) suffix="" format=tar.gz ;;
  win-x64) suffix=.exe format=zip ;;
  *) echo "Usage: ./release.sh linux-x64|linux-arm64|osx-arm64|win-x64" >&2; exit 2 ;;
esac

version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' Directory.Build.props)
patch=$(supply/newest-dotnet.sh "$runtime")
name=demoapp-$version-$runtime
archive=$name.$format
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# A restore for one runtime adds it to the lock files, so these go to obj/. notices.mjs compares the result with the committed lock file.
# The libraries of an earlier Release build are reused. DEMO001 means that the charts are missing.
dotnet publish src/DemoApp --runtime "$runtime" --self-contained --output "$work/$name" --verbosity quiet -warnAsError:DEMO001 \
  -p:RuntimeFrameworkVersion="$patch" -p:PublishReadyToRun=true -p:NuGetLockFilePath=obj/release.lock.json >&2

mv "$work/$name/DemoApp$suffix" "$work/$name/demoapp$suffix"
cp src/DemoApp/Tool.md "$work/$name/README.md"
node supply/notices.mjs "$work/$name"

mkdir -p dist
dist=$PWD/dist
cd "$work"
if [ "$format" = zip ]; then
  zip --quiet --recurse-paths "$archive" "$name"
else
  tar --create --gzip --owner=0 --group=0 --file "$archive" "$name"
fi
sha256sum "$archive" >"$archive.sha256"
mv "$archive" "$archive.sha256" "$dist"
echo "$dist/$archive"
