# Replaces what differs between any two runs. `masked` in functions.sh applies this to a whole output at once.
s/[0-9a-f]{8}-[0-9a-f-]{27}/UID/g
s/[0-9a-f]{64}/ID/g
s/(resourceVersion\\?"?: ?\\?")[0-9]+/\1N/g
s,[^ ]*/(LIVE|MERGED)-[0-9]+,\1,g
s/(kube-api-access|debugger|debugger-machine)-[a-z0-9]{5}\b/\1-ID/g
s/hello-[a-z0-9]+-[a-z0-9]{5}\b/hello-ID/g
s/[0-9-]{10}[T ][0-9:.]{8,}(Z| ?[-+][0-9:]{4,5})?/TIME/g
s/[A-Z][a-z]{2}, [0-9]{2} [A-Z][a-z]{2} [0-9]{4} [0-9:]{8} [-+][0-9]{4}/DATE/g

# Ages are in tables, and their column varies in width. A description has quantities such as 1m instead.
/^Name:/! s/(^|\n|   )([0-9]+[ms])+\b/\1AGE/g
s/\bAGE +/AGE   /g

# A transcript ignores white space at the end of a line or of an answer, so that is made visible.
s/([ \t])\n/\1¶\n/g
s/\n\n$/\n¶\n/
s/[^\n]$/&[no newline]\n/
