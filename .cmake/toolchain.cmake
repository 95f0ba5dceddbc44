# Flags, the compiler cache and the linker: what every target shares.

set(oldest_GNU 16)
set(oldest_Clang 22)
if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS "${oldest_${CMAKE_CXX_COMPILER_ID}}")
    message(FATAL_ERROR "Lightcone needs GCC ${oldest_GNU} or Clang ${oldest_Clang}, but "
                        "${CMAKE_CXX_COMPILER} has the version ${CMAKE_CXX_COMPILER_VERSION}.")
endif()

# Clang and clang-tidy would take the newest libstdc++ in /usr, which can be older than that of g++.
find_program(LIGHTCONE_GCC g++)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND LIGHTCONE_GCC AND PROJECT_IS_TOP_LEVEL)
    execute_process(COMMAND "${LIGHTCONE_GCC}" -print-libgcc-file-name OUTPUT_VARIABLE libgcc
                    COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gccFolder)
    add_compile_options("--gcc-install-dir=${gccFolder}")
    add_link_options("--gcc-install-dir=${gccFolder}")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/bin")
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY "${PROJECT_BINARY_DIR}/lib/lightcone") # as when installed
set(LIGHTCONE_MODULE_FOLDER "${CMAKE_LIBRARY_OUTPUT_DIRECTORY}/modules")
set(CMAKE_BUILD_RPATH_USE_ORIGIN ON)

include(ProcessorCount)
ProcessorCount(LIGHTCONE_CORES)

if(NOT PROJECT_IS_TOP_LEVEL)
    set(CMAKE_UNITY_BUILD ON)
    add_compile_options($<$<CONFIG:>:-O2>)
else()
    if(NOT CMAKE_BUILD_TYPE)
        set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
    endif()
    option(CMAKE_UNITY_BUILD "Compile the sources of a target together" ON)
    # With a job more than this, Ninja links a module at once, and not after all compilations.
    set(LIGHTCONE_COMPILERS ${LIGHTCONE_CORES} CACHE STRING
        "How many compilers Ninja runs at once; installer/compilers says how many fit into memory")
    if(NOT CMAKE_JOB_POOL_COMPILE)
        set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${LIGHTCONE_COMPILERS})
        set(CMAKE_JOB_POOL_COMPILE compilers)
    endif()
endif()
# Assertions stay on in every build: no build type defines NDEBUG.
string(REPLACE "-O3 -DNDEBUG" "-O2" CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
string(REPLACE "-DNDEBUG" "" CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
string(REPLACE "-DNDEBUG" "" CMAKE_CXX_FLAGS_RELWITHDEBINFO "${CMAKE_CXX_FLAGS_RELWITHDEBINFO}")

# A run is the same bit for bit on every machine and build type, so no fused multiply-add
# where one compiler would and another would not.
add_compile_options(-Wall -Wextra -Wpedantic -ffp-contract=off)

# A library calls its own functions directly, and never a program's less optimised copy of them.
# All code is position-independent, so that libraries and programs share precompiled headers.
add_compile_options(-fPIC -fno-semantic-interposition -fvisibility-inlines-hidden)
string(APPEND CMAKE_SHARED_LINKER_FLAGS " -Wl,-Bsymbolic-functions")

# GCC reports reads of a std::optional that the code has just tested.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-maybe-uninitialized)
endif()

if(LIGHTCONE_SANITIZE)
    add_compile_options(-fsanitize=${LIGHTCONE_SANITIZE} -fno-omit-frame-pointer
                        -fno-sanitize-recover=all)
    add_link_options(-fsanitize=${LIGHTCONE_SANITIZE})
    if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
        # GCC takes the sanitizers' own bookkeeping for uses of what is not initialized, and says of
        # each of Asio's fences that the thread sanitizer does not see it.
        add_compile_options(-Wno-maybe-uninitialized -Wno-tsan)
    endif()
endif()
if(LIGHTCONE_FUZZ)
    if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
        message(FATAL_ERROR "LIGHTCONE_FUZZ needs clang: libFuzzer is part of it.")
    endif()
    add_compile_options(-fsanitize=fuzzer-no-link)
endif()

# Each target has a profile, which gives it these options and a precompiled header. Without options,
# it has those of the build type. GCC compiles -Og fastest; for clang that is -O1.
option(LIGHTCONE_OPTIMISE_ALL "Optimise all code in full, which takes longer to build" OFF)
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT LIGHTCONE_OPTIMISE_ALL)
    set(LIGHTCONE_OPTIONS_warm -O1 -fstrict-aliasing)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
        # At -O1, GCC does not know the ranges of values, and these two warnings are false alarms.
        list(APPEND LIGHTCONE_OPTIONS_warm -finline-small-functions -Wno-maybe-uninitialized
                                           -Wno-stringop-overflow)
    endif()
    set(LIGHTCONE_OPTIONS_cold -Og)
elseif(LIGHTCONE_FUZZ)
    set(LIGHTCONE_OPTIONS_cold -O0)
elseif(LIGHTCONE_SANITIZE AND NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    set(LIGHTCONE_OPTIONS_cold -Og)
endif()
foreach(profile views tests view_tests)
    set(LIGHTCONE_OPTIONS_${profile} ${LIGHTCONE_OPTIONS_cold}
        $<$<BOOL:${LIGHTCONE_FUZZ}>:-fno-sanitize=fuzzer-no-link>)
endforeach()

find_program(LIGHTCONE_MOLD mold)
if(LIGHTCONE_MOLD)
    add_link_options(-fuse-ld=mold)
endif()

# GCC is quicker if it collects its garbage later, and has large pages and mimalloc. None of them changes
# its output.
find_library(LIGHTCONE_MIMALLOC mimalloc)
set(preload "")
set(largeHeap --param=ggc-min-heapsize=1500000)
execute_process(COMMAND "${PROJECT_SOURCE_DIR}/installer/compilers" --large-heap RESULT_VARIABLE status)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND status EQUAL 0)
    add_compile_options(${largeHeap})
    if(LIGHTCONE_MIMALLOC MATCHES "^[^ :]+\\.so$")
        set(preload LD_PRELOAD=${LIGHTCONE_MIMALLOC})
    endif()
endif()

# Paths are hashed relative to the source tree, so that two clones of the same code share
# what they compiled. The precompiled header needs the sloppiness and the flag beside it, and comments
# count: GCC compares headers with those that it has precompiled byte by byte.
find_program(LIGHTCONE_CCACHE ccache)
find_program(LIGHTCONE_ENV env)
if(LIGHTCONE_CCACHE AND LIGHTCONE_ENV)
    set(CMAKE_CXX_COMPILER_LAUNCHER
        ${LIGHTCONE_ENV} CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_COMMENTS=1
        CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
        CCACHE_IGNOREOPTIONS=${largeHeap} GLIBC_TUNABLES=glibc.malloc.hugetlb=1 ${preload}
        ${LIGHTCONE_CCACHE})
endif()
if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
else()
    add_compile_options(-fpch-preprocess)
endif()
