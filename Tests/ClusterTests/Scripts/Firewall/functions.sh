# shellcheck shell=bash
# The firewalls of these tests allow no more than a machine needs: not even replies.
close_input() {
    $1 -A INPUT -i lo -j ACCEPT; $1 -P INPUT DROP
    [[ $1 != ip6* ]] || $1 -A INPUT -i up0 -p ipv6-icmp -j ACCEPT
}
rules() { for program in ip{,6}tables-{nft,legacy}; do $program -S; done 2>&1; nft -s list ruleset 2>&1; }
answer() { eventually "$@" | cut -c 1-3; }
