# The engine of playable pages: one WebAssembly file for each protocol. installer/web builds it with
# Emscripten. It is a project of its own, because it has neither threads nor files nor modules.
cmake_minimum_required(VERSION 4.4)
project(lightcone_web_engine LANGUAGES CXX)
if(NOT EMSCRIPTEN)
    message(FATAL_ERROR "This folder needs Emscripten: run installer/web.")
endif()
cmake_path(SET root NORMALIZE "${PROJECT_SOURCE_DIR}/../../..")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_UNITY_BUILD ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)

# Clones share what they have compiled. em++ is a script, whose file does not tell its version.
find_program(LIGHTCONE_CCACHE ccache)
if(LIGHTCONE_CCACHE)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${CMAKE_COMMAND}" -E env "CCACHE_BASEDIR=${root}"
        CCACHE_COMPILERTYPE=clang CCACHE_COMPILERCHECK=string:emscripten-${EMSCRIPTEN_VERSION}
        "${LIGHTCONE_CCACHE}")
endif()

# The machine's headers of Boost and fmt, without those of its C library beside them.
file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/include")
foreach(header IN ITEMS boost/json.hpp fmt/format.h)
    cmake_path(GET header PARENT_PATH library)
    find_path(${library}_HEADERS ${header} PATHS /usr/include /usr/local/include REQUIRED
              NO_CMAKE_FIND_ROOT_PATH)
    file(CREATE_LINK "${${library}_HEADERS}/${library}" "${PROJECT_BINARY_DIR}/include/${library}"
         SYMBOLIC)
endforeach()
include_directories("${root}")
add_compile_definitions(FMT_HEADER_ONLY)
include_directories(SYSTEM "${PROJECT_BINARY_DIR}/include")

add_compile_options(-Oz -fwasm-exceptions -ffp-contract=off "-ffile-prefix-map=${root}="
                    "SHELL:-include engine/web/wasm/from_chars.h")
# Without Emscripten's script: resources/web/engine.js gives the file the little that it imports.
# -O1 leaves Binaryen out, whose version often does not fit.
add_link_options(-O1 -fwasm-exceptions --no-entry -sSTANDALONE_WASM -sASSERTIONS=0 -sFILESYSTEM=0
                 -sSTACK_SIZE=4MB -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=1GB
                 -Wl,--strip-all -Wl,--compress-relocations)

# unit(NAME FOLDER… [WITHOUT SUBFOLDER…]): folders that are compiled as one. The linker drops what a page
# does not call.
function(unit name)
    cmake_parse_arguments(ARG "" "" WITHOUT ${ARGN})
    list(TRANSFORM ARG_UNPARSED_ARGUMENTS REPLACE ".+" "${root}engine/\\0/*.cpp")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${ARG_UNPARSED_ARGUMENTS})
    foreach(folder IN LISTS ARG_WITHOUT)
        list(FILTER sources EXCLUDE REGEX "/engine/${folder}/")
    endforeach()
    add_library(${name} OBJECT ${sources})
    set_property(GLOBAL APPEND PROPERTY UNITS ${name})
endfunction()

unit(basics core describe language kv node)
# These three need signals, files or processors. They are the only sources that are left out by name.
set_source_files_properties("${root}engine/core/held_signals.cpp" "${root}engine/core/output_file.cpp"
                            "${root}engine/core/processors.cpp" PROPERTIES HEADER_FILE_ONLY ON)
unit(traces trace WITHOUT trace/formats)
target_sources(traces PRIVATE "${root}engine/trace/formats/stored_settings.cpp")
unit(event_texts trace/formats/text)
unit(simulation faults sim)
unit(analysis analysis
     WITHOUT analysis/checkers/raft analysis/checkers/transactions analysis/checkers/workloads)
unit(drawings render/drawing render/timeline)
unit(boards render WITHOUT render/drawing render/timeline)
unit(scenario scenario)
unit(session session WITHOUT session/native session/editing session/watching session/sources/recorded)
unit(explain explain WITHOUT explain/compare explain/episodes/figure explain/incidents/figure)
unit(lessons lessons)
unit(player web/play web/scenes)
get_property(units GLOBAL PROPERTY UNITS)
add_library(platform OBJECT platform.cpp)
add_library(libraries OBJECT libraries.cpp)

file(GLOB protocols RELATIVE "${root}engine/protocols" CONFIGURE_DEPENDS
     "${root}engine/protocols/*/protocol.cpp")
foreach(file IN LISTS protocols)
    cmake_path(GET file PARENT_PATH name)
    unit(protocol_${name} protocols/${name})
    file(CONFIGURE OUTPUT ${name}_catalog.cpp @ONLY CONTENT [[
#include "engine/node/catalog.h"
namespace lightcone::protocols::@name@ { const node::Protocol& protocol(); }
std::span<const lightcone::node::Protocol* const> lightcone::node::catalog()
{
    static const auto* const only = &protocols::@name@::protocol();
    return {&only, 1};
}
]])
    target_sources(protocol_${name} PRIVATE "${PROJECT_BINARY_DIR}/${name}_catalog.cpp")
    add_executable(${name})
    target_link_libraries(${name} PRIVATE protocol_${name} ${units} platform libraries)
    set_target_properties(${name} PROPERTIES SUFFIX .wasm RUNTIME_OUTPUT_DIRECTORY engines)
endforeach()
