#!/usr/bin/env bash
# Builds, runs the tests, and ends with "N passed, N failed".
#   ./test.sh                 the quick tier: needs only the .NET SDK
#   ./test.sh --all           both tiers and the linters; as root on Debian it installs the tools they need,
#                             and with micromamba it installs kubectl, Kubernetes, etcd and Redis 8 into .tools/
#   ./test.sh --windows       the quick tier as Windows programs under Wine, without tests/wine-exclusions.txt
#   ./test.sh --coverage      the coverage of src/DemoApp by both tiers of tests/DemoApp.Tests
#   ./test.sh Operations      both tiers of one area: the folders of that name in the unit test projects, or js
#   ./test.sh EndToEnd/Pages  the end-to-end tests of one folder
# test-output/ keeps the logs of the programs under test, and each result with its time as trx.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit
export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_UI_LANGUAGE=en
# Compilers and tested programs live for seconds, so collecting profiles for the JIT costs more time than it saves.
export DOTNET_TieredPGO=0
# Many .NET processes share the cores, so an idle thread that spins takes time from the others.
export DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
export DEMOAPP_ARCHIVE
units=(DemoApp.Tests DemoApp.Tester.Tests DemoApp.Lab.Tests DemoApp.Lab.KubeApi.Tests DemoApp.Lab.Database.Tests)
stories=DemoApp.EndToEnd
results=$(mktemp -d)
trap 'mkdir -p test-output && cp "$results"/*.trx test-output/ 2>/dev/null; rm -rf "$results"' EXIT
passed=0 failed=0 skipped=0
configuration=Debug tier=Full
# A test that takes longer counts as hung. One test may wait for repeated runs of demoapp test, or run all cells of a matrix scenario.
max_seconds=1200
prefix=${DEMOAPP_TOOLS:-$PWD/.tools}
# The pinned kubectl comes first. Its neighbours stay off the PATH, because they would hide the system's Python and redis-server.
# Debian has nginx and HAProxy in /usr/sbin, which only root has on the PATH.
export PATH=$prefix/kubectl:$PATH:/usr/sbin
# A user's kuberc would change the defaults of kubectl.
export KUBERC=off

