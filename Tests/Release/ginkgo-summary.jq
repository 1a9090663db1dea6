# Prints the failed tests of a Ginkgo report, and the counts. A test that was selected and did not run counts as skipped.
# `--rawfile expected FILE` names the tests that may fail, by parts of their names; lines with `#` are comments.
def name: .ContainerHierarchyTexts + [.LeafNodeText] | join(" ");
($ARGS.named.expected // "" | split("\n") | map(select(. != "" and (startswith("#") | not)))) as $parts
| def is_expected: name as $name | any($parts[]; inside($name));
  .[0] | .SpecReports //= [] | .PreRunStats.SpecsThatWillRun as $selected
| (.SpecReports | map(select(.State == "passed" and .LeafNodeType == "It"))) as $passed
| (.SpecReports | map(select(.State | IN("passed", "skipped", "pending") | not))) as $failures
| ($failures | map(select(is_expected))) as $expected
| ($failures | map(select(is_expected | not))) as $failed
| ($passed[] | select(is_expected) | "passed, though it is expected to fail: \(name)"),
  ($expected[] | "failed as expected: \(name)"),
  ($failed[] | "failed: \(name)"),
  "\($passed | length) passed, \($failed | length) failed, "
  + (if $expected == [] then "" else "\($expected | length) failed as expected, " end)
  + "\($selected - ($passed + $failures | length)) skipped"
