# Tests mirror the folders they test: one GoogleTest program a room. Labels come from the file's
# name, see .cmake/discover_tests.cmake.

find_package(GTest REQUIRED)
find_package(benchmark REQUIRED)
if(LIGHTCONE_WINDOW)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
endif()
include(tests)

lightcone_add_pch(tests HEADERS ${LIGHTCONE_ENGINE_HEADERS} <gmock/gmock.h> <gtest/gtest.h>
                  HOUSE engine/node/hosted.h engine/trace/trace.h engine/sim/world.h
                        engine/session/session.h
                  LIBRARIES Boost::headers Boost::json fmt::fmt GTest::gmock GTest::gtest)
if(LIGHTCONE_WINDOW)
    lightcone_add_pch(view_tests
                      HEADERS ${LIGHTCONE_VIEWS_HEADERS} <gmock/gmock.h> <gtest/gtest.h>
                      LIBRARIES Boost::headers fmt::fmt Qt6::Widgets GTest::gmock GTest::gtest)
endif()

lightcone_compile_quickly(lightcone_tests_pch lightcone_view_tests_pch)

# What every test stands on.
add_library(lightcone_test_base INTERFACE)
target_include_directories(lightcone_test_base INTERFACE "${PROJECT_SOURCE_DIR}")
target_link_libraries(lightcone_test_base INTERFACE
                      Threads::Threads Boost::headers Boost::json fmt::fmt GTest::gmock GTest::gtest)
target_compile_definitions(lightcone_test_base INTERFACE
                           LIGHTCONE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

# What tests from the trace upwards share.
lightcone_sources(supportSources tests/support)
if(supportSources MATCHES "\\.cpp(;|$)")
    add_library(lightcone_test_support STATIC ${supportSources})
    target_link_libraries(lightcone_test_support PUBLIC lightcone_test_base lightcone_sim)
    lightcone_use_pch(lightcone_test_support tests)
    lightcone_compile_quickly(lightcone_test_support)
else()
    add_library(lightcone_test_support INTERFACE)
    target_link_libraries(lightcone_test_support INTERFACE lightcone_test_base lightcone_sim)
endif()

foreach(room core describe language kv)
    lightcone_test(NAME test_${room} FOLDER tests/engine/${room} LIBRARIES lightcone_${room})
endforeach()
lightcone_test(NAME test_trace FOLDER tests/engine/trace
               LIBRARIES lightcone_test_support lightcone_trace)
lightcone_test(NAME test_node FOLDER tests/engine/node
               LIBRARIES lightcone_catalog lightcone_test_support lightcone_node)
lightcone_test(NAME test_faults FOLDER tests/engine/faults
               LIBRARIES lightcone_test_support lightcone_faults)
foreach(room query check sim picture measure)
    lightcone_test(NAME test_${room} FOLDER tests/engine/${room}
                   LIBRARIES lightcone_catalog lightcone_test_support lightcone_${room}
                             lightcone_query lightcone_check lightcone_sim lightcone_picture
                             lightcone_measure)
endforeach()
foreach(room live lesson scenario mirror session)
    lightcone_test(NAME test_${room} FOLDER tests/engine/${room}
                   LIBRARIES lightcone_catalog lightcone_test_support lightcone_session)
endforeach()
lightcone_test(NAME test_foreign FOLDER tests/engine/foreign
               LIBRARIES lightcone_catalog lightcone_session)
lightcone_test(NAME test_find FOLDER tests/engine/find
               LIBRARIES lightcone_catalog lightcone_test_support lightcone_find)
get_property(protocols GLOBAL PROPERTY LIGHTCONE_PROTOCOLS)
foreach(name IN LISTS protocols)
    lightcone_test(NAME test_protocol_${name} FOLDER tests/engine/protocols/${name}
                   LIBRARIES lightcone_catalog lightcone_test_support lightcone_session)
endforeach()
lightcone_test(NAME test_tidy FOLDER tests/tidy LABEL tidy LIBRARIES lightcone_core)
# Shipped scenarios and documents, from outside.
lightcone_test(NAME test_resources FOLDER tests/resources
               LIBRARIES lightcone_catalog lightcone_test_support lightcone_session)
lightcone_test(NAME test_cli FOLDER tests/app/cli PROGRAM lightcone-cli
               DEFINE LIGHTCONE_CLI_PATH
               LIBRARIES lightcone_catalog lightcone_test_support lightcone_session)
lightcone_test(NAME test_node_program FOLDER tests/app/node PROGRAM lightcone-node
               DEFINE LIGHTCONE_NODE_PATH
               LIBRARIES lightcone_catalog lightcone_test_support lightcone_session)
add_dependencies(test_node_program lightcone-cli)

if(LIGHTCONE_WINDOW)
    foreach(view theme run topology timeline inspector events charts library connect export
            lesson start window)
        lightcone_test(NAME test_view_${view} FOLDER tests/views/${view} LABEL view SIDE views
                       LIBRARIES lightcone_catalog lightcone_test_support lightcone_resources
                                 lightcone_views_${view})
    endforeach()
    lightcone_test(NAME test_desktop FOLDER tests/app/desktop LABEL view SIDE views
                   PROGRAM lightcone DEFINE LIGHTCONE_DESKTOP_PATH
                   LIBRARIES lightcone_catalog lightcone_test_support lightcone_resources
                             lightcone_views_window)
endif()

lightcone_benches(tests/bench)
lightcone_fuzzers(tests/fuzz)
