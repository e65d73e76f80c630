#!/usr/bin/env bash
# Builds, runs the tests, and ends with "N passed, N failed".
#   ./test.sh                 the quick tier: small tests and one story; needs only the .NET SDK
#   ./test.sh --ci            the CI tier: also the linters and each real component; as root on Debian it installs the tools,
#                             and with micromamba it installs kubectl, Kubernetes, etcd and Redis 8 into .tools/
#   ./test.sh --all           the full tier: also the long runs, and many seeds
#   ./test.sh --windows       the quick tier as Windows programs under Wine, without tests/wine-exclusions.txt
#   ./test.sh --coverage      the coverage of src/DemoApp by all tiers of tests/DemoApp.Tests
#   ./test.sh Operations      all tiers of one area: the folders of that name in the unit test projects, or js
#   ./test.sh EndToEnd/Pages  the end-to-end tests of one folder
#   ./test.sh --ci Shop       one area without its long runs
#   ./test.sh --scenes accept rewrites the screens' texts in tests/scenes
#   ./test.sh --scenes record first records the scenes that no longer fit the API, or those named after it, or "all"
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
# The quick tier names the tests that take longer than this.
slow_seconds=2
# A test that takes longer counts as hung. One test may wait for repeated runs of demoapp test, or run all cells of a matrix scenario.
max_seconds=1200
# Small tests count as hung if no test has ended for this long. A wait fails after two minutes, so the machine's load cannot cause that.
small_seconds=300
# After a run has been silent for this long, which is more than any wait takes, the next one starts beside it.
silent_seconds=150
# The runs that were still going on when their turn to report came.
late=()
prefix=${DEMOAPP_TOOLS:-$PWD/.tools}
# The pinned kubectl comes first. Its neighbours stay off the PATH, because they would hide the system's Python and redis-server.
# Debian has nginx and HAProxy in /usr/sbin, which only root has on the PATH.
export PATH=$prefix/kubectl:$PATH:/usr/sbin
# A user's kuberc would change the defaults of kubectl.
export KUBERC=off
# shellcheck source=tests/tools.sh
source tests/tools.sh
# shellcheck source=tests/monitor.sh
source tests/monitor.sh

finish() {
  local tail="" name
  for name in ${late[@]+"${late[@]}"}; do
    echo "Waiting for $name"
    until [ -s "$results/$name.exit" ]; do sleep 1; done
    report "$name"
  done
  [ "$skipped" = 0 ] || tail=", $skipped skipped"
  # The names come last, because a CI log may keep only its end.
  [ "$failed" = 0 ] || grep -hsE '\[FAIL\]|^ *not ok|^test\.sh: ' "$results"/*.log | cut -c 1-200 | head -n 20
  echo "$passed passed, $failed failed$tail"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
  exit
}

fail() { # what -> one failure that no test project counts
  echo "test.sh: $1" | tee -a "$results/failures.log"
  failed=$((failed + 1))
}

skip() { # number of tests, reason -> counts them as skipped; beyond the quick tier with CI=true, as a failure
  if [ "${CI:-}" = true ] && [ "$tier" != Quick ]; then
    fail "$2"
  else
    echo "$1 skipped: $2"
    skipped=$((skipped + $1))
  fi
}

build() { # what to build
  local locked=false
  [ "${CI:-}" = true ] && locked=true
  echo "Building $1"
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

# Bash forgets a job's exit code once another process has had its id, which happens in a long run. So a file keeps the code.
in_background() { # name of the job, command
  local name=$1
  shift
  { "$@"; echo $? >"$results/$name.exit"; } &
}

await_job() { # name of the job -> its exit code
  until [ -s "$results/$1.exit" ]; do sleep 1; done
  return "$(cat "$results/$1.exit")"
}

checks() { # waits for tests/checks/run.sh, which counts as one test
  await_job checks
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

archive() { # builds this machine's Linux archive for ArchiveTests from the libraries of the Release build, and prints its path
  case $(uname -sm) in
    "Linux x86_64") nice -n 19 ./release.sh linux-x64 ;;
    "Linux aarch64") nice -n 19 ./release.sh linux-arm64 ;;
  esac
}

run() { # name of the run (PROJECT or PROJECT-SUFFIX), options of xunit. "dotnet test" would start three more programs around it.
  local name=$1 project=${1%-*}
  shift
  local program=(dotnet "tests/$project/bin/$configuration/net11.0/$project.dll" -noLogo) small=(-trait- Tier=Ci -trait- Tier=Full)
  local command=("${program[@]}" -reporter verbose "$@")
  case $tier in
    Quick) command+=("${small[@]}") ;;
    Ci) command+=(-trait- Tier=Full) ;;
  esac
  # Otherwise xunit times all rows of a theory as one test, and twenty slow seeds count as hung.
  [ -z "${MANY_SEEDS:-}" ] || command+=(-preEnumerateTheories)
  # With -noColor, xunit would pass a value of this variable to the tested programs that Celery refuses.
  NO_COLOR=1 "${command[@]}" -longRunning "$max_seconds" -result-trx "$results/$name.trx" >"$results/$name.log" 2>&1 &
  local runner=$!
  monitor "$runner" "$name" "${program[@]}" -list methods "${small[@]}" &
  wait "$runner"
  echo $? >"$results/$name.exit"
}

run_in_turn() { # as run, but a run that falls silent goes on in the background, so that a hung test keeps no other suite waiting
  run "$@" &
  local job=$!
  while kill -0 "$job" 2>/dev/null && [ ! -e "$results/$1.silent" ]; do sleep 0.2; done
}

unit_tests() { # in two queues, because one project at a time leaves a third of the CPU idle
  # The application's tests mostly wait for real servers and timeouts, so two of them share a core.
  { run_in_turn "${units[0]}" -maxThreads 2x; run_in_turn "${units[1]}"; } &
  local queue=$! project
  for project in "${units[@]:2}"; do run_in_turn "$project"; done
  javascript
  wait "$queue"
  for project in "${units[@]}"; do report "$project"; done
}

slow_tests() {
  local slow
  slow=$(sed -n 's/^ *[^(]*\.\([^.(]*\.[^.( ]*\).* \[FINISHED\] Time: \([0-9.]*\)s.*/\2 \1/p' "$results"/DemoApp.*.log \
    | sort -rn | awk -v limit="$slow_seconds" '$1 > limit { printf "%6.1f s  %s\n", $1, $2 }')
  [ -z "$slow" ] || printf 'These tests took more than %s s:\n%s\n' "$slow_seconds" "$slow"
}

