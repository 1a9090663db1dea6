#!/bin/sh
# Turns each line like "[sales] = 42" into a counter.
printf 'Content-Type: text/plain; version=0.0.4\r\n\r\n'
sed -n 's/^\[\(.*\)\] *= *\([0-9]*\)$/# TYPE till_\1_total counter\ntill_\1_total \2/p' /state/report