finish() {
  local tail=""
  [ "$skipped" = 0 ] || tail=", $skipped skipped"
  # The names come last, because a CI log may keep only its end.
  [ "$failed" = 0 ] || grep -hsE '\[FAIL\]|^ *not ok|^test\.sh: ' "$results"/*.log | sed $'s/\e\\[[0-9;]*m//g' | cut -c 1-200 | head -n 20
  echo "$passed passed, $failed failed$tail"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
  exit
}

fail() { # what -> one failure that no test project counts
  echo "test.sh: $1" | tee -a "$results/failures.log"
  failed=$((failed + 1))
}

skip() { # number of tests, reason -> counts them as skipped; in the full tier with CI=true, as a failure
  if [ "${CI:-}" = true ] && [ "$tier" = Full ]; then
    fail "$2"
  else
    echo "$1 skipped: $2"
    skipped=$((skipped + $1))
  fi
}

need() { # program, Debian package -> there afterwards, or said why not
  command -v "$1" >/dev/null && return
  if [ -n "${2:-}" ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    [ -n "${updated:-}" ] || { apt-get update -qq >/dev/null 2>&1; updated=1; }
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2" >"$results/apt.log" 2>&1 && return
    tail -n 3 "$results/apt.log"
  fi
  echo "test.sh: $1 is missing${2:+ (Debian package $2)}; tests that need it skip, and fail where CI=true"
}

build() { # what to build
  local locked=false
  [ "${CI:-}" = true ] && locked=true
  dotnet build "$1" --configuration "$configuration" -p:RestoreLockedMode=$locked --verbosity quiet -clp:NoSummary
}

javascript() {
  compgen -G 'tests/js/*.test.mjs' >/dev/null || return
  if ! command -v node >/dev/null; then
    skip "$(cat tests/js/*.test.mjs | grep -c '^test(')" "node is missing, so the tests of the browser's modules did not run"
    return
  fi
  node --test --test-reporter=tap tests/js/*.test.mjs >"$results/js.log" 2>&1
  local code=$? p f
  p=$(sed -n 's/^# pass //p' "$results/js.log" | tail -n 1) f=$(sed -n 's/^# fail //p' "$results/js.log" | tail -n 1)
  passed=$((passed + ${p:-0})) failed=$((failed + ${f:-0}))
  echo "tests/js: ${p:-0} passed, ${f:-0} failed"
  [ "$code" = 0 ] || grep -A 14 '^ *not ok' "$results/js.log"
  [ "$code" = 0 ] || [ "${f:-0}" != 0 ] || { cat "$results/js.log"; fail "node ended with code $code"; }
}

checks() { # the process id of tests/checks/run.sh -> counts as one test
  wait "$1"
  local code=$?
  if ! command -v shellcheck >/dev/null || ! command -v npm >/dev/null; then
    skip 1 "shellcheck or npm is missing, so the linters did not run"
  elif [ "$code" = 0 ]; then
    passed=$((passed + 1))
    [ -x "$prefix/bin/ruff" ] || skip 1 "Ruff is missing, so Python was not checked"
  else
    cat "$results/checks.log"
    fail "tests/checks/run.sh found the above"
  fi
}

clients() { # what the tests of other languages' clients need, from their lock files
  command -v npm >/dev/null || { echo "test.sh: npm is missing; tests that need it skip, and fail where CI=true"; return; }
  local folder
  for folder in tests/js-axe tests/js-client tests/js-openapi tests/js-redis tests/libraries examples/node; do
    [ "$folder/node_modules/.package-lock.json" -nt "$folder/package-lock.json" ] && continue
    (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error) >"$results/npm.log" 2>&1 || tail -n 3 "$results/npm.log"
  done
}

conda_tools() { # servers that Debian lacks or has only in old versions; tests/CondaTools.cs finds them
  local packages=(kubernetes-client=1.34.3 kubernetes-server=1.34 etcd redis-server=8 redis-py=7.4 celery=5.6 rq=2.4 django=5.2 ruff mypy)
  [ "$(cat "$prefix/packages" 2>/dev/null)" = "${packages[*]}" ] && return
  command -v micromamba >/dev/null || { echo "test.sh: micromamba is missing; tests that need it skip, and fail where CI=true"; return; }
  local command=create
  [ -d "$prefix/conda-meta" ] && command=install
  if micromamba "$command" -q -y -p "$prefix" --override-channels -c conda-forge "${packages[@]}" >"$results/conda.log" 2>&1; then
    mkdir -p "$prefix/kubectl" && ln -sf ../bin/kubectl "$prefix/kubectl/"
    echo "${packages[*]}" >"$prefix/packages"
  else
    tail -n 3 "$results/conda.log"
  fi
}

tools() { # what the tests need and the build does not, so both can go on at once
  need chromium chromium
  need chromium-headless-shell chromium-headless-shell >/dev/null # faster, but the tests fall back to chromium
  need firefox-esr firefox-esr
  need WebKitWebDriver webkit2gtk-driver
  need Xvfb xvfb
  need redis-server redis-server
  need redis-cli redis-tools
  need curl curl
  need jq jq
  need prometheus prometheus
  need haproxy haproxy
  need nginx nginx
  need shellcheck shellcheck
  need celery celery
  need ruby ruby
  /usr/bin/python3 -c 'import redis' 2>/dev/null || need python3-redis python3-redis
  ruby -e 'require "sidekiq"' 2>/dev/null || need ruby-sidekiq ruby-sidekiq
  need wine wine
  need php php-cli
  php --ri redis >/dev/null 2>&1 || need php-redis php-redis
  conda_tools
  need kubectl
  clients
}

archive() { # builds this machine's Linux archive for ArchiveTests from the libraries of the Release build, and prints its path
  case $(uname -sm) in
    "Linux x86_64") nice -n 19 ./release.sh linux-x64 ;;
    "Linux aarch64") nice -n 19 ./release.sh linux-arm64 ;;
  esac
}

watchdog() { # process id, log. xunit names a test that has run for max_seconds, but does not end it.
  while kill -0 "$1" 2>/dev/null; do
    # Ctrl-C does not reach a background job, so the runner is also ended once this script is gone.
    if grep -qs 'Long Running Test' "$2" || ! kill -0 $$ 2>/dev/null; then
      kill "$1"
      sleep 10
      kill -9 "$1" 2>/dev/null
    fi
    sleep 1
  done >/dev/null 2>&1
}

run() { # project, filters of xunit. Each project is a program; "dotnet test" would start three more around it.
  local project=$1
  shift
  local command=(dotnet "tests/$project/bin/$configuration/net10.0/$project.dll" -noLogo -longRunning "$max_seconds" "$@")
  [ "$tier" = Full ] || command+=(-trait- Tier=Ci -trait- Tier=Full)
  "${command[@]}" -result-trx "$results/$project.trx" >"$results/$project.log" 2>&1 &
  local runner=$!
  watchdog "$runner" "$results/$project.log" &
  wait "$runner"
  echo $? >"$results/$project.exit"
}

unit_tests() { # in two queues of about the same length, because one project at a time leaves a third of the CPU idle
  { run DemoApp.Lab.Tests; run DemoApp.Lab.KubeApi.Tests; run DemoApp.Lab.Database.Tests; } &
  local queue=$!
  run DemoApp.Tests; run DemoApp.Tester.Tests
  wait "$queue"
  for project in "${units[@]}"; do report "$project"; done
}

counter() { # project, counter of its trx -> number
  sed -n "s/.*<Counters[^>]*[[:space:]]$2=\"\([0-9]*\)\".*/\1/p" "$results/$1.trx" 2>/dev/null | grep . || echo 0
}

