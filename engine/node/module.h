#pragma once

#include "engine/node/protocol.h"

#include <boost/config.hpp>
#include <boost/version.hpp>

#include <fmt/core.h>
#include <span>
#include <string_view>

namespace lightcone::node {

/// A lesson or a translation that a module carries.
struct CarriedFile
{
    std::string_view name;
    std::string_view content;
};

/// What the module of a protocol gives to the catalog. lightcone_add_protocol() writes the function
/// `lightconeModule` that returns it.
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

/// What a module and the engine must share, besides the engine's headers. The catalog reads it from
/// the module's file, so that no code of a module that does not fit is run.
#define LIGHTCONE_ABI                                                                              \
    LIGHTCONE_STANDARD_LIBRARY ", Boost " BOOST_LIB_VERSION ", fmt " BOOST_STRINGIZE(FMT_VERSION)
