#!/bin/bash
# `make bench NAME=client`: the CPU time and memory of an informer on 10,000 PODS of a kube-apiserver, and of an idle operator.
# CLIENT_GO is the program that was built from informer.go. informer-bench and WebsiteOperator lie beside martlet.
# shellcheck source=common.sh
. "$(dirname "$0")/common.sh"
make_credentials
start_etcd
start_apiserver
until_true mctl get namespace default
python3 $here/informer.py ${M%/*} ${PODS:-$(size 10000 1000)}
