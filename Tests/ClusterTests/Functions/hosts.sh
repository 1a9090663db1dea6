# shellcheck shell=bash
# Three hosts made of network namespaces, for `martlet init` and `martlet join`. The machine itself is `first`.
#
#     first (192.0.2.1) ─ near (192.0.2.2, 198.51.100.1) ─ far (198.51.100.2)

# make_hosts: makes and connects the hosts.
make_hosts() {
    host[first]=$$
    hostname first && make_host near && make_host far &&
        ip link set up1 netns ${host[near]} && add_address near up1 192.0.2.2/24 192.0.2.3 &&
        add_cable near down0 far up0 && add_address near down0 198.51.100.1/24 && make_router near &&
        move_far 198.51.100.2
}

# move_far ADDRESS: replaces the address of the host `far`.
move_far() { on far ip address flush up0 && add_address far up0 $1/24 198.51.100.1; }

# martlet_on HOST ARGUMENT...: runs martlet on a host, with the directories $D/HOST and $D/HOST-state.
martlet_on() { on $1 $M "${@:2}" --data-dir $D/$1 --state-dir $D/$1-state; }
