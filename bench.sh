#!/usr/bin/env bash
# Measures the figures of BENCHMARKS.md and writes them into that page. Needs Linux and an otherwise idle machine.
#   ./bench.sh               everything: within an hour after the builds
#   ./bench.sh page outage   the named measurements; a wrong name lists the right ones
#   ./bench.sh --quick …     a short run that shows that they work; the page stays as it is
#   ./bench.sh --build       only builds. The benchmark and its peers are not in the solution
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1

# need PROGRAM [PACKAGE]: as root, installs a missing program from its Debian package; otherwise names it and exits.
need() {
  command -v "$1" >/dev/null && return
  if [ -n "${2:-}" ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    [ -n "${updated:-}" ] || { apt-get update -qq >/dev/null 2>&1 || true; updated=1; }
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2" >/dev/null 2>&1 && return
  fi
  echo "bench.sh: $1 is missing${2:+ (Debian package $2)}" >&2
  exit 2
}

# ShopWithoutRedis references the program, so that is built too.
for project in tests/DemoApp.Lab.Site bench/DemoApp.Bench bench/peers/NaiveShop bench/peers/ShopWithoutRedis; do
  dotnet build "$project" --configuration Release --verbosity quiet -clp:NoSummary
done
case "${1:-}" in
  --build) exit ;;
  --quick) export BENCH_QUICK=1 && shift ;;
esac

need redis-server redis-server
need redis-benchmark redis-tools
need wrk wrk
need chromium chromium
need node nodejs
need npm npm
need kubectl
express=bench/peers/ExpressShop
[ "$express/node_modules/.package-lock.json" -nt "$express/package-lock.json" ] ||
  (cd "$express" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error)
exec bench/DemoApp.Bench/bin/Release/net11.0/DemoApp.Bench "$@"
