// The ingress proxy's Lua scripts, compiled into the program. TidyTests holds this list against the folder.
#include "martlet_embedded.h"

// #embed is part of C23, and an extension of the C11 that the package uses.
#pragma clang diagnostic ignored "-Wc23-extensions"

const char *const martlet_body_lua = (const char *)(const unsigned char[]){
#embed "../../Components/Ingress/Lua/body.lua" suffix(, 0)
};

const char *const martlet_mirror_lua = (const char *)(const unsigned char[]){
#embed "../../Components/Ingress/Lua/mirror.lua" suffix(, 0)
};

const char *const martlet_request_lua = (const char *)(const unsigned char[]){
#embed "../../Components/Ingress/Lua/request.lua" suffix(, 0)
};
