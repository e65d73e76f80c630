#!/usr/bin/env bash
redis-server --port 6391 --bind 127.0.0.1 --save "" >/dev/null &
first=$!
redis-server --port 6392 --bind 127.0.0.1 --save "" >/dev/null &
second=$!
sleep 2
kill -STOP "$first"
dotnet run takeaway.cs 127.0.0.1:6391
dotnet run takeaway.cs 127.0.0.1:6391 127.0.0.1:6392
kill -KILL "$first" "$second"
