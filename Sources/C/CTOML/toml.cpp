#include "martlet_toml.h"

// Declarations only: the code is in Debian's shared library.
#define TOML_HEADER_ONLY 0
#define TOML_SHARED_LIB 1
#include <toml++/toml.h>

#include <algorithm>
#include <cstring>
#include <sstream>
#include <utility>
#include <vector>

// A table keeps its keys sorted by name, but each knows where it stood.
static std::vector<toml::key> keys_as_written(const toml::table &table) {
    std::vector<toml::key> keys;
    for (auto &&member : table) keys.push_back(member.first);
    std::sort(keys.begin(), keys.end(), [](auto &a, auto &b) { return a.source().begin < b.source().begin; });
    return keys;
}

static void write_json(std::ostream &out, const toml::node &node) {
    const char *separator = "";
    if (auto table = node.as_table()) {
        out << '{';
        for (auto &key : keys_as_written(*table)) {
            write_json(out << std::exchange(separator, ","), toml::value<std::string>(key.str()));
            write_json(out << ':', table->at(key.str()));
        }
        out << '}';
    } else if (auto array = node.as_array()) {
        out << '[';
        for (auto &element : *array) write_json(out << std::exchange(separator, ","), element);
        out << ']';
    } else if (node.is_string() || node.is_boolean() || node.is_integer()) {
        out << toml::json_formatter(node);
    } else {
        out << "null";
    }
}

char *martlet_toml_to_json(const char *text, size_t length, bool *is_valid) {
    std::ostringstream out;
    try {
        write_json(out, toml::parse(std::string_view(text, length)));
        *is_valid = true;
    } catch (const toml::parse_error &error) {
        out << error.description() << " (at " << error.source().begin << ')';
        *is_valid = false;
    }
    return strdup(out.str().c_str());
}
