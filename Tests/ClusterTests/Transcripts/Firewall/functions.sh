# shellcheck shell=bash

# close_input PROGRAM: allows no more than a machine needs, which does not even include replies.
close_input() {
    $1 -A INPUT -i lo -j ACCEPT && $1 -P INPUT DROP || return
    [[ $1 != ip6* ]] || $1 -A INPUT -i up0 -p ipv6-icmp -j ACCEPT
}

# close_host HOST: lets nothing into or through a host but the replies of an API server.
close_host() {
    close_input "on $1 iptables-nft" &&
        on $1 iptables-nft -A INPUT -p tcp --sport 6443 -j ACCEPT &&
        on $1 iptables-nft -P FORWARD DROP
}

# all_rules: prints the sorted rules of all kinds of firewall.
all_rules() {
    local program
    { for program in ip{,6}tables-{nft,legacy}; do $program -S; done; nft -s list ruleset; } 2>&1 | sort
}

# make_guest: makes what looks like a container of Docker's, which serves the current directory at 172.17.0.2.
make_guest() {
    make_host guest && add_switch self docker0 && add_address self docker0 172.17.0.1/16 &&
        plug_in self docker0 guest0 guest eth0 && add_address guest eth0 172.17.0.2/16 172.17.0.1 &&
        on guest busybox httpd -p 80
}

# knock PREFIX TARGET...: says for each target whether a curl after that prefix can connect to it within a second.
knock() {
    local target
    for target in "${@:2}"; do
        $1 curl -s -m 1 --noproxy '*' -o /dev/null -w "$target %{time_connect}\n" $target &
    done | sort | awk '{ print $1, ($2 > 0 ? "open" : "closed") }'
}
