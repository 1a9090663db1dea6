// Each of the 500 C++ files of the two BoringSSLs parses these, which is half of their time.
// The Makefile precompiles them.
#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <functional>
#include <initializer_list>
#include <limits>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
