# Runs redis-rb with its defaults and with DemoApp's general advice. Each worker prints "NAME START END ok|error" for each request.
require "redis"

$stdout.sync = true

def now = (Time.now.to_f * 1000).to_i

def work(name, **options)
  Thread.new do
    client = Redis.new(host: "127.0.0.1", port: Integer(ENV.fetch("TESTDB_PORT")), id: name, **options)
    loop do
      start = now
      result = begin
        client.incr(name)
        "ok"
      rescue Redis::BaseError, Errno::ECONNRESET # redis-rb 4.8 does not wrap a reset that comes while it connects.
        "error"
      end
      $stdout.write("#{name} #{start} #{now} #{result}\n")
      sleep 0.2
    end
  end
end

[work("redis-rb-defaults"), work("redis-rb-timeout", timeout: 1, reconnect_attempts: 0)].each(&:join)
