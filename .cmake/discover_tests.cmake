# Runs when ctest starts: lists the tests of `program`, and registers each as "FOLDER: Suite.Test" under
# the label its file's name asks for. Instances of one parameterised test stay together in one ctest
# entry, except those of the whole window, which are long.
# In: program, name, label (overrides the file's), environment,
# slowness (a factor for time limits).

cmake_policy(VERSION 4.4)

if(NOT EXISTS "${program}")
    add_test("${name}.not_built" "${program}")
    return()
endif()

set(listing "${program}_tests.cmake")
# Sweeps take a sample, so the list also depends on these variables.
set(heading "# seeds $ENV{LIGHTCONE_SEEDS} turn $ENV{LIGHTCONE_TURN}.")
set(listedHeading "")
if(EXISTS "${listing}")
    file(STRINGS "${listing}" listedHeading LIMIT_COUNT 1)
endif()
if(NOT listedHeading STREQUAL heading OR "${program}" IS_NEWER_THAN "${listing}"
   OR "${CMAKE_CURRENT_LIST_FILE}" IS_NEWER_THAN "${listing}")
    set(json "${program}_tests.json")
    set(ENV{QT_QPA_PLATFORM} offscreen)
    execute_process(COMMAND "${program}" --gtest_list_tests "--gtest_output=json:${json}"
                    RESULT_VARIABLE status OUTPUT_VARIABLE output ERROR_VARIABLE output)
    if(NOT status EQUAL 0)
        message(FATAL_ERROR "${program} cannot list its tests: ${output}")
    endif()
    # Pretty-printed by GoogleTest: a suite's name is indented by six, a test's by ten.
    file(STRINGS "${json}" lines REGEX "^ +\"(name|file)\": ")
    set(suite "")
    set(test "")
    set(seen "")
    set(script "${heading}\n")
    foreach(line IN LISTS lines)
        string(REPLACE "\\/" "/" line "${line}")
        if(line MATCHES "^      \"name\": \"(.*)\",$")
            set(suite "${CMAKE_MATCH_1}")
        elseif(line MATCHES "^          \"name\": \"(.*)\",$")
            set(test "${CMAKE_MATCH_1}")
        elseif(line MATCHES "^          \"file\": \"(.*)\",$")
            set(file "${CMAKE_MATCH_1}")
            set(filter "${suite}.${test}")
            if(NOT name STREQUAL "test_views_window")
                string(REGEX REPLACE "/[^./]+$" "/*" filter "${filter}")
            endif()
            if(filter IN_LIST seen)
                continue()
            endif()
            list(APPEND seen "${filter}")
            set(kind unit)
            if(label)
                set(kind "${label}")
            elseif(file MATCHES "_(script|paper|seeds|net)_test\\.cpp$")
                set(kind "${CMAKE_MATCH_1}")
            endif()
            string(REGEX REPLACE "/\\*$" "" shown "${filter}")
            cmake_path(GET file PARENT_PATH folder)
            string(REGEX REPLACE "^(.*/)?tests/" "" folder "${folder}")
            # ctest begins with the highest cost. The hash mixes tests that wait with tests that
            # compute, and the kinds that can be long begin earlier.
            string(MD5 cost "${filter}")
            string(SUBSTRING "${cost}" 0 2 cost)
            if(NOT kind MATCHES "unit|paper" OR filter MATCHES "/" OR folder STREQUAL "app/cli")
                string(APPEND cost "+128")
            endif()
            math(EXPR cost "0x${cost}+1")
            # Tests that only compute take the time that the others leave. See lightcone_share_cores.
            set(lane computing)
            set(launcher "nice -n 5")
            if(kind MATCHES "net|view" OR folder MATCHES "^(app|engine/real|engine/session)(/|$)")
                set(lane waiting)
                set(launcher "")
            endif()
            set(timeout 600) # It ends a test that hangs. It is no measure of speed.
            if(kind STREQUAL "seeds" OR lane STREQUAL "computing")
                set(timeout 1800)
            endif()
            math(EXPR timeout "${timeout} * ${slowness}")
            string(APPEND script
                   "add_test([==[${folder}: ${shown}]==] ${launcher} [==[${program}]==] "
                   "[==[--gtest_filter=${filter}]==] --gtest_brief=1)\n"
                   "set_tests_properties([==[${folder}: ${shown}]==] PROPERTIES "
                   "LABELS ${kind} TIMEOUT ${timeout} COST ${cost} RESOURCE_GROUPS ${lane}:1 "
                   "ENVIRONMENT [==[${environment}]==])\n")
        endif()
    endforeach()
    file(WRITE "${listing}" "${script}")
endif()
include("${listing}")
