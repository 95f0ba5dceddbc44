# The shared libraries, and the modules that stand on them. See README.md.

set(LIGHTCONE_ENGINE_HEADERS
    <algorithm> <array> <chrono> <compare> <cstdint> <deque> <filesystem> <functional> <map> <memory>
    <optional> <set> <span> <string> <string_view> <tuple> <unordered_map> <utility> <variant> <vector>
    <fmt/format.h> <boost/container/flat_map.hpp> <boost/container/flat_set.hpp> <boost/describe.hpp>
    <boost/mp11.hpp> <charconv> <cmath> <fmt/ranges.h>)
set(LIGHTCONE_ENGINE_HEADERS "${LIGHTCONE_ENGINE_HEADERS}" PARENT_SCOPE)
lightcone_add_pch(hot HEADERS ${LIGHTCONE_ENGINE_HEADERS} LIBRARIES ${LIGHTCONE_BASICS}
                  HOUSE engine/node/hosted.h engine/node/step.h engine/kv/store.h)
lightcone_add_pch(warm HEADERS ${LIGHTCONE_ENGINE_HEADERS} LIBRARIES ${LIGHTCONE_BASICS}
                  HOUSE engine/trace/index.h engine/script/script.h engine/judge/checks.h)
lightcone_add_pch(cold HEADERS ${LIGHTCONE_ENGINE_HEADERS} LIBRARIES ${LIGHTCONE_BASICS}
                  HOUSE engine/session/session.h engine/script/script.h)

# What a protocol stands on. A module fits if it was built with the same of these headers.
set(open core describe language kv node)
list(TRANSFORM open PREPEND engine/)
lightcone_sources(headers ${open})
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
lightcone_unit(NAME lightcone_engine TYPE SHARED PROFILE hot FOLDERS ${open} engine/modules
               LIBRARIES ${CMAKE_DL_LIBS})
add_library(lightcone::engine ALIAS lightcone_engine)
target_sources(lightcone_engine PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/headers_hash.cpp"
               PUBLIC FILE_SET HEADERS BASE_DIRS "${PROJECT_SOURCE_DIR}" FILES ${headers})
target_compile_features(lightcone_engine PUBLIC cxx_std_20)
target_compile_options(lightcone_engine INTERFACE -ffp-contract=off)
set_target_properties(lightcone_engine PROPERTIES EXPORT_NAME engine LIGHTCONE_HEADERS_HASH ${hash}
                      EXPORT_PROPERTIES LIGHTCONE_HEADERS_HASH)
if(NOT PROJECT_IS_TOP_LEVEL)
    return()
endif()

# What the window needs: traces, the simulator, questions, pictures and sessions.
# These inner loops are over a tenth slower unless they are optimised in full.
set(loops engine/judge/linearizability engine/history/jepsen engine/trace/index.cpp
          engine/picture/timeline/timeline_index.cpp engine/picture/timeline/timeline_lanes.cpp
          engine/picture/timeline/timeline_marks.cpp)
# It does not need the paths of requests, nor what finds episodes. It gets them through `incidents`.
set(paths analysis/analysis analysis/grounds analysis/involvement analysis/stalls analysis/tries
          analysis/walk episodes/card_rows episodes/cluster episodes/composition episodes/elections
          episodes/faults episodes/figure/episode_events episodes/figure/figure episodes/finder
          episodes/lost_writes episodes/replicas episodes/request/passages episodes/request/picking
          episodes/request/telling episodes/sampling episodes/service episodes/step_ground
          episodes/symptoms measure/request_table session/story_reader session/what_if/episode_pairs
          session/what_if/run_comparison)
list(TRANSFORM paths REPLACE ".+" "engine/\\0.cpp")
# The first window shows only lessons. They need none of these, which are listed by their profiles.
set(laterHot entries keys log pairing reader writer)
set(laterWarm analysis/path analysis/stated_path episodes/figure/figure_mermaid history/time_order
              measure/comparison measure/divergence measure/gauges measure/spent measure/standing
              measure/tally picture/algorithm/account picture/algorithm/changes picture/algorithm/told
              picture/drawing/palette picture/drawing/svg picture/timeline/recent
              picture/timeline/timeline_svg script/finished_run session/runner/sweep
              session/runner/unserved sim/chaos sim/site trace/causality trace/formats/chrome
              trace/formats/csv trace/formats/event_line trace/formats/format trace/formats/json
              trace/formats/mermaid trace/formats/shiviz trace/shares trace/state_log)
