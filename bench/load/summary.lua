-- Prints the line that the benchmark reads: answers, seconds, and failures (status 400 and above, socket errors, timeouts).
return function(summary)
  local errors = summary.errors
  local failures = errors.status + errors.connect + errors.read + errors.write + errors.timeout
  io.write(string.format("summary %d %.6f %d\n", summary.requests, summary.duration / 1e6, failures))
end
