# Test programs, benchmarks and fuzz targets. Included by tests/CMakeLists.txt.

include_guard(GLOBAL)

# lightcone_test(<folder> [WITHOUT <subfolders>] [LABEL <label for all>] [SIDE engine|views]
#                [PROGRAM <target> DEFINE <macro that carries its path>] LIBRARIES …)
# Makes a test program of tests/<folder>, and names it after that folder: tests/engine/real/logs gives
# test_real_logs. The program exists as soon as its folder has a .cpp.
function(lightcone_test folder)
    cmake_parse_arguments(ARG "" "LABEL;SIDE;PROGRAM;DEFINE" "WITHOUT;LIBRARIES" ${ARGN})
    if(NOT IS_DIRECTORY "${PROJECT_SOURCE_DIR}/tests/${folder}" OR (ARG_PROGRAM AND NOT TARGET ${ARG_PROGRAM}))
        return()
    endif()
    list(TRANSFORM ARG_WITHOUT PREPEND tests/)
    lightcone_sources(sources tests/${folder})
    lightcone_sources(others ${ARG_WITHOUT})
    list(REMOVE_ITEM sources "" ${others})
    if(NOT sources MATCHES "\\.cpp(;|$)")
        return()
    endif()
    string(REGEX REPLACE "^engine/" "" name "${folder}")
    string(REPLACE "/" "_" name "test_${name}")
    set_property(GLOBAL APPEND_STRING PROPERTY LIGHTCONE_TEST_PROGRAMS "${folder} ${name}\n")
    add_executable(${name} ${sources})
    target_link_libraries(${name} PRIVATE lightcone_test_base ${ARG_LIBRARIES})
    if(ARG_PROGRAM)
        target_compile_definitions(${name} PRIVATE
                                   ${ARG_DEFINE}="$<TARGET_FILE:${ARG_PROGRAM}>")
        add_dependencies(${name} ${ARG_PROGRAM})
    endif()
    set(environment "")
    if(ARG_SIDE STREQUAL "views")
        target_sources(${name} PRIVATE "${PROJECT_SOURCE_DIR}/tests/views/main.cpp")
        target_link_libraries(${name} PRIVATE Qt6::Test)
        lightcone_compile_as(${name} view_tests)
        set(environment "QT_QPA_PLATFORM=offscreen")
    else()
        target_link_libraries(${name} PRIVATE GTest::gmock_main)
        lightcone_compile_as(${name} tests)
    endif()
    set(slowness 1)
    if(LIGHTCONE_SANITIZE)
        set(slowness 5)
    endif()
    # Tests are listed when ctest starts, so building runs nothing.
    set(script "${CMAKE_CURRENT_BINARY_DIR}/${name}_include.cmake")
    file(GENERATE OUTPUT "${script}" CONTENT "
set(program [==[$<TARGET_FILE:${name}>]==])
set(name [==[${name}]==])
set(label [==[${ARG_LABEL}]==])
set(environment [==[${environment}]==])
set(slowness ${slowness})
include([==[${PROJECT_SOURCE_DIR}/.cmake/discover_tests.cmake]==])
")
    set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES "${script}")
endfunction()

# Gives ctest two lanes. Tests that wait for real nodes or for the window have more slots than there are
# cores, and tests that only compute have one for each core. Scripts count as waiting.
function(lightcone_share_cores)
    math(EXPR waiting "${LIGHTCONE_CORES} * 3 / 2")
    file(CONFIGURE OUTPUT "${PROJECT_BINARY_DIR}/lanes.json" @ONLY CONTENT [[
{"version": {"major": 1, "minor": 0},
 "local": [{"waiting": [{"id": "0", "slots": @waiting@}],
            "computing": [{"id": "0", "slots": @LIGHTCONE_CORES@}]}]}
]])
    get_property(scripts DIRECTORY PROPERTY TESTS)
    set_property(TEST ${scripts} PROPERTY RESOURCE_GROUPS waiting:1)
endfunction()

# tests/bench/<name>_bench.cpp becomes bench_<name>; never part of ctest, and built by name or by
# the target `benches`.
function(lightcone_benches folder)
    add_custom_target(benches)
    file(GLOB files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${folder}/*_bench.cpp")
    foreach(file IN LISTS files)
        cmake_path(GET file STEM stem)
        string(REGEX REPLACE "_bench$" "" name "${stem}")
        set(libraries lightcone_modules lightcone_find lightcone_programs lightcone_systems
                      lightcone_cluster lightcone_logs lightcone_test_support)
        set(profile hot)
        file(STRINGS "${file}" usesQt REGEX "#include (<Q|\"views/)")
        if(usesQt)
            if(NOT LIGHTCONE_WINDOW)
                continue()
            endif()
            list(APPEND libraries lightcone_resources lightcone_views)
            set(profile views)
        endif()
        if(name MATCHES "^(find|space|live|import|systems|haproxy)$")
            list(PREPEND libraries lightcone_allocator) # as the programs that they measure
        endif()
        add_executable(bench_${name} EXCLUDE_FROM_ALL "${file}")
        add_dependencies(benches bench_${name})
        target_link_libraries(bench_${name} PRIVATE ${libraries} benchmark::benchmark)
        target_compile_definitions(bench_${name} PRIVATE
                                   LIGHTCONE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
        file(STRINGS "${file}" usesRocksdb REGEX "#include <rocksdb/")
        if(usesRocksdb)
            # Only measured against: who does not have it measures without.
            pkg_check_modules(rocksdb QUIET IMPORTED_TARGET rocksdb)
            if(rocksdb_FOUND)
                target_link_libraries(bench_${name} PRIVATE PkgConfig::rocksdb)
                target_compile_definitions(bench_${name} PRIVATE LIGHTCONE_HAS_ROCKSDB)
            endif()
        endif()
        file(STRINGS "${file}" usesNodes REGEX "#include \"tests/app/node/")
        if(usesNodes)
            target_compile_definitions(bench_${name} PRIVATE
                                       LIGHTCONE_NODE_PATH="$<TARGET_FILE:lightcone-node>")
            target_link_libraries(bench_${name} PRIVATE Boost::program_options)
            add_dependencies(bench_${name} lightcone-node)
        endif()
        lightcone_compile_as(bench_${name} ${profile})
    endforeach()
endfunction()

# tests/fuzz/<name>_fuzz.cpp becomes fuzz_<name>. With LIGHTCONE_FUZZ it is a libFuzzer program;
# without, a plain program that replays the inputs kept in tests/fuzz/corpus/<name>, as a test.
function(lightcone_fuzzers folder)
    file(GLOB files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/${folder}/*_fuzz.cpp")
    foreach(file IN LISTS files)
        cmake_path(GET file STEM stem)
        string(REGEX REPLACE "_fuzz$" "" name "${stem}")
        add_executable(fuzz_${name} "${file}")
        target_link_libraries(fuzz_${name} PRIVATE lightcone_catalog lightcone_cluster lightcone_logs
                              lightcone_programs lightcone_systems lightcone_web lightcone_experiment)
        lightcone_compile_as(fuzz_${name} cold)
        if(LIGHTCONE_FUZZ)
            target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
        else()
            target_sources(fuzz_${name} PRIVATE "${PROJECT_SOURCE_DIR}/${folder}/replay.cpp")
            add_test(NAME fuzz_${name}
                     COMMAND fuzz_${name} "${PROJECT_SOURCE_DIR}/${folder}/corpus/${name}")
            set_tests_properties(fuzz_${name} PROPERTIES LABELS unit)
        endif()
    endforeach()
endfunction()
