// Made by `make generate`, for Sources/C/CEmbedded/dashboard.c.
{"api/client.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/client.js" suffix(, 0)
}},
{"api/connection.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/connection.js" suffix(, 0)
}},
{"api/history.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/history.js" suffix(, 0)
}},
{"api/kinds.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/kinds.js" suffix(, 0)
}},
{"api/live-list.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/live-list.js" suffix(, 0)
}},
{"api/log-reader.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/log-reader.js" suffix(, 0)
}},
{"api/session.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/session.js" suffix(, 0)
}},
{"api/shell.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/shell.js" suffix(, 0)
}},
{"api/streams.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/streams.js" suffix(, 0)
}},
{"api/why.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/api/why.js" suffix(, 0)
}},
{"core/dom.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/core/dom.js" suffix(, 0)
}},
{"core/format.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/core/format.js" suffix(, 0)
}},
{"core/libraries.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/core/libraries.js" suffix(, 0)
}},
{"core/route.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/core/route.js" suffix(, 0)
}},
{"core/view.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/core/view.js" suffix(, 0)
}},
{"icon.svg", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/icon.svg" suffix(, 0)
}},
{"index.html", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/index.html" suffix(, 0)
}},
{"main.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/main.js" suffix(, 0)
}},
{"model/columns.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/columns.js" suffix(, 0)
}},
{"model/diff.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/diff.js" suffix(, 0)
}},
{"model/health.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/health.js" suffix(, 0)
}},
{"model/manifests.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/manifests.js" suffix(, 0)
}},
{"model/phrases.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/phrases.js" suffix(, 0)
}},
{"model/positions.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/positions.js" suffix(, 0)
}},
{"model/relations.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/relations.js" suffix(, 0)
}},
{"model/signing-request.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/signing-request.js" suffix(, 0)
}},
{"model/topology.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/topology.js" suffix(, 0)
}},
{"model/yaml.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/model/yaml.js" suffix(, 0)
}},
{"object/actions.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/actions.js" suffix(, 0)
}},
{"object/batches.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/batches.js" suffix(, 0)
}},
{"object/changes.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/changes.js" suffix(, 0)
}},
{"object/create.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/create.js" suffix(, 0)
}},
{"object/editor.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/editor.js" suffix(, 0)
}},
{"object/logs.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/logs.js" suffix(, 0)
}},
{"object/page.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/page.js" suffix(, 0)
}},
{"object/related.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/related.js" suffix(, 0)
}},
{"object/reversals.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/reversals.js" suffix(, 0)
}},
{"object/source.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/source.js" suffix(, 0)
}},
{"object/subject.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/subject.js" suffix(, 0)
}},
{"object/summary.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/summary.js" suffix(, 0)
}},
{"object/terminal.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/object/terminal.js" suffix(, 0)
}},
{"pages/list.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/pages/list.js" suffix(, 0)
}},
{"pages/map.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/pages/map.js" suffix(, 0)
}},
{"pages/overview.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/pages/overview.js" suffix(, 0)
}},
{"shell/keys.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/keys.js" suffix(, 0)
}},
{"shell/palette.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/palette.js" suffix(, 0)
}},
{"shell/router.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/router.js" suffix(, 0)
}},
{"shell/shell.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/shell.js" suffix(, 0)
}},
{"shell/sign-in.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/sign-in.js" suffix(, 0)
}},
{"shell/theme.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/theme.js" suffix(, 0)
}},
{"shell/timeline.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/shell/timeline.js" suffix(, 0)
}},
{"styles/base.css", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/base.css" suffix(, 0)
}},
{"styles/chevron.svg", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/chevron.svg" suffix(, 0)
}},
{"styles/editor.css", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/editor.css" suffix(, 0)
}},
{"styles/figures.css", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/figures.css" suffix(, 0)
}},
{"styles/main.css", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/main.css" suffix(, 0)
}},
{"styles/pages.css", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/pages.css" suffix(, 0)
}},
{"styles/shell.css", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/styles/shell.css" suffix(, 0)
}},
{"summaries/access.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/summaries/access.js" suffix(, 0)
}},
{"summaries/network.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/summaries/network.js" suffix(, 0)
}},
{"summaries/storage.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/summaries/storage.js" suffix(, 0)
}},
{"summaries/workloads.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/summaries/workloads.js" suffix(, 0)
}},
{"widgets/causes.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/causes.js" suffix(, 0)
}},
{"widgets/chart.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/chart.js" suffix(, 0)
}},
{"widgets/code.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/code.js" suffix(, 0)
}},
{"widgets/dialog.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/dialog.js" suffix(, 0)
}},
{"widgets/fields.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/fields.js" suffix(, 0)
}},
{"widgets/icons.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/icons.js" suffix(, 0)
}},
{"widgets/object-table.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/object-table.js" suffix(, 0)
}},
{"widgets/parts.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/parts.js" suffix(, 0)
}},
{"widgets/selection.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/selection.js" suffix(, 0)
}},
{"widgets/table.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/table.js" suffix(, 0)
}},
{"widgets/usage.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/usage.js" suffix(, 0)
}},
{"widgets/yaml-dialog.js", (const unsigned char[]){
#embed "../../Sources/Components/Dashboard/Web/widgets/yaml-dialog.js" suffix(, 0)
}},
