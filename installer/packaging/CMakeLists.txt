# What `cmake --install` puts where, and the package that CPack makes of it. The programs find
# their resources relative to themselves, so that any prefix does.

include(GNUInstallDirs)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME programs)

# What is installed besides files of the source tree.
set(programs "")
foreach(program lightcone lightcone-cli lightcone-node)
    if(TARGET ${program})
        list(APPEND programs ${program})
    endif()
endforeach()
get_property(modules GLOBAL PROPERTY LIGHTCONE_MODULES)
list(TRANSFORM modules PREPEND module_ OUTPUT_VARIABLE published)
add_custom_target(programs)
add_dependencies(programs ${programs} ${published})

# Whoever has built only a part, and then installs, gets the rest built.
list(TRANSFORM modules REPLACE ".+" "${LIGHTCONE_MODULE_FOLDER}/\\0.so" OUTPUT_VARIABLE links)
list(TRANSFORM programs PREPEND "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/" OUTPUT_VARIABLE wanted)
list(APPEND wanted ${links})
list(JOIN wanted "\" \"" wanted)
install(CODE "
    foreach(file IN ITEMS \"${wanted}\")
        if(NOT EXISTS \"\${file}\")
            message(STATUS \"Building what is not there yet: \${file}\")
            execute_process(COMMAND \"${CMAKE_COMMAND}\" --build \"${PROJECT_BINARY_DIR}\"
                                    --target programs COMMAND_ERROR_IS_FATAL ANY)
        endif()
    endforeach()
")
install(TARGETS ${programs} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})

# The libraries are private. Their folder is the same for every prefix, because the programs know the
# way to it before the prefix is chosen.
set(libraryFolder lib/lightcone)
set_target_properties(${programs} PROPERTIES INSTALL_RPATH "$ORIGIN/../${libraryFolder}")
get_property(libraries GLOBAL PROPERTY LIGHTCONE_SHARED_LIBRARIES)
list(REMOVE_ITEM libraries lightcone_engine) # installed below, with its headers
set_target_properties(${libraries} PROPERTIES INSTALL_RPATH "$ORIGIN")
# CMake pads a run path that the installation will replace with empty entries, which stand for the
# current folder. So the build folder has the layout of an installation, and the same run paths.
set_target_properties(${programs} ${libraries} lightcone_engine PROPERTIES
                      BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH_USE_LINK_PATH ON)
install(TARGETS ${libraries} LIBRARY DESTINATION ${libraryFolder})
install(FILES ${links} "${LIGHTCONE_MODULE_FOLDER}/list.txt" DESTINATION ${libraryFolder}/modules)

# The programs need a libstdc++ as new as the compiler's. If the compiler is not the distribution's,
# other machines of that distribution lack this library, so it is installed with ours.
execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libstdc++.so.6
                OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE)
if(IS_ABSOLUTE "${runtime}")
    file(REAL_PATH "${runtime}" runtime)
    if(NOT runtime MATCHES "^(/usr)?/lib")
        set(copy "${CMAKE_CURRENT_BINARY_DIR}/libstdc++.so.6")
        execute_process(COMMAND "${CMAKE_STRIP}" --strip-unneeded -R .comment -o "${copy}" "${runtime}"
                        COMMAND_ERROR_IS_FATAL ANY)
        install(FILES "${copy}" DESTINATION ${libraryFolder})
    endif()
endif()

# What find_package(lightcone) needs.
include(CMakePackageConfigHelpers)
install(TARGETS lightcone_engine EXPORT lightcone-targets LIBRARY DESTINATION ${libraryFolder}
        FILE_SET HEADERS DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lightcone COMPONENT dev)
install(EXPORT lightcone-targets NAMESPACE lightcone:: DESTINATION lib/cmake/lightcone COMPONENT dev)
write_basic_package_version_file(lightcone-config-version.cmake COMPATIBILITY AnyNewerVersion)
install(FILES lightcone-config.cmake "${CMAKE_CURRENT_BINARY_DIR}/lightcone-config-version.cmake"
              "${PROJECT_SOURCE_DIR}/.cmake/protocol.cmake"
        DESTINATION lib/cmake/lightcone COMPONENT dev)

install(DIRECTORY "${PROJECT_SOURCE_DIR}/resources/scenarios" "${PROJECT_SOURCE_DIR}/resources/nodes"
                  "${PROJECT_SOURCE_DIR}/resources/manual" "${PROJECT_SOURCE_DIR}/resources/web"
                  "${PROJECT_SOURCE_DIR}/resources/experiments" "${PROJECT_SOURCE_DIR}/resources/puzzles"
        DESTINATION ${CMAKE_INSTALL_DATADIR}/lightcone
        PATTERN runs EXCLUDE # only for tests
        PATTERN __pycache__ EXCLUDE)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/engine/protocols" # the window shows the code of a rule
        DESTINATION ${CMAKE_INSTALL_DATADIR}/lightcone FILES_MATCHING PATTERN *.cpp PATTERN *.h)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/build/web/engines" OPTIONAL # installer/web builds them
        DESTINATION ${CMAKE_INSTALL_DATADIR}/lightcone/web FILES_MATCHING PATTERN *.wasm)
install(FILES "${PROJECT_SOURCE_DIR}/resources/theme/tokens.json"
        DESTINATION ${CMAKE_INSTALL_DATADIR}/lightcone/theme)

set(LIGHTCONE_PACKAGE_PREFIX /usr)
include(desktop.cmake)
add_dependencies(programs lightcone_documents)
include(cpack.cmake)

# Installs into an empty root and starts each program from there. What people run is what is
# tested: the other presets build programs that are bound to their tools.
if(LIGHTCONE_TESTS AND LIGHTCONE_WINDOW AND NOT LIGHTCONE_SANITIZE)
    add_test(NAME "package: installs into an empty root"
             COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/check-install" "${PROJECT_BINARY_DIR}")
    set_tests_properties("package: installs into an empty root" PROPERTIES
                         LABELS package TIMEOUT 600 COST 512)
endif()
