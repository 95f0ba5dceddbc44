# Sources are found by listing folders at each build, so a new file needs no edit here.

include_guard(GLOBAL)

# Puts the sources and headers of the folders, which are relative to the project's root, into `result`.
function(lightcone_sources result)
    set(all "")
    foreach(folder IN LISTS ARGN)
        if(NOT IS_DIRECTORY "${PROJECT_SOURCE_DIR}/${folder}")
            message(FATAL_ERROR "Expected a folder of sources, found ${folder}.")
        endif()
        file(GLOB_RECURSE found CONFIGURE_DEPENDS
             "${PROJECT_SOURCE_DIR}/${folder}/*.cpp" "${PROJECT_SOURCE_DIR}/${folder}/*.h")
        list(APPEND all ${found})
    endforeach()
    set(${result} "${all}" PARENT_SCOPE)
endfunction()

# Adds what moc makes of the target's headers to the target. moc is not shown what these headers
# include: it needs nothing of that, and takes twenty times as long with it. From a header without
# Q_OBJECT it makes an empty source, so that nothing is to be changed here for a new class.
function(lightcone_moc target)
    get_target_property(headers ${target} SOURCES)
    list(FILTER headers INCLUDE REGEX "\\.h$")
    set(made "")
    set(text "// What moc made of the headers of ${target}.\n")
    foreach(header IN LISTS headers)
        cmake_path(RELATIVE_PATH header BASE_DIRECTORY "${PROJECT_SOURCE_DIR}" OUTPUT_VARIABLE name)
        string(MAKE_C_IDENTIFIER "${name}" file)
        set(file "${CMAKE_CURRENT_BINARY_DIR}/moc/${file}.cpp")
        add_custom_command(OUTPUT "${file}" DEPENDS "${header}" VERBATIM COMMENT "moc ${name}"
                           COMMAND Qt6::moc --no-notes -f "${name}" -o "${file}" "${header}")
        list(APPEND made "${file}")
        string(APPEND text "#include \"${file}\"\n")
    endforeach()
    file(MAKE_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/moc")
    set(all "${CMAKE_CURRENT_BINARY_DIR}/moc/${target}.cpp")
    file(CONFIGURE OUTPUT "${all}" CONTENT "${text}")
    target_sources(${target} PRIVATE "${all}")
    # As commands of the target itself, they would wait until its libraries are linked.
    add_custom_target(moc_${target} DEPENDS ${made})
    add_dependencies(${target} moc_${target})
endfunction()

# Makes the precompiled header of a profile. GCC can crash if it has other options than its user.
# OWN_HEADERS: headers of Lightcone that most sources of that profile reach. Only release builds take
# them: a change to one of them is then a change to all sources.
function(lightcone_add_pch profile)
    cmake_parse_arguments(ARG "" "" "HEADERS;OWN_HEADERS;LIBRARIES" ${ARGN})
    if(NOT LIGHTCONE_PCH)
        return()
    endif()
    set(target lightcone_${profile}_pch)
    set(source "${CMAKE_CURRENT_BINARY_DIR}/${target}.cpp")
    file(CONFIGURE OUTPUT "${source}" CONTENT "// Carries the precompiled header.\n")
    add_library(${target} OBJECT EXCLUDE_FROM_ALL "${source}")
    target_link_libraries(${target} PUBLIC ${ARG_LIBRARIES})
    target_compile_options(${target} PRIVATE ${LIGHTCONE_OPTIONS_${profile}})
    target_precompile_headers(${target} PRIVATE ${ARG_HEADERS})
    if(CMAKE_CXX_COMPILER_LAUNCHER)
        set_property(TARGET ${target} PROPERTY CXX_COMPILER_LAUNCHER
                     "${PROJECT_SOURCE_DIR}/.cmake/fresh-header" ${CMAKE_CXX_COMPILER_LAUNCHER})
    endif()
    if(CMAKE_BUILD_TYPE STREQUAL "Release")
        list(TRANSFORM ARG_OWN_HEADERS PREPEND "${PROJECT_SOURCE_DIR}/")
        target_precompile_headers(${target} PRIVATE ${ARG_OWN_HEADERS})
        target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
    endif()
endfunction()

# Gives a target the options and the precompiled header of a profile: hot, warm or cold in the engine,
# and views, tests or view_tests. Its sources are compiled in batches of equal size, because a batch of
# a few sources instantiates most templates again.
function(lightcone_compile_as target profile)
    if(profile MATCHES "hot|cold" AND "${LIGHTCONE_OPTIONS_${profile}}" STREQUAL "${LIGHTCONE_OPTIONS_warm}")
        set(profile warm) # one precompiled header is enough
    endif()
    target_compile_options(${target} PRIVATE ${LIGHTCONE_OPTIONS_${profile}})
    if(TARGET lightcone_${profile}_pch)
        target_precompile_headers(${target} REUSE_FROM lightcone_${profile}_pch)
    endif()
    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(LENGTH sources count)
    math(EXPR size "${count} / (${count} / 80 + 1) + 2") # with room for a generated source
    set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE ${size})
endfunction()

