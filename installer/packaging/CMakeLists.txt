# What `cmake --install` puts where, and the package that CPack makes of it. The programs find
# their resources relative to themselves, so that any prefix does.

include(GNUInstallDirs)

# What is installed besides files of the source tree.
set(programs "")
foreach(program lightcone lightcone-cli lightcone-node)
    if(TARGET ${program})
        list(APPEND programs ${program})
    endif()
endforeach()
add_custom_target(programs DEPENDS ${programs})

# Whoever has built only a part, and then installs, gets the rest built.
install(CODE "
    foreach(program IN ITEMS ${programs})
        if(NOT EXISTS \"${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/\${program}\")
            message(STATUS \"Building what is not there yet: \${program}\")
            execute_process(COMMAND \"${CMAKE_COMMAND}\" --build \"${PROJECT_BINARY_DIR}\"
                                    --target programs COMMAND_ERROR_IS_FATAL ANY)
        endif()
    endforeach()
")
install(TARGETS ${programs} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(DIRECTORY "${PROJECT_SOURCE_DIR}/resources/scenarios" "${PROJECT_SOURCE_DIR}/resources/nodes"
                  "${PROJECT_SOURCE_DIR}/resources/manual"
        DESTINATION ${CMAKE_INSTALL_DATADIR}/lightcone
        PATTERN runs EXCLUDE # only for tests
        PATTERN __pycache__ EXCLUDE)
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
                         LABELS package TIMEOUT 120)
endif()
