# shellcheck shell=bash
# test.sh sources these functions, which install the tools that the tests need.
: "${results:?names a folder for logs}" "${prefix:?names the folder for the tools from conda-forge}"

need() { # program, Debian package -> there afterwards, or said why not
  command -v "$1" >/dev/null && return
  if [ -n "${2:-}" ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    [ -n "${updated:-}" ] || { apt-get update -qq >/dev/null 2>&1; updated=1; }
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2" >"$results/apt.log" 2>&1 && return
    tail -n 3 "$results/apt.log"
  fi
  echo "test.sh: $1 is missing${2:+ (Debian package $2)}; tests that need it skip, and fail where CI=true"
}

clients() { # what the tests of other languages' clients need, from their lock files
  command -v npm >/dev/null || { echo "test.sh: npm is missing; tests that need it skip, and fail where CI=true"; return; }
  local folder
  for folder in tests/js-axe tests/js-client tests/js-openapi tests/js-redis tests/libraries examples/node; do
    [ "$folder/node_modules/.package-lock.json" -nt "$folder/package-lock.json" ] && continue
    (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error) >"$results/npm.log" 2>&1 || tail -n 3 "$results/npm.log"
  done
}

conda_tools() { # servers that Debian lacks or has only in old versions; tests/Shared/CondaTools.cs finds them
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

powershell() { # goes beside the pinned kubectl, because test.sh has that folder on the PATH
  if [ -d "$prefix/kubectl" ] && ! command -v pwsh >/dev/null; then
    # The .NET tool of PowerShell needs .NET 10, whereas this build brings its own runtime.
    micromamba create -q -y -p "$prefix/powershell" --override-channels -c conda-forge powershell >"$results/pwsh.log" 2>&1 \
      || tail -n 3 "$results/pwsh.log"
    ln -sf ../powershell/powershell/pwsh "$prefix/kubectl/"
  fi
  need pwsh
}

ci_tools() {
  need chromium chromium
  need chromium-headless-shell chromium-headless-shell >/dev/null # faster, but the tests fall back to chromium
  need redis-server redis-server
  need redis-cli redis-tools
  need curl curl
  need jq jq
  need prometheus prometheus
  need haproxy haproxy
  need nginx nginx
  need shellcheck shellcheck
  /usr/bin/python3 -c 'import redis' 2>/dev/null || need python3-redis python3-redis
  [ -f /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf ] || need fonts-dejavu-core fonts-dejavu-core
  conda_tools
  need kubectl
  clients
}

full_tools() {
  ci_tools
  powershell
  need firefox-esr firefox-esr
  need WebKitWebDriver webkit2gtk-driver
  need Xvfb xvfb
  need celery celery
  need ruby ruby
  ruby -e 'require "sidekiq"' 2>/dev/null || need ruby-sidekiq ruby-sidekiq
  need wine wine
  need php php-cli
  php --ri redis >/dev/null 2>&1 || need php-redis php-redis
}