# Puts the profile of a source of the engine into `result`. That is the profile of the nearest entry in
# the lists LIGHTCONE_PATHS_<profile>: the source itself, its folder, or a folder above.
function(lightcone_profile_of result source)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY "${PROJECT_SOURCE_DIR}/engine" OUTPUT_VARIABLE path)
    while(path)
        foreach(profile hot warm cold)
            if(path IN_LIST LIGHTCONE_PATHS_${profile})
                set(${result} ${profile} PARENT_SCOPE)
                return()
            endif()
        endforeach()
        cmake_path(GET path PARENT_PATH path)
    endwhile()
    message(FATAL_ERROR "${source} has no optimisation level: list its folder in engine/CMakeLists.txt.")
endfunction()

# lightcone_library(<name> [STATIC] FOLDERS … [WITHOUT <subfolders>] [LIBRARIES …])
# Makes the library lightcone_<name> of whole folders of the engine; it is shared unless STATIC is given.
# A unity build compiles its sources of one profile together, and so instantiates their templates once.
function(lightcone_library name)
    cmake_parse_arguments(ARG "STATIC" "" "FOLDERS;WITHOUT;LIBRARIES" ${ARGN})
    list(TRANSFORM ARG_FOLDERS PREPEND engine/)
    list(TRANSFORM ARG_WITHOUT PREPEND engine/)
    lightcone_sources(sources ${ARG_FOLDERS})
    lightcone_sources(others ${ARG_WITHOUT})
    list(REMOVE_ITEM sources "" ${others})
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    foreach(source IN LISTS sources)
        lightcone_profile_of(profile "${source}")
        list(APPEND sourcesOf_${profile} "${source}")
    endforeach()

    # The library compiles its hottest sources itself. The linker keeps the first copy of a template,
    # so the objects of colder profiles follow them.
    set(library lightcone_${name})
    foreach(profile hot warm cold)
        if(NOT sourcesOf_${profile})
            continue()
        elseif(TARGET ${library})
            set(target ${library}_${profile})
            add_library(${target} OBJECT ${sourcesOf_${profile}})
            target_link_libraries(${library} PRIVATE $<TARGET_OBJECTS:${target}>)
            add_dependencies(${library} ${target})
        else()
            set(target ${library})
            set(type SHARED)
            if(ARG_STATIC)
                set(type STATIC)
            endif()
            add_library(${target} ${type} ${sourcesOf_${profile}})
        endif()
        set_target_properties(${target} PROPERTIES DEFINE_SYMBOL "")
        target_include_directories(${target} PUBLIC "$<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>")
        target_link_libraries(${target} PUBLIC ${LIGHTCONE_BASICS} ${ARG_LIBRARIES})
        lightcone_compile_as(${target} ${profile})
        # A fuzzer watches comparisons to guess keywords. That slows down code that parses nothing.
        if(LIGHTCONE_FUZZ AND ARG_FOLDERS MATCHES "engine/(protocols|search/find)")
            target_compile_options(${target} PRIVATE
                                   -fno-sanitize-coverage=trace-cmp,indirect-calls,stack-depth)
        endif()
    endforeach()
    if(NOT ARG_STATIC)
        set_property(GLOBAL APPEND PROPERTY LIGHTCONE_SHARED_LIBRARIES ${library})
        if(NOT LIGHTCONE_SANITIZE) # the sanitizers' runtime comes with the program
            target_link_options(${library} PRIVATE LINKER:--no-undefined)
        endif()
    endif()
endfunction()

# Makes the target module_<name>, which publishes the library lightcone_<name> to the catalog. The
# link appears in one step when the library is finished, so a running window never loads half a file.
function(lightcone_publish name)
    set(link "${LIGHTCONE_MODULE_FOLDER}/${name}.so")
    add_custom_command(TARGET lightcone_${name} PRE_LINK VERBATIM
                       COMMAND "${CMAKE_COMMAND}" -E rm -f "${link}")
    add_custom_command(OUTPUT "${link}" DEPENDS lightcone_${name} VERBATIM COMMENT "Publishing ${name}"
                       COMMAND "${CMAKE_COMMAND}" -E create_symlink
                               "../$<TARGET_FILE_NAME:lightcone_${name}>" "${link}")
    add_custom_target(module_${name} ALL DEPENDS "${link}")
    set_property(GLOBAL APPEND PROPERTY LIGHTCONE_MODULES ${name})
endfunction()

# lightcone_program(NAME <program> FOLDERS … PROFILE <profile> LIBRARIES … [LINKS …])
# Only the linker waits for LINKS, so the sources compile while modules are still being built.
function(lightcone_program)
    cmake_parse_arguments(ARG "" "NAME;PROFILE" "FOLDERS;LIBRARIES;LINKS" ${ARGN})
    lightcone_sources(sources ${ARG_FOLDERS})
    list(FILTER sources EXCLUDE REGEX "/app/common/allocator/") # a program names it in LINKS, or not
    set(objects ${ARG_NAME}_objects)
    add_library(${objects} OBJECT ${sources})
    target_compile_definitions(${objects} PRIVATE
        LIGHTCONE_VERSION="${PROJECT_VERSION}"
        LIGHTCONE_RESOURCE_DIR="${PROJECT_SOURCE_DIR}/resources")
    target_link_libraries(${objects} PUBLIC ${ARG_LIBRARIES})
    lightcone_compile_as(${objects} ${ARG_PROFILE})
    add_executable(${ARG_NAME})
    target_link_libraries(${ARG_NAME} PRIVATE ${ARG_LINKS} ${objects})
endfunction()
