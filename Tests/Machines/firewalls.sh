#!/bin/bash
# The checks with Docker, ufw and firewalld that run.sh runs inside a machine. Usage: firewalls.sh FUNCTION
# shellcheck disable=SC2317 # The last line calls the functions.
# shellcheck source=/dev/null # It is checked by itself.
. ./checks.sh true

# Another machine, at 203.0.113.2. Firewalls treat the machine's own connections differently.
outside() { ip netns exec outside "$@"; }
from_outside() { outside curl -sm 5 "http://$1"; }

gets_a_neighbour() {
    [ ! -e /var/lib/martlet/pki ] || martlet reset --force --delete-volumes
    apt_get install busybox-static
    mkdir -p www/bin && echo hello > www/index.html && cp /bin/busybox www/bin
    ip netns add outside
    ip link add beyond up type veth peer name eth0 netns outside
    ip address add 203.0.113.1/24 dev beyond
    outside sh -c 'ip address add 203.0.113.2/24 dev eth0; ip link set eth0 up; ip route add default via 203.0.113.1'
    systemd-run --quiet ip netns exec outside busybox httpd -f -h "$PWD/www"
}

starts_a_cluster() {
    martlet up --detach --sample
    mctl delete deployment/hello service/hello
    mctl apply -f workload.yaml
}

pods_work() {
    eventually prints hello fetch http://server
    eventually prints hello fetch http://203.0.113.2
    for port in 30081 80; do eventually prints hello from_outside 203.0.113.1:$port; done
    martlet check
}

container_address() { docker inspect --format '{{.NetworkSettings.IPAddress}}' web; }

containers_work() {
    eventually prints hello docker exec web /bin/busybox timeout 10 /bin/busybox wget -qO- http://203.0.113.2
    eventually prints hello from_outside 203.0.113.1:8088
}

# The container listens at port 81, too, which it has not published.
containers_are_isolated() {
    prints hello curl -sm 10 "http://$(container_address):81"
    not from_outside "$(container_address):81"
}

all_works() {
    pods_work
    containers_work
    containers_are_isolated
    not fetch "http://$(container_address):81"
}

api_is_closed() { not outside curl -skm 5 https://203.0.113.1:6443; }

# The order of Docker's rules depends on when it last wrote them.
rules() { nft --stateless list ruleset | sort; }

resets() {
    martlet reset --delete-volumes
    not grep -E 'martlet|CNI' <<< "$(rules; ls /etc/firewalld/policies)"
    containers_work
    containers_are_isolated
}

# Each of them comes after Martlet.

docker_comes_later() {
    starts_a_cluster
    apt_get install docker.io
    tar -C www -c . | docker import - web
    docker run --detach --restart always --stop-timeout 0 --name web --publish 8088:80 web \
        /bin/busybox sh -c '/bin/busybox httpd -p 81; exec /bin/busybox httpd -f -p 80'
    eventually prints '-P FORWARD DROP' sh -c 'iptables -S FORWARD | head -n 1'
    all_works
}

enables_ufw() {
    ufw allow 22/tcp
    ufw --force enable
}

ufw_comes_later() {
    apt_get install ufw
    enables_ufw
    all_works
    api_is_closed
    martlet logs firewall | grep 'ufw allow 6443/tcp'
}

ufw_and_docker_reload() {
    ufw reload
    systemctl restart docker
    all_works
    ufw status | grep 'Status: active'
}

# ufw leaves FORWARD open when it is disabled, and firewalld leaves Docker's containers to that policy.
firewalld_comes_later() {
    ufw disable
    iptables -P FORWARD DROP
    apt_get install firewalld
    systemctl start firewalld
    eventually firewall-cmd --state
    systemctl restart docker
    all_works
    api_is_closed
}

firewalld_reloads() {
    eventually test -e /etc/firewalld/policies/martlet-pods.xml
    firewall-cmd --reload
    firewall-cmd --get-active-policies | grep martlet-pods
    all_works
}

# Each of them is there before Martlet.

# Usage: comes_first COMMAND_THAT_RELOADS...
comes_first() {
    "$@"
    containers_work
    rules > rules.before
    starts_a_cluster
    eventually prints hello fetch http://server
    "$@"
    all_works
    resets
    diff rules.before <(rules)
}

firewalld_comes_first() { comes_first firewall-cmd --reload; }

ufw_comes_first() {
    systemctl stop firewalld
    systemctl restart docker
    enables_ufw
    comes_first ufw reload
}

"$@"
