// The dashboard's files, compiled into the program.
#include "martlet_embedded.h"

#include <string.h>

// The Makefile writes this header, which says whether it has put the bundles and the libraries into .build/web.
// Looking for those files here would not do, since no build notices a file that appears later.
#if __has_include(<martlet_web.h>)
#include <martlet_web.h>
#endif

// #embed is part of C23, and an extension of the C11 that the package uses.
#pragma clang diagnostic ignored "-Wc23-extensions"

static const struct {
    const char *path;
    const unsigned char *text;
} files[] = {
#if !MARTLET_WEB_IS_BUNDLED
#include "../../../Generated/Dashboard/files.h"
#else
    {"icon.svg", (const unsigned char[]){
#embed "../../Components/Dashboard/Web/icon.svg" suffix(, 0)
    }},
    {"index.html", (const unsigned char[]){
#embed "../../Components/Dashboard/Web/index.html" suffix(, 0)
    }},
    {"styles/chevron.svg", (const unsigned char[]){
#embed "../../Components/Dashboard/Web/styles/chevron.svg" suffix(, 0)
    }},
    {"main.js", (const unsigned char[]){
#embed "../../../.build/web/main.js" suffix(, 0)
    }},
    {"styles/main.css", (const unsigned char[]){
#embed "../../../.build/web/main.css" suffix(, 0)
    }},
    {"libraries/codemirror.css", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/codemirror/lib/codemirror.css" suffix(, 0)
    }},
    {"libraries/codemirror.js", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/codemirror/lib/codemirror.js" suffix(, 0)
    }},
    {"libraries/codemirror-yaml.js", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/codemirror/mode/yaml/yaml.js" suffix(, 0)
    }},
    {"libraries/js-yaml.js", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/nodejs/js-yaml/dist/js-yaml.min.js" suffix(, 0)
    }},
    {"libraries/xterm.css", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/xterm/xterm.css" suffix(, 0)
    }},
    {"libraries/xterm.js", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/xterm/xterm.js" suffix(, 0)
    }},
    {"libraries/xterm-canvas.js", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/xterm/addons/canvas/xterm-addon-canvas.js" suffix(, 0)
    }},
    {"libraries/xterm-fit.js", (const unsigned char[]){
#embed "../../../.build/web/libraries/usr/share/javascript/xterm/addons/fit/xterm-addon-fit.js" suffix(, 0)
    }},
#endif
};

const char *martlet_dashboard_file(const char *path) {
    for (size_t index = 0; index < sizeof files / sizeof files[0]; index++) {
        if (strcmp(files[index].path, path) == 0) return (const char *)files[index].text;
    }
    return NULL;
}