set(laterCold acts/narration course/driver course/lesson_schedule course/repair course/tasks/grading
              episodes/wording/account episodes/wording/request scenario/load_watch scenario/new_run
              scenario/picture_flaws scenario/reading/all_errors scenario/reading/typing scenario/respelling)
list(TRANSFORM laterHot REPLACE ".+" "engine/history/jepsen/jepsen_\\0.cpp")
list(TRANSFORM laterWarm REPLACE ".+" "engine/\\0.cpp")
list(TRANSFORM laterCold REPLACE ".+" "engine/\\0.cpp")
list(APPEND laterCold engine/episodes/stored engine/session/editing engine/session/watching
                      engine/session/what_if)
set(later ${laterHot} ${laterWarm} ${laterCold} ${paths})
set(cold engine/picture/boards engine/picture/topology engine/episodes/wording engine/picture/strand)
# The fuzzers' build runs all tests under the sanitizers, and the long ones spend their time here.
set(profile cold)
if(LIGHTCONE_FUZZ)
    set(profile warm)
endif()
lightcone_unit(NAME lightcone_loops TYPE OBJECT PROFILE hot FOLDERS ${loops} WITHOUT ${later})
lightcone_unit(NAME lightcone_simulation TYPE OBJECT PROFILE warm
               FOLDERS engine/ancestry engine/faults engine/sim engine/script engine/session/runner
                       engine/trace
               WITHOUT ${loops} ${later} LIBRARIES PkgConfig::zstd ZLIB::ZLIB)
lightcone_unit(NAME lightcone_questions TYPE OBJECT PROFILE warm
               FOLDERS engine/query engine/history engine/judge engine/measure engine/analysis
                       engine/episodes engine/picture
               WITHOUT ${loops} ${cold} ${later} engine/judge/raft engine/judge/transactions
                       engine/judge/workloads)
lightcone_unit(NAME lightcone_session TYPE OBJECT PROFILE ${profile}
               FOLDERS engine/acts engine/scenario engine/lesson engine/session engine/course ${cold}
               WITHOUT engine/session/runner ${later})
add_library(lightcone_lessons SHARED)
target_link_libraries(lightcone_lessons PUBLIC lightcone_engine
                      PRIVATE lightcone_loops lightcone_simulation lightcone_questions lightcone_session)
if(NOT LIGHTCONE_SANITIZE)
    target_link_options(lightcone_lessons PRIVATE LINKER:--no-undefined) # it calls nothing of `later`
endif()

lightcone_unit(NAME lightcone_runs_warm TYPE OBJECT PROFILE warm FOLDERS ${laterWarm})
lightcone_unit(NAME lightcone_runs_hot TYPE OBJECT PROFILE hot FOLDERS ${laterHot})
lightcone_unit(NAME lightcone_runs_cold TYPE OBJECT PROFILE ${profile} FOLDERS ${laterCold} WITHOUT ${paths})
add_library(lightcone_runs SHARED)
target_link_libraries(lightcone_runs PUBLIC lightcone_lessons
                      PRIVATE lightcone_runs_hot lightcone_runs_warm lightcone_runs_cold)

