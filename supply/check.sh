#!/usr/bin/env bash
# Checks the dependencies of a release: supply/licences.md must list them all. Known vulnerabilities are reported, but fail nothing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_UI_LANGUAGE=en
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

parts() {
  node supply/sbom.mjs
  git diff --quiet -- supply/licences.md || { echo "supply/licences.md was not up to date: commit it as it is now"; return 1; }
}

weaknesses() {
  if dotnet list src/DemoApp package --vulnerable --include-transitive >"$work/nuget" 2>&1; then
    grep -E '^ +>' "$work/nuget" || echo "NuGet: no weakness known to the sources of packages"
  else
    echo "NuGet: not asked, the list of weaknesses cannot be reached"
  fi
  local code=0
  npm audit --omit=dev >"$work/npm" 2>&1 || code=$?
  if [ "$code" = 0 ]; then echo "npm: no known weakness"
  elif grep -q 'audit endpoint returned an error\|ENOTFOUND\|EAI_AGAIN\|ECONNREFUSED' "$work/npm"; then echo "npm: not asked, the list of weaknesses cannot be reached"
  else tail -n 20 "$work/npm"; fi
}

for check in "${@:-parts weaknesses}"; do for one in $check; do echo "== $one"; "$one"; done; done
