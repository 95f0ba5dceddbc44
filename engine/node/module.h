#pragma once

#include "engine/node/protocol.h"

#include <boost/config.hpp>
#include <boost/version.hpp>

#include <fmt/core.h>
#include <span>
#include <string_view>

namespace lightcone::node {

/// A lesson or a translation file that is embedded in a module.
struct CarriedFile
{
    std::string_view name;
    std::string_view content;
};

/// What a protocol's module exports to the catalog. The CMake function lightcone_add_protocol()
/// generates the entry point `lightconeModule`, which returns this struct.
struct ProtocolModule
{
    const char* mark;
    const Protocol& (*protocol)();
    std::span<const CarriedFile> files;
};

} // namespace lightcone::node

#if defined(_GLIBCXX_DEBUG)
#define LIGHTCONE_STANDARD_LIBRARY "libstdc++ in debug mode"
#elif defined(__GLIBCXX__)
#define LIGHTCONE_STANDARD_LIBRARY "libstdc++ ABI " BOOST_STRINGIZE(_GLIBCXX_USE_CXX11_ABI)
#else
#define LIGHTCONE_STANDARD_LIBRARY BOOST_STDLIB
#endif

/// The ABI that a module and the engine must share, in addition to the engine's headers. The
/// catalog reads this string from the module's file, so that no code of an incompatible module is
/// run.
#define LIGHTCONE_ABI                                                                              \
    LIGHTCONE_STANDARD_LIBRARY ", Boost " BOOST_LIB_VERSION ", fmt " BOOST_STRINGIZE(FMT_VERSION)