counter() { # project, counter of its trx -> number
  sed -n "s/.*<Counters[^>]*[[:space:]]$2=\"\([0-9]*\)\".*/\1/p" "$results/$1.trx" | grep . || echo 0
}

totals() { # project -> the numbers of its passed, failed and skipped tests
  if [ -s "$results/$1.trx" ]; then
    echo "$(counter "$1" passed) $(counter "$1" failed) $(($(counter "$1" total) - $(counter "$1" executed)))"
    return
  fi
  # A runner that was ended has written no trx. Its log has a line [FINISHED] for each test, after a line [FAIL] or [SKIP] unless it passed.
  awk 'sub(/ \[FAIL\].*/, "") { failed++; unpassed[$0] }
    sub(/ \[SKIP\].*/, "") { skipped++; unpassed[$0] }
    sub(/ \[FINISHED\].*/, "") && !($0 in unpassed) { passed++ }
    END { print passed + 0, failed + 0, skipped + 0 }' "$results/$1.log"
}

report() { # project
  local p f s code log
  if [ -e "$results/$1.silent" ] && [ ! -s "$results/$1.exit" ]; then
    late+=("$1")
    return
  fi
  read -r p f s < <(totals "$1")
  code=$(cat "$results/$1.exit")
  passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
  echo "$1: $p passed, $f failed, $s skipped"
  log=$(grep -avE '\[(STARTING|FINISHED)\]' "$results/$1.log")
  if [ "$f" != 0 ] || [ "$code" != 0 ]; then
    grep -E -m 20 -A 60 '\[FAIL\]|Cleanup Failure|FATAL ERROR|Long Running Test|^Unhandled exception|^Process terminated' <<<"$log" \
      || tail -n 40 <<<"$log"
  fi
  # xunit prints the reason on the line after each skipped test.
  sed -n '/\[SKIP\]/{n;s/^ */skipped: /;p;}' <<<"$log" | sort | uniq -c
  grep -E '^(Failure matrix|Repeating the run)' <<<"$log"
  # A runner that died, or found nothing to run, must not pass in silence.
  if [ "$code" = 0 ]; then
    [ $((p + f + s)) -gt 0 ] || fail "$1 ran no test"
  elif [ ! -s "$results/$1.trx" ]; then
    fail "$1 ended with code $code before all its tests had run"
  elif [ "$f" = 0 ]; then
    fail "$1 ended with code $code"
  fi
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
    timeout --foreground --signal KILL "$max_seconds" wine "tests/$project/bin/$configuration/net11.0/win-x64/$project.exe" \
    -noLogo -noColor -reporter verbose -parallelMode none -longRunning 120 -result-trx "Z:$results/$name.trx" "${filters[@]}" 2>&1 </dev/null \
    | cat >"$results/$name.log"
  echo $? >"$results/$name.exit"
  report "$name"
}

