#!/usr/bin/env bash
# Formatting and common mistakes: C# by dotnet format, JavaScript and CSS by ESLint and tsc, Python by Ruff and mypy, scripts by ShellCheck.
# older.txt lists C# and Python files from before their check: they are exempt until somebody cleans them up
# (for C#: dotnet format whitespace . --folder --include FILE).
# Usage: run.sh [csharp|javascript|types|python|scripts]... Without arguments it runs all of them.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
here=tests/checks
code=0

csharp() {
  local output found
  output=$(dotnet format whitespace . --folder --verify-no-changes 2>&1)
  # The exit code 2 says that it has found something, perhaps only in older files.
  case $? in
    0 | 2) ;;
    *) echo "$output"; return 1 ;;
  esac
  found=$(sed -n "s|^$PWD/||p" <<<"$output" | awk -F'(' 'NR == FNR { older[$0]; next } !($1 in older)' "$here/older.txt" -) || return
  [ -z "$found" ] || { echo "$found"; return 1; }
}

restore() {
  [ "$here/node_modules/.package-lock.json" -nt "$here/package-lock.json" ] \
    || (cd "$here" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null)
}

javascript() {
  restore || return
  git ls-files -z '*.js' '*.mjs' 'wwwroot/*.css' \
    | xargs -0 node "$here/node_modules/eslint/bin/eslint.js" -c "$here/eslint.config.mjs" --no-warn-ignored
}

# Checks the JSDoc types of the browser modules that start with "// @ts-check", and of the Node.js example.
types() {
  restore || return
  [ -d examples/node/node_modules ] \
    || (cd examples/node && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null) || return
  node "$here/node_modules/typescript/bin/tsc" --project "$here" --pretty false \
    && node "$here/node_modules/typescript/bin/tsc" --project "$here/tsconfig.examples.json" --pretty false
}

# ./test.sh --ci installs these tools from conda-forge.
python() {
  local tools=${DEMOAPP_TOOLS:-.tools}/bin
  if [ ! -x "$tools/ruff" ]; then
    echo "$tools/ruff is missing, so Python was not checked."
    [ "${CI:-}" != true ]
    return
  fi
  git ls-files '*.py' | grep -vxFf "$here/older.txt" \
    | xargs "$tools/ruff" check --quiet --no-cache --output-format concise --line-length 140 \
    && "$tools/mypy" --strict --no-error-summary --cache-dir /dev/null examples/python
}

scripts() {
  git ls-files -z '*.sh' .ci/run ':!tests/golden' | xargs -0 shellcheck --format=gcc
}

[ $# -gt 0 ] || set -- csharp javascript types python scripts
for check; do
  case $check in
    csharp) csharp ;;
    javascript) javascript ;;
    types) types ;;
    python) python ;;
    scripts) scripts ;;
    *) echo "Unknown check '$check'. Use csharp, javascript, types, python or scripts." >&2; false ;;
  esac || code=1
done
exit "$code"
