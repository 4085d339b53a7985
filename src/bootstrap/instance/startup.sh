#!/bin/bash
# Installs and starts Quorate's agent at every boot. With the argument `unpack`, only unpacks it: a running agent of any release does
# that to update itself, and finds the version in the line `readonly agent=`. The text is the same for all instances of all clusters.
# GCE runs it once a boot, so nothing here may need the network: what can fail for a while is in quorate-boot.service.
set -euo pipefail
export PATH="${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"

readonly agent=@agent@
readonly agents=/var/lib/quorate/agents

say() {
  printf 'quorate: %s\n' "$*"
}

# Prints the agent's sources, a .tar.bz2 in base85 with two other digits.
archive() {
  cat <<'END_OF_ARCHIVE'
@archive@
END_OF_ARCHIVE
}

# Replaces this version's folder as a whole, and only by a complete one. Images need not have the program bzip2.
unpack() {
  local draft="$agents/.draft"
  rm -rf "$draft" &&
    mkdir -p "$draft" &&
    archive | tr -d '\n' | tr ',.' '+{' |
    python3 -I -c 'import base64, bz2, sys; sys.stdout.buffer.write(bz2.decompress(base64.b85decode(sys.stdin.read())))' |
    tar --extract --touch --file - --directory "$draft" &&
    rm -rf "${agents:?}/$agent" &&
    mv "$draft" "$agents/$agent" && return
  rm -rf "$draft"
  return 1
}

boot() {
  say "starting"
  if [ "$(cat "$agents/unproven" 2> /dev/null)" = "$agent" ] && bash "$agents/previous/activate.sh"; then
    say "the update to agent $agent failed: starting the previous agent, which will retry"
  elif ! { unpack && bash "$agents/$agent/activate.sh"; }; then
    # A full disk keeps no member down.
    say "cannot install this agent: starting the one already installed"
  fi
  systemctl daemon-reload
  # Reports begin before the replica is set up, so that nobody waits in the dark.
  systemctl restart --no-block quorate-agent.service quorate-boot.service
  systemctl enable quorate-agent.service quorate-boot.service
}

if [ "${1:-}" = unpack ]; then unpack; else boot; fi
