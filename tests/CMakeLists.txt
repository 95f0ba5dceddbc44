# Tests mirror the folders they test: one GoogleTest program a room. Labels come from the file's
# name, see .cmake/discover_tests.cmake.

include(tests)

lightcone_add_pch(tests HEADERS ${LIGHTCONE_ENGINE_HEADERS} <boost/json.hpp> <gmock/gmock.h>
                                <gtest/gtest.h>
                  HOUSE engine/node/hosted.h engine/trace/trace.h engine/sim/world.h
                        engine/session/session.h engine/session/runner/recording.h
                  LIBRARIES ${LIGHTCONE_BASICS} GTest::gmock GTest::gtest)
if(LIGHTCONE_WINDOW)
    lightcone_add_pch(view_tests
                      HEADERS ${LIGHTCONE_VIEWS_HEADERS} <gmock/gmock.h> <gtest/gtest.h>
                      HOUSE ${LIGHTCONE_VIEWS_HOUSE}
                      LIBRARIES ${LIGHTCONE_BASICS} Qt6::Widgets GTest::gmock GTest::gtest)
endif()

# What every test stands on.
add_library(lightcone_test_base INTERFACE)
target_include_directories(lightcone_test_base INTERFACE "${PROJECT_SOURCE_DIR}")
target_link_libraries(lightcone_test_base INTERFACE ${LIGHTCONE_BASICS} GTest::gmock GTest::gtest)
target_compile_definitions(lightcone_test_base INTERFACE
                           LIGHTCONE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# What tests from the trace upwards share.
lightcone_sources(supportSources tests/support)
add_library(lightcone_test_support STATIC ${supportSources})
target_link_libraries(lightcone_test_support PUBLIC lightcone_test_base lightcone_paths)
lightcone_compile_as(lightcone_test_support tests)

foreach(room core describe language kv)
    lightcone_test(NAME test_${room} FOLDER tests/engine/${room} LIBRARIES lightcone_engine)
endforeach()
lightcone_test(NAME test_process FOLDER tests/engine/process LIBRARIES lightcone_process)
foreach(room ancestry trace faults)
    lightcone_test(NAME test_${room} FOLDER tests/engine/${room} LIBRARIES lightcone_test_support)
endforeach()
set(protocols lightcone_test_support lightcone_catalog)
set(everything lightcone_test_support lightcone_modules)
foreach(room node modules acts analysis query history sim picture measure episodes lesson scenario session)
    lightcone_test(NAME test_${room} FOLDER tests/engine/${room} LIBRARIES ${protocols})
endforeach()
lightcone_test(NAME test_judge FOLDER tests/engine/judge LIBRARIES ${protocols} lightcone_judges)
lightcone_test(NAME test_incidents FOLDER tests/engine/incidents LIBRARIES ${protocols} lightcone_incidents)
foreach(module find experiment web import programs systems cluster)
    lightcone_test(NAME test_${module} FOLDER tests/engine/${module}
                   LIBRARIES ${protocols} lightcone_${module})
    add_dependencies(test_${module} module_${module})
endforeach()
target_link_libraries(test_find PRIVATE lightcone_cluster) # it shrinks a run of real nodes
get_property(names GLOBAL PROPERTY LIGHTCONE_PROTOCOLS)
foreach(name IN LISTS names)
    lightcone_test(NAME test_protocol_${name} FOLDER tests/engine/protocols/${name}
                   LIBRARIES ${protocols} lightcone_protocol_${name})
endforeach()
lightcone_test(NAME test_tidy FOLDER tests/tidy LABEL tidy LIBRARIES lightcone_engine)
# Shipped scenarios and documents, from outside.
lightcone_test(NAME test_resources FOLDER tests/resources LIBRARIES ${protocols})
lightcone_test(NAME test_lessons FOLDER tests/lessons LIBRARIES ${protocols})
lightcone_test(NAME test_cli FOLDER tests/app/cli PROGRAM lightcone-cli DEFINE LIGHTCONE_CLI_PATH
               LIBRARIES ${everything} lightcone_cluster)
lightcone_test(NAME test_node_program FOLDER tests/app/node PROGRAM lightcone-node
               DEFINE LIGHTCONE_NODE_PATH LIBRARIES ${everything} lightcone_cluster)
add_dependencies(test_node_program lightcone-cli)
add_test(NAME "node_program: older disks" WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
         COMMAND python3 -B app/node/older_disks_storm.py "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
set_tests_properties("node_program: older disks" PROPERTIES LABELS net COST 512)

if(LIGHTCONE_WINDOW)
    set(window ${everything} lightcone_resources lightcone_views_window lightcone_cluster)
    lightcone_test(NAME test_views FOLDER tests/views WITHOUT tests/views/window LABEL view SIDE views
                   LIBRARIES ${window})
    lightcone_test(NAME test_view_window FOLDER tests/views/window LABEL view SIDE views
                   LIBRARIES ${window} lightcone_programs lightcone_systems)
    lightcone_test(NAME test_desktop FOLDER tests/app/desktop LABEL view SIDE views
                   PROGRAM lightcone DEFINE LIGHTCONE_DESKTOP_PATH LIBRARIES ${window})
endif()

# The plan of the build, and the scripts of CI.
file(GLOB scripts CONFIGURE_DEPENDS ci/*_test.py)
foreach(script IN LISTS scripts)
    cmake_path(GET script STEM name)
    if(LIGHTCONE_WINDOW) # a plain build needs Qt
        add_test(NAME "ci: ${name}" COMMAND python3 -B "${script}")
        set_tests_properties("ci: ${name}" PROPERTIES LABELS tidy COST 512)
    endif()
endforeach()

# What people wrote and stored with each release.
file(GLOB releases CONFIGURE_DEPENDS data/released/*.json)
foreach(release IN LISTS releases)
    cmake_path(GET release STEM LAST_ONLY name)
    add_test(NAME "released: ${name}" WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
             COMMAND python3 -B released/promises_test.py "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
                     data/released/${name}.tar.xz)
    set_tests_properties("released: ${name}" PROPERTIES LABELS net COST 512)
endforeach()

# The manual, against all three programs.
if(LIGHTCONE_WINDOW)
    foreach(name commands pages reference)
        add_test(NAME "manual: ${name}" WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}"
                 COMMAND python3 -B manual/${name}_test.py "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
        set_tests_properties("manual: ${name}" PROPERTIES LABELS manual COST 512)
    endforeach()
endif()

lightcone_benches(tests/bench)
lightcone_fuzzers(tests/fuzz)
lightcone_share_cores()
