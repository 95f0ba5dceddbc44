# The three programs: composition only.

# Sanitizers bring their own allocator. Without mimalloc, the system's is used.
find_library(LIGHTCONE_MIMALLOC mimalloc)
find_path(LIGHTCONE_MIMALLOC_HEADERS mimalloc.h)
if(LIGHTCONE_MIMALLOC AND LIGHTCONE_MIMALLOC_HEADERS AND NOT LIGHTCONE_SANITIZE)
    add_library(lightcone_allocator OBJECT allocator/allocator.cpp)
    target_include_directories(lightcone_allocator PRIVATE "${PROJECT_SOURCE_DIR}")
    target_include_directories(lightcone_allocator SYSTEM PRIVATE "${LIGHTCONE_MIMALLOC_HEADERS}")
    target_link_libraries(lightcone_allocator PUBLIC "${LIGHTCONE_MIMALLOC}")
else()
    add_library(lightcone_allocator INTERFACE)
endif()

lightcone_program(NAME lightcone-cli FOLDER app/cli SIDE engine
                  LIBRARIES lightcone_allocator lightcone_catalog lightcone_find lightcone_foreign
                            Boost::program_options)
lightcone_program(NAME lightcone-node FOLDER app/node SIDE engine
                  LIBRARIES lightcone_allocator lightcone_catalog lightcone_live PkgConfig::spdlog
                            Boost::program_options)
if(LIGHTCONE_WINDOW)
    lightcone_program(NAME lightcone FOLDER app/desktop SIDE views
                      LIBRARIES lightcone_catalog lightcone_resources lightcone_views_window)
endif()
