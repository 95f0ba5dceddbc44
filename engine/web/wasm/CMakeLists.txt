# The engine of playable pages: one WebAssembly file for each protocol. installer/web builds it with
# Emscripten. It is a project of its own, because it has neither threads nor files nor modules.
cmake_minimum_required(VERSION 3.23)
project(lightcone_web_engine LANGUAGES CXX)
if(NOT EMSCRIPTEN)
    message(FATAL_ERROR "This folder needs Emscripten: run installer/web.")
endif()
cmake_path(SET root NORMALIZE "${PROJECT_SOURCE_DIR}/../../..")

set(CMAKE_CXX_STANDARD 20)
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

# unit(NAME FOLDER… [WITHOUT REGEX]): sources that are compiled as one. The linker drops what a page
# does not call.
function(unit name)
    cmake_parse_arguments(ARG "" WITHOUT "" ${ARGN})
    list(TRANSFORM ARG_UNPARSED_ARGUMENTS REPLACE ".+" "${root}engine/\\0/*.cpp")
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${ARG_UNPARSED_ARGUMENTS})
    if(ARG_WITHOUT)
        list(FILTER sources EXCLUDE REGEX "/engine/.*(${ARG_WITHOUT})")
    endif()
    add_library(${name} OBJECT ${sources})
endfunction()

unit(basics core describe language kv node WITHOUT "held_signals|output_file|processors")
unit(traces trace history measure WITHOUT "jepsen/|formats/[^w]")
unit(simulation ancestry faults sim script session/runner WITHOUT "sweep")
unit(questions analysis query judge WITHOUT "judge/(raft|transactions|workloads)/")
unit(scenarios acts scenario lesson)
unit(drawings picture/drawing picture/timeline)
unit(pictures picture WITHOUT "picture/(drawing|timeline)/")
unit(episodes episodes WITHOUT "stored/|figure/")
unit(sessions session
     WITHOUT "runner/|editing/|watching/|what_if/|recorded/|opening|session/(open|branching_session|memory_limit|state_worker|thread_pool)\\.")
unit(incidents incidents session/what_if WITHOUT "aligned_runs|episode_pairs|run_comparison")
unit(course course WITHOUT "lesson_schedule|search")
unit(stored history/jepsen episodes/stored WITHOUT "jepsen_")
unit(player web WITHOUT "web/(wasm/|film|html|module|page|playable|reel|report|site|slides|story)")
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
    target_link_libraries(${name} PRIVATE protocol_${name} basics traces simulation questions scenarios
                                          drawings pictures episodes sessions stored player platform
                                          course incidents libraries)
    set_target_properties(${name} PROPERTIES SUFFIX .wasm RUNTIME_OUTPUT_DIRECTORY engines)
endforeach()