report() { # project
  local p f s code log
  p=$(counter "$1" passed) f=$(counter "$1" failed) s=$(($(counter "$1" total) - $(counter "$1" executed))) code=$(cat "$results/$1.exit")
  passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
  echo "$1: $p passed, $f failed, $s skipped"
  log=$(sed $'s/\e\\[[0-9;]*m//g' "$results/$1.log") # without colours
  if [ "$f" != 0 ] || [ "$code" != 0 ]; then
    grep -E -m 20 -A 60 '\[FAIL\]|Cleanup Failure|FATAL ERROR|Long Running Test|^Unhandled exception|^Process terminated' <<<"$log" \
      || tail -n 40 <<<"$log"
  fi
  # xunit prints the reason on the line after each skipped test.
  sed -n '/\[SKIP\]/{n;s/^ */skipped: /;p;}' <<<"$log" | sort | uniq -c
  grep -E '^(Failure matrix|Repeating the run)' <<<"$log"
  # A runner that died, or found nothing to run, must not pass in silence.
  [ "$code" = 0 ] || [ "$f" != 0 ] || fail "$1 ended with code $code"
  [ "$code" != 0 ] || [ $((p + f + s)) -gt 0 ] || fail "$1 ran no test"
}

windows() { # project, filters of xunit. Wine enforces Windows' rules for open files.
  local project=$1 test
  shift
  local name=$project.Windows filters=(-trait- Tier=Ci -trait- Tier=Full "$@")
  command -v wine >/dev/null || { skip 1 "wine is missing, so $project did not run as a Windows program"; return; }
  # A restore for one runtime adds it to the lock files, so these go to obj/.
  dotnet build "tests/$project" --configuration "$configuration" --runtime win-x64 --self-contained --verbosity quiet \
    -p:NuGetLockFilePath=obj/release.lock.json -p:RunAnalyzersDuringBuild=false >"$results/$name.log" \
    || { cat "$results/$name.log"; fail "the Windows build of $project failed"; return; }
  while read -r test; do filters+=(-method- "*.$test*"); done < <(grep '^[A-Z]' tests/wine-exclusions.txt)
  # Under Wine 8 the runtime needs these switches and one test at a time. tests/Directory.Build.props has one more switch.
  WINEPREFIX=$results/wine WINEDEBUG=-all DOTNET_EnableWriteXorExecute=0 DOTNET_TieredCompilation=0 DOTNET_gcConcurrent=0 \
    timeout --foreground --signal KILL "$max_seconds" wine "tests/$project/bin/$configuration/net10.0/win-x64/$project.exe" \
    -noLogo -noColor -parallelMode none -longRunning 120 -result-trx "Z:$results/$name.trx" "${filters[@]}" 2>&1 </dev/null \
    | cat >"$results/$name.log"
  echo $? >"$results/$name.exit"
  report "$name"
}

