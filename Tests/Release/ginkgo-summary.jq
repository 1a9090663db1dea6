# Prints the failed tests of a Ginkgo report, and the counts. A test that was selected and did not run counts as skipped.
.[0] | .SpecReports //= [] | .PreRunStats.SpecsThatWillRun as $selected
| (.SpecReports | map(select(.State == "passed" and .LeafNodeType == "It")) | length) as $passed
| (.SpecReports | map(select(.State | IN("passed", "skipped", "pending") | not))) as $failed
| ($failed[] | "failed: \(.ContainerHierarchyTexts + [.LeafNodeText] | join(" "))"),
  "\($passed) passed, \($failed | length) failed, \($selected - $passed - ($failed | length)) skipped"
