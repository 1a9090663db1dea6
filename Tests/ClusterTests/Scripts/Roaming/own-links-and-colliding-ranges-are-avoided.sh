# shellcheck shell=bash
address 10.244.3.7; ip route add default via 10.244.3.1; ip route add 10.144.0.0/12 via 10.244.3.1 table 52
ip address add fec0::15/64 dev up0 nodad; ip route add default via fec0::2
echo 'nameserver 10.96.0.10' > /etc/resolv.conf
echo "== refused"
$M up $F --detach --pod-cidr 10.244.0.0/16 2>&1 | grep '^ '
$M init $F --pod-cidr 10.244.0.0/16 2>&1 | grep '^ '
echo "== chosen"; $M up $F --detach | grep ^Note; node_ips
keys() { cat $D/data/pki/*.crt | md5sum; }; before=$(keys)
echo "== restarted"; $M stop $F >/dev/null; ip route flush table 52; echo > /etc/resolv.conf
$M up $F --detach >/dev/null; node_ips; is "$before" keys && echo same certificates
field nodes '..podCIDR'; field service/kubernetes .spec.clusterIP
# A floating address is all that the link has left, and so the kernel's choice.
echo "== floating"; $M stop $F >/dev/null
ip address add 10.244.3.99/32 dev up0 valid_lft 30 preferred_lft 30; ip address delete 10.244.3.7/24 dev up0
ip route replace default dev up0; $M up $F --detach | grep -o '(.*)$'