area() { # name -> runs its tests and ends
  local name=${1#EndToEnd/} project found=() among=("${units[@]}")
  [ "$name" = "$1" ] || among=("$stories")
  if [ "$1" = js ]; then javascript; finish; fi
  for project in "${among[@]}"; do
    [[ -d tests/$project/$name || -d tests/$project/Features/$name || -d tests/$project/Features/Operations/$name || $project == *".$name.Tests" ]] && found+=("$project")
  done
  if [ ${#found[@]} = 0 ]; then
    echo "test.sh: there is no area '$1'. There are: js Tester KubeApi Database $(for project in "${units[@]}"; do ls -d "tests/$project"/{,Features/}[A-Z]*/ 2>/dev/null; done | xargs -n 1 basename | sort -u | tr '\n' ' ')"
    echo "and as stories: $(for project in "tests/$stories"/[A-Z]*/; do echo "EndToEnd/$(basename "$project")"; done | grep -v Running | tr '\n' ' ')"
    exit 2
  fi
  [ "$name" = "$1" ] || { clients; conda_tools; }
  [ "$1" != EndToEnd/Installation ] || DEMOAPP_ARCHIVE=$(archive) || fail "the archive could not be built"
  for project in "${found[@]}"; do
    build "tests/$project" || { fail "the build failed"; finish; }
    if [[ $project == *".$name.Tests" ]]; then run "$project"; else run "$project" -class "*.$name.*"; fi
    report "$project"
  done
  finish
}

quick() {
  tier=Quick
  build DemoApp.sln || { fail "the build failed"; finish; }
  javascript
  unit_tests
  finish
}

all() { # Release, so that the analyzers run and the tested program is the one that is handed out
  configuration=Release
  need node nodejs
  tools &
  build DemoApp.sln || fail "the build failed"
  wait
  [ "$failed" = 0 ] || finish

  # The other builds and the linters use the CPU that the tests leave idle.
  { nice -n 19 ./bench.sh --build >&2 && archive; } >"$results/archive" 2>"$results/builds.log" &
  local builds=$!
  javascript
  unit_tests
  wait "$builds" || { cat "$results/builds.log"; fail "the benchmarks or the archive could not be built"; }
  DEMOAPP_ARCHIVE=$(cat "$results/archive")

  # The archive's program is precompiled, so the tests that need a process start it with a quarter less CPU.
  if [ -n "$DEMOAPP_ARCHIVE" ]; then
    mkdir "$results/program"
    tar --extract --file "$DEMOAPP_ARCHIVE" --directory "$results/program" --strip-components 1
    export DEMOAPP_PROGRAM=${DEMOAPP_PROGRAM:-$results/program/demoapp}
  fi
  nice -n 19 tests/checks/run.sh >"$results/checks.log" 2>&1 &
  local linters=$!
  run "$stories"
  report "$stories"
  checks "$linters"
  # One test stays out of the sample, because Wine 8 makes it hang now and then (CONTRIBUTING.md).
  windows DemoApp.Lab.Database.Tests -class '*.FailoverTests' -class '*.Files.*' -method- '*.Primary_KilledWhileClientsWrite*'
  windows DemoApp.Tester.Tests -class '*.StartInfoTests'
  finish
}

coverage() { # Coverlet's collector needs "dotnet test"
  local project=DemoApp.Tests setting=DataCollectionRunSettings.DataCollectors.DataCollector.Configuration
  build "tests/$project" || { fail "the build failed"; finish; }
  echo "Running $project with Coverlet. This takes several minutes."
  dotnet test "tests/$project" --no-build -p:Tier=Full --collect "XPlat Code Coverage" \
    --results-directory "$results" --logger "trx;LogFileName=$project.trx" \
    -- "$setting.Include=[DemoApp]*" "$setting.ExcludeByFile=**/obj/**" "$setting.SingleHit=true" >"$results/$project.log" 2>&1
  echo $? >"$results/$project.exit"
  report "$project"
  mkdir -p test-output
  cp "$results"/*/coverage.cobertura.xml test-output/coverage.xml || { fail "Coverlet wrote no report"; finish; }
  awk -F'"' '/<coverage / { printf "src/DemoApp: %.1f %% of lines, %.1f %% of branches. See %s.\n", $2 * 100, $4 * 100, FILENAME }' \
    test-output/coverage.xml
  finish
}

case "${1:-}" in
  "") quick ;;
  --all) all ;;
  --windows) need wine wine; for project in "${units[@]}"; do windows "$project"; done; finish ;;
  --coverage) coverage ;;
  *) area "$1" ;;
esac
