# A man page from the description that ArgumentParser gives of a program.
def text: gsub("\\\\"; "\\e") | gsub("-"; "\\-") | split("\n") | map("\\&" + .) | join("\n");
def flags: [.names[]? | (if .kind == "long" then "--" else "-" end) + .name] | join(", ");
def argument:
    ".TP",
    "\\fB\(flags | text)\\fR" + (if .kind == "flag" then "" else " \\fI\(.valueName | text)\\fR" end),
    ((.abstract // "") + (if (.defaultValue // "") == "" then "" else " (default: \(.defaultValue))" end) | text);
def command:
    ".SS \((.superCommands // []) + [.commandName] | join(" ") | text)",
    (.abstract, .discussion | strings | text),
    (.arguments[]? | select(.shouldDisplay and (.valueName | IN("help", "version") | not)) | argument);

.command
| ".TH \(.commandName | ascii_upcase) 1", ".SH NAME", "\(.commandName) \\- \(.abstract)", ".SH COMMANDS",
    (.subcommands[] | recurse(.subcommands[]?) | select(.shouldDisplay != false and .commandName != "help") | command)
