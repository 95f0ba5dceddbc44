# The engine's libraries. Each consists of whole folders; see modules/README.md.

# The optimisation level of each folder. A subfolder has the level of its parent unless it is listed.
set(LIGHTCONE_PATHS_hot
    core describe language kv node modules protocols real/cluster real/support/asio
    analysis/checkers/linearizability analysis/history/jepsen)
set(LIGHTCONE_PATHS_warm
    trace faults sim analysis render scenario/interpreter session/runner explain search real
    real/cluster/admin real/cluster/mirror real/cluster/recorder real/cluster/source)
set(LIGHTCONE_PATHS_cold
    render/boards render/topology render/sequence_diagram scenario session explain/episodes/formatter lessons web
    real/support/process)
# The only sources with a level of their own. Their inner loops index a trace and lay out the timeline,
# and are over a tenth slower unless they are optimised in full.
list(APPEND LIGHTCONE_PATHS_hot
     trace/index.cpp render/timeline/timeline_index.cpp render/timeline/timeline_lanes.cpp
     render/timeline/timeline_landmarks.cpp)
if(LIGHTCONE_FUZZ) # that build runs all tests under the sanitizers, and the long ones are slow here
    list(APPEND LIGHTCONE_PATHS_warm render/boards render/topology render/sequence_diagram scenario session
                                     explain/episodes/formatter lessons)
endif()

set(LIGHTCONE_ENGINE_HEADERS
    <algorithm> <array> <chrono> <compare> <cstdint> <deque> <filesystem> <functional> <map> <memory>
    <optional> <set> <span> <string> <string_view> <tuple> <unordered_map> <utility> <variant> <vector>
    <fmt/format.h> <boost/container/flat_map.hpp> <boost/container/flat_set.hpp> <boost/describe.hpp>
    <boost/mp11.hpp> <charconv> <cmath> <fmt/ranges.h>)
set(LIGHTCONE_ENGINE_HEADERS "${LIGHTCONE_ENGINE_HEADERS}" PARENT_SCOPE)
lightcone_add_pch(hot HEADERS ${LIGHTCONE_ENGINE_HEADERS} LIBRARIES ${LIGHTCONE_BASICS}
                  OWN_HEADERS engine/node/hosted.h engine/node/step.h engine/kv/store.h)
lightcone_add_pch(warm HEADERS ${LIGHTCONE_ENGINE_HEADERS} LIBRARIES ${LIGHTCONE_BASICS}
                  OWN_HEADERS engine/trace/index.h engine/scenario/interpreter/interpreter.h
                              engine/analysis/checkers/checks.h)
lightcone_add_pch(cold HEADERS ${LIGHTCONE_ENGINE_HEADERS} LIBRARIES ${LIGHTCONE_BASICS}
                  OWN_HEADERS engine/session/session.h engine/scenario/interpreter/interpreter.h)

# What a protocol stands on. A module fits if it was built with the same of these headers.
set(installed core describe language kv node)
list(TRANSFORM installed PREPEND engine/ OUTPUT_VARIABLE folders)
lightcone_sources(headers ${folders})
list(FILTER headers INCLUDE REGEX "\\.h$")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${headers})
set(hash "")
foreach(header IN LISTS headers)
    file(SHA256 "${header}" one)
    string(SHA256 hash "${hash}${one}")
endforeach()
file(CONFIGURE OUTPUT headers_hash.cpp @ONLY CONTENT [[
namespace lightcone::modules {
const char* headersHash() { return "@hash@"; }
}
]])
lightcone_library(engine FOLDERS ${installed} modules LIBRARIES ${CMAKE_DL_LIBS})
add_library(lightcone::engine ALIAS lightcone_engine)
target_sources(lightcone_engine PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/headers_hash.cpp"
               PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}" FILES ${headers})
target_compile_features(lightcone_engine PUBLIC cxx_std_23)
target_compile_options(lightcone_engine INTERFACE -ffp-contract=off)
set_target_properties(lightcone_engine PROPERTIES EXPORT_NAME engine LIGHTCONE_HEADERS_HASH ${hash}
                      EXPORT_PROPERTIES LIGHTCONE_HEADERS_HASH)
if(NOT PROJECT_IS_TOP_LEVEL)
    return()
endif()

# What every program links.
lightcone_library(simulation FOLDERS trace faults sim LIBRARIES lightcone_engine PkgConfig::zstd ZLIB::ZLIB)
lightcone_library(analysis FOLDERS analysis render LIBRARIES lightcone_simulation)
lightcone_library(session FOLDERS scenario session explain lessons LIBRARIES lightcone_analysis)

