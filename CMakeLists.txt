cmake_minimum_required(VERSION 4.4)
project(lightcone VERSION 0.9.0 LANGUAGES CXX)
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
    message(FATAL_ERROR "Lightcone needs Linux, but this is ${CMAKE_SYSTEM_NAME}.")
endif()

option(LIGHTCONE_FUZZ "Build the fuzz targets with libFuzzer (needs clang)" OFF)
option(LIGHTCONE_PCH "Use precompiled headers" ON)
set(LIGHTCONE_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize= takes them")
if(PROJECT_IS_TOP_LEVEL)
    option(LIGHTCONE_WINDOW "Build the window (needs Qt 6)" ON)
    option(LIGHTCONE_TESTS "Build the tests (needs GoogleTest)" ON)
endif()

list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/.cmake")
include(toolchain)
include(targets)
include(protocol)

include(.cmake/dependencies.cmake) # by its path: a project around ours may have one too
if(LIGHTCONE_MISSING)
    list(JOIN LIGHTCONE_MISSING ", " missing)
    message(FATAL_ERROR "Lightcone needs these, and they were not found: ${missing}.")
endif()
set(LIGHTCONE_BASICS Threads::Threads Boost::headers Boost::json fmt::fmt)

# Another project gets lightcone::engine and lightcone_add_protocol(), and nothing else.
if(NOT PROJECT_IS_TOP_LEVEL)
    add_subdirectory(engine)
    return()
endif()

# Ninja begins in this order. The views come first, so that no core waits for their precompiled header.
if(LIGHTCONE_WINDOW)
    add_subdirectory(resources)
    add_subdirectory(views)
endif()
add_subdirectory(engine)
add_subdirectory(app)
if(LIGHTCONE_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
add_subdirectory(installer/packaging)
