# shellcheck shell=bash
address 198.51.100.7; ip route add default via 198.51.100.1
# Behind a hypervisor's NAT, all machines that were made from one image have this address.
ip link add nat up type veth peer name hypervisor; ip link set hypervisor up
ip address add fec0::15/64 dev nat nodad; ip route add default via fec0::2
echo "== without"; $M init $F > $D/init 2>&1 || cat $D/init; node_ips
echo "== with"; ip address add 2001:db8:7::7/64 dev up0 nodad
until_true is '198.51.100.7 2001:db8:7::7' node_ips; node_ips
