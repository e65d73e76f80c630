# shellcheck shell=bash
# Watches a run of xunit through its log, and ends it if it hangs. test.sh sources this file, and sets the folder and the limits.
# shellcheck disable=SC2154

unfinished() { # log of a run -> the tests that have started and not ended
  awk 'sub(/ \[STARTING\]\r?$/, "") { running[$0] }
    sub(/ \[FINISHED\] Time: [^ ]*$/, "") { delete running[$0] }
    END { for (test in running) print test }' "$1"
}

only_small_tests_run() { # log of a run, command that lists the methods of the small tests
  local methods
  methods=$(unfinished "$1" | sed 's/^ *//; s/[(<].*//')
  shift
  [ -n "$methods" ] && ! grep -qvxFf <("$@") <<<"$methods"
}

end_runner() { # process id
  kill "$1"
  sleep 10
  kill -9 "$1"
}

monitor() { # process id, name of the run, command that lists the methods of its small tests -> prints its progress
  local runner=$1 name=$2 log=$results/$2.log ticks=0 interval=60 size last_size=0 silence=0 ended last_ended=0 idle=0
  shift 2
  [ "$tier" != Quick ] || interval=10
  while kill -0 "$runner" 2>/dev/null; do
    # xunit names a test that has run for max_seconds, but does not end it.
    # Ctrl-C does not reach a background job, so the runner is also ended once this script is gone.
    if grep -qs 'Long Running Test' "$log" || ! kill -0 $$ 2>/dev/null; then
      end_runner "$runner"
    fi
    # A program that hangs may go on logging, so only the end of a test counts as progress.
    ended=$(grep -cF '[FINISHED]' "$log")
    [ "$ended" = "$last_ended" ] || last_ended=$ended idle=0
    if ((++idle == small_seconds)) && only_small_tests_run "$log" "$@"; then
      unfinished "$log" | sed "s/^ */test.sh: hung for $small_seconds s: /" | tee -a "$results/failures.log"
      end_runner "$runner"
    fi
    size=$(wc -c <"$log")
    [ "$size" = "$last_size" ] || last_size=$size silence=0
    if ((++silence == silent_seconds)); then
      echo "  $name: no test has ended for $silent_seconds s. These still run:"
      unfinished "$log"
      touch "$results/$name.silent"
    fi
    ((++ticks % interval)) || echo "  $name: $ended tests done after $ticks s, failures: $(grep -cF '[FAIL]' "$log")"
    sleep 1
  done 2>/dev/null
}