# A folder under engine/protocols with a protocol.cpp is a protocol. Who links lightcone_catalog gets
# them all built.
add_library(lightcone_catalog INTERFACE)
file(GLOB protocolFiles CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/protocols/*/protocol.cpp")
foreach(file IN LISTS protocolFiles)
    cmake_path(GET file PARENT_PATH folder)
    cmake_path(GET folder FILENAME name)
    lightcone_unit(NAME lightcone_protocol_${name} TYPE SHARED PROFILE hot
                   FOLDERS engine/protocols/${name})
    lightcone_add_entry(lightcone_protocol_${name} ${name} "")
    lightcone_publish(protocol_${name})
    add_dependencies(lightcone_catalog module_protocol_${name})
    set_property(GLOBAL APPEND PROPERTY LIGHTCONE_PROTOCOLS ${name})
endforeach()

# Two modules use Asio, and one process must not have two copies of it.
lightcone_unit(NAME lightcone_asio TYPE SHARED PROFILE hot FOLDERS engine/asio
               LIBRARIES OpenSSL::SSL OpenSSL::Crypto)
target_compile_definitions(lightcone_asio PUBLIC BOOST_ASIO_SEPARATE_COMPILATION)
lightcone_unit(NAME lightcone_process TYPE STATIC PROFILE cold FOLDERS engine/process
               LIBRARIES lightcone_engine)
lightcone_unit(NAME lightcone_judges TYPE SHARED PROFILE warm
               FOLDERS engine/judge/raft engine/judge/transactions engine/judge/workloads
               LIBRARIES lightcone_runs)
lightcone_unit(NAME lightcone_hosting TYPE SHARED PROFILE warm FOLDERS engine/hosting
               LIBRARIES lightcone_judges lightcone_process)
lightcone_unit(NAME lightcone_paths TYPE SHARED PROFILE warm FOLDERS ${paths} LIBRARIES lightcone_runs)
lightcone_unit(NAME lightcone_find TYPE SHARED PROFILE warm FOLDERS engine/find LIBRARIES lightcone_paths)
lightcone_unit(NAME lightcone_experiment TYPE SHARED PROFILE warm FOLDERS engine/experiment
               LIBRARIES lightcone_incidents)
lightcone_unit(NAME lightcone_incidents TYPE SHARED PROFILE warm FOLDERS engine/incidents
               LIBRARIES lightcone_paths)
lightcone_unit(NAME lightcone_web TYPE SHARED PROFILE cold FOLDERS engine/web WITHOUT engine/web/wasm
               LIBRARIES lightcone_incidents ZLIB::ZLIB)
lightcone_unit(NAME lightcone_import TYPE SHARED PROFILE warm FOLDERS engine/import
               LIBRARIES lightcone_judges lightcone_process PkgConfig::pcre2 ZLIB::ZLIB)
lightcone_unit(NAME lightcone_programs TYPE SHARED PROFILE warm FOLDERS engine/programs
               LIBRARIES lightcone_hosting)
lightcone_unit(NAME lightcone_systems TYPE SHARED PROFILE warm FOLDERS engine/systems
               LIBRARIES lightcone_hosting lightcone_asio)

# Nodes and their clients are hot; what watches and manages them is not. The linker keeps the first
# copy of a template, so the hot objects come first.
set(watching admin mirror recorder source)
list(TRANSFORM watching PREPEND engine/cluster/)
set(ground lightcone_runs lightcone_process lightcone_asio PkgConfig::toml)
lightcone_unit(NAME lightcone_cluster TYPE SHARED PROFILE hot FOLDERS engine/cluster WITHOUT ${watching}
               LIBRARIES ${ground})
lightcone_unit(NAME lightcone_cluster_watching TYPE OBJECT PROFILE warm FOLDERS ${watching}
               LIBRARIES ${ground})
target_link_libraries(lightcone_cluster PRIVATE $<TARGET_OBJECTS:lightcone_cluster_watching>)
add_dependencies(lightcone_cluster lightcone_cluster_watching)

# A folder under engine/systems with a system.cpp is a real system. The scenario language gets their
# names, and the module their objects.
file(GLOB systemNames CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/systems/*/system.cpp")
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
namespace lightcone::scenario {
constexpr std::string_view systemNames[]{@systemWords@};
extern constinit const std::span<const std::string_view> realSystems{systemNames};
}
]])
file(CONFIGURE OUTPUT system_list.cpp @ONLY CONTENT [[
#include "engine/systems/system.h"
namespace lightcone::systems {
@systemDeclarations@
std::span<const System* const> all()
{
    static const std::array rows{@systemObjects@};
    return rows;
}
}
]])
target_sources(lightcone_lessons PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/system_names.cpp")
target_sources(lightcone_systems PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/system_list.cpp")

add_library(lightcone_modules INTERFACE)
target_link_libraries(lightcone_modules INTERFACE lightcone_catalog)
foreach(name find experiment web import programs systems cluster)
    lightcone_publish(${name})
    add_dependencies(lightcone_modules module_${name})
    # These modules have no mark that says whether they fit, so they go when their ground changes.
    add_custom_command(TARGET lightcone_runs PRE_LINK VERBATIM
                       COMMAND "${CMAKE_COMMAND}" -E rm -f "${LIGHTCONE_MODULE_FOLDER}/${name}.so")
endforeach()

get_property(modules GLOBAL PROPERTY LIGHTCONE_MODULES)
list(JOIN modules "\n" modules)
file(CONFIGURE OUTPUT "${LIGHTCONE_MODULE_FOLDER}/list.txt" CONTENT "${modules}\n")
