// Made by protoc-gen-martlet from Protos/. Do not edit.
#pragma once
#include <stdint.h>

// The martlet_message of an RPC protocol's message, by the index that its view has.
const void *martlet_rpc_message_at(uint32_t index);
uint32_t martlet_rpc_message_count(void);
