#!/bin/bash
# An adapter serves an application's own report as Prometheus metrics.
# shellcheck source=Sources/Examples/example.sh
. "$(dirname "$0")/../example.sh"

deploy deployment/till
say "The application writes this."
show_until sales kubectl exec deployment/till -c till -- cat /state/report
say "Prometheus gets this."
show_until till_sales kubectl get --raw "/api/v1/namespaces/$NAMESPACE/services/till:metrics/proxy/cgi-bin/metrics"
