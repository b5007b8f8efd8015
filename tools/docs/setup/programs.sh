# Helpers for setup scripts. Background programs end with the block that started them.

# Retries a command for about a minute, then prints the logs and fails.
eventually() {
  local deadline=$((SECONDS + 60))
  until "$@"; do
    ((SECONDS < deadline)) || { tail -n 15 ./*.log; echo "Gave up waiting for: $*"; return 1; } >&2
    sleep 0.5
  done
}

# port_of LOG MESSAGE: waits for a line in a program's log, and prints the port of its URL.
port_of() {
  eventually grep -s "$2" "$1" | sed -E 's/.*:([0-9]+)\/?".*/\1/'
}