area() { # name -> runs its tests and ends
  local name=${1#EndToEnd/} project found=() among=("${units[@]}")
  [ "$name" = "$1" ] || among=("$stories")
  if [ "$1" = js ]; then javascript; finish; fi
  for project in "${among[@]}"; do
    [[ -d tests/$project/$name || -d tests/$project/Features/$name || -d tests/$project/Features/Operations/$name || -d tests/$project/Features/Talk/$name \
      || $project == *".$name.Tests" ]] && found+=("$project")
  done
  if [ ${#found[@]} = 0 ]; then
    echo "test.sh: there is no area '$1'. There are: js Tester KubeApi Database $(for project in "${units[@]}"; do ls -d "tests/$project"/{,Features/}[A-Z]*/ 2>/dev/null; done | xargs -n 1 basename | sort -u | tr '\n' ' ')"
    echo "and as stories: $(for project in "tests/$stories"/[A-Z]*/; do echo "EndToEnd/$(basename "$project")"; done | grep -v Running | tr '\n' ' ')"
    exit 2
  fi
  [ "$name" = "$1" ] || { clients; conda_tools; }
  [ "$1" != EndToEnd/Installation ] || [ "$tier" != Full ] || DEMOAPP_ARCHIVE=$(archive) || fail "the archive could not be built"
  for project in "${found[@]}"; do
    build "tests/$project" || { fail "the build failed"; finish; }
    if [[ $project == *".$name.Tests" ]]; then run "$project"; else run "$project" -class "*.$name.*"; fi
    report "$project"
  done
  finish
}

quick() {
  tier=Quick
  build tests/quick.slnf || { fail "the build failed"; finish; }
  unit_tests
  slow_tests
  finish
}

prepare() { # function that installs the tools -> a Release build, so that the analyzers run and the tested program is the one handed out
  configuration=Release
  need node nodejs
  "$1" &
  build DemoApp.sln || fail "the build failed"
  wait
  [ "$failed" = 0 ] || finish
}

stories_and_linters() { # at the same priority, because the tests leave no CPU idle
  in_background checks tests/checks/run.sh >"$results/checks.log" 2>&1
  tier=Ci run_in_turn "$stories"
  report "$stories"
  checks
}

ci() {
  tier=Ci
  [ $# = 0 ] || area "$1"
  prepare ci_tools
  unit_tests
  stories_and_linters
  finish
}

# shellcheck disable=SC2317 # in_background calls it.
other_builds() { # prints the path of the archive
  nice -n 19 ./bench.sh --build >&2 && archive
}

all() {
  # The other tiers use seed 1, so a test that depends on another one fails here or there.
  export MANY_SEEDS=1 ORDER_SEED=${ORDER_SEED:--1}
  echo "The tests run in the order of ORDER_SEED=$ORDER_SEED."
  prepare full_tools

  # The other builds use the CPU that the tests leave idle.
  in_background builds other_builds >"$results/archive" 2>"$results/builds.log"
  unit_tests
  await_job builds || { cat "$results/builds.log"; fail "the benchmarks or the archive could not be built"; }
  DEMOAPP_ARCHIVE=$(cat "$results/archive")

  # The archive's program is precompiled, so the tests that need a process start it with a quarter less CPU.
  if [ -n "$DEMOAPP_ARCHIVE" ]; then
    mkdir "$results/program"
    tar --extract --file "$DEMOAPP_ARCHIVE" --directory "$results/program" --strip-components 1
    export DEMOAPP_PROGRAM=${DEMOAPP_PROGRAM:-$results/program/demoapp}
  fi
  stories_and_linters
  # One test stays out of the sample, because Wine 8 makes it hang now and then (CONTRIBUTING.md).
  windows DemoApp.Lab.Database.Tests -class '*.FailoverTests' -class '*.Files.*' -method- '*.Primary_KilledWhileClientsWrite*'
  windows DemoApp.Tester.Tests -class '*.StartInfoTests'
  # Many of the long runs measure time, so they come last, and no linter or compiler runs beside them.
  run "$stories-full" -trait Tier=Full
  report "$stories-full"
  finish
}

scenes() { # "accept", or "record" and the names of scenes -> rewrites tests/scenes, and draws the contact sheets
  case ${1:-} in
    accept | record) ;;
    *) echo "test.sh: write --scenes accept, or --scenes record [all | SCENE...]"; exit 2 ;;
  esac
  build "tests/$stories" || { fail "the build failed"; finish; }
  if [ "$1" = record ]; then
    conda_tools
    SCENES=record SCENE_NAMES="${*:2}" run "$stories-walk" -class '*.ScreenWalk'
    report "$stories-walk"
    [ "$failed" = 0 ] || finish
  fi
  tier=Ci SCENES=accept SCREENSHOTS=1 run "$stories" -class '*.Scenes.ScreenTests'
  report "$stories"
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
  --ci) ci "${@:2}" ;;
  --all) all ;;
  --windows) need wine wine; for project in "${units[@]}"; do windows "$project"; done; finish ;;
  --coverage) coverage ;;
  --scenes) scenes "${@:2}" ;;
  *) area "$1" ;;
esac