# A folder under engine/protocols with a protocol.cpp is a protocol. Who links lightcone_catalog gets
# them all built.
add_library(lightcone_catalog INTERFACE)
file(GLOB protocolFiles CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/protocols/*/protocol.cpp")
foreach(file IN LISTS protocolFiles)
    cmake_path(GET file PARENT_PATH folder)
    cmake_path(GET folder FILENAME name)
    lightcone_library(protocol_${name} FOLDERS protocols/${name})
    lightcone_add_entry(lightcone_protocol_${name} ${name} "")
    lightcone_publish(protocol_${name})
    add_dependencies(lightcone_catalog module_protocol_${name})
    set_property(GLOBAL APPEND PROPERTY LIGHTCONE_PROTOCOLS ${name})
endforeach()

# What several modules share. One process must not have two copies of Asio.
lightcone_library(asio FOLDERS real/support/asio LIBRARIES OpenSSL::SSL OpenSSL::Crypto)
target_compile_definitions(lightcone_asio PUBLIC BOOST_ASIO_SEPARATE_COMPILATION)
lightcone_library(process STATIC FOLDERS real/support/process LIBRARIES lightcone_engine)
lightcone_library(hosting FOLDERS real/support/hosting LIBRARIES lightcone_session lightcone_process)
lightcone_library(search_support STATIC FOLDERS search/support LIBRARIES lightcone_engine)

# The modules. The window loads each when it is first used.
lightcone_library(find FOLDERS search/find LIBRARIES lightcone_session lightcone_search_support)
lightcone_library(experiment FOLDERS search/experiment LIBRARIES lightcone_session lightcone_search_support)
lightcone_library(web FOLDERS web WITHOUT web/wasm LIBRARIES lightcone_session ZLIB::ZLIB)
lightcone_library(logs FOLDERS real/logs
                  LIBRARIES lightcone_session lightcone_process PkgConfig::pcre2 ZLIB::ZLIB)
lightcone_library(programs FOLDERS real/programs LIBRARIES lightcone_hosting)
lightcone_library(systems FOLDERS real/systems LIBRARIES lightcone_hosting lightcone_asio)
lightcone_library(cluster FOLDERS real/cluster
                  LIBRARIES lightcone_session lightcone_process lightcone_asio PkgConfig::toml)

# A folder under engine/real/systems with a system.cpp is a real system. The scenario language gets
# their names, and the module their objects.
file(GLOB systemNames CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/real/systems/*/system.cpp")
list(TRANSFORM systemNames REPLACE "^.*/([^/]+)/system\\.cpp$" "\\1")
set(systemWords "")
set(systemDeclarations "")
set(systemObjects "")
foreach(name IN LISTS systemNames)
    string(APPEND systemWords "\"${name}\", ")
    string(APPEND systemDeclarations "namespace ${name} { const System& ${name}System(); }\n")
    string(APPEND systemObjects "&${name}::${name}System(), ")
endforeach()
file(CONFIGURE OUTPUT system_names.cpp @ONLY CONTENT [[
#include <span>
#include <string_view>
namespace lightcone::scenario::parser {
constexpr std::string_view systemNames[]{@systemWords@};
extern constinit const std::span<const std::string_view> realSystems{systemNames};
}
]])
file(CONFIGURE OUTPUT system_list.cpp @ONLY CONTENT [[
#include "engine/real/systems/system.h"
namespace lightcone::real::systems {
@systemDeclarations@
std::span<const System* const> allSystems()
{
    static const std::array rows{@systemObjects@};
    return rows;
}
}
]])
target_sources(lightcone_session PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/system_names.cpp")
target_sources(lightcone_systems PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/system_list.cpp")

add_library(lightcone_modules INTERFACE)
target_link_libraries(lightcone_modules INTERFACE lightcone_catalog)
foreach(name find experiment web logs programs systems cluster)
    lightcone_publish(${name})
    add_dependencies(lightcone_modules module_${name})
    # These modules have no mark that says whether they fit, so they go when a library below changes.
    add_custom_command(TARGET lightcone_session PRE_LINK VERBATIM
                       COMMAND "${CMAKE_COMMAND}" -E rm -f "${LIGHTCONE_MODULE_FOLDER}/${name}.so")
endforeach()

get_property(modules GLOBAL PROPERTY LIGHTCONE_MODULES)
list(JOIN modules "\n" modules)
file(CONFIGURE OUTPUT "${LIGHTCONE_MODULE_FOLDER}/list.txt" CONTENT "${modules}\n")
