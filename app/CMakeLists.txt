# The programs: composition only.

# Sanitizers bring their own allocator. Without mimalloc, the system's is used.
find_path(LIGHTCONE_MIMALLOC_HEADERS mimalloc.h)
if(LIGHTCONE_MIMALLOC AND LIGHTCONE_MIMALLOC_HEADERS AND NOT LIGHTCONE_SANITIZE)
    add_library(lightcone_allocator OBJECT common/allocator/allocator.cpp)
    target_include_directories(lightcone_allocator PRIVATE "${PROJECT_SOURCE_DIR}")
    target_include_directories(lightcone_allocator SYSTEM PRIVATE "${LIGHTCONE_MIMALLOC_HEADERS}")
    target_link_libraries(lightcone_allocator PUBLIC "${LIGHTCONE_MIMALLOC}")
else()
    add_library(lightcone_allocator INTERFACE)
endif()

# Each build asks git for the commit. A new one compiles only this source.
set(versionSource "${CMAKE_CURRENT_BINARY_DIR}/version.cpp")
add_custom_target(lightcone_commit BYPRODUCTS "${versionSource}" VERBATIM COMMENT "Reading the commit"
                  COMMAND "${CMAKE_COMMAND}" "-DSOURCE=${PROJECT_SOURCE_DIR}"
                          "-DVERSION=${PROJECT_VERSION}" "-DOUTPUT=${versionSource}"
                          -P "${PROJECT_SOURCE_DIR}/.cmake/version.cmake")
add_library(lightcone_version STATIC "${versionSource}")
set_target_properties(lightcone_version PROPERTIES UNITY_BUILD OFF)
add_dependencies(lightcone_version lightcone_commit)

lightcone_program(NAME lightcone-cli FOLDERS app/cli app/common PROFILE cold
                  LIBRARIES lightcone_find lightcone_programs lightcone_systems lightcone_cluster
                            lightcone_web lightcone_logs lightcone_experiment Boost::program_options
                  LINKS lightcone_allocator lightcone_modules lightcone_version)
lightcone_program(NAME lightcone-node FOLDERS app/node app/common PROFILE cold
                  LIBRARIES lightcone_cluster PkgConfig::spdlog Boost::program_options
                  LINKS lightcone_allocator lightcone_catalog lightcone_version)
# The window waits for no module. The target `programs` builds them all.
if(LIGHTCONE_WINDOW)
    lightcone_program(NAME lightcone FOLDERS app/desktop app/common PROFILE views
                      LIBRARIES lightcone_views LINKS lightcone_resources lightcone_version)
endif()
