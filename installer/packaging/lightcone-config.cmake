# find_package(lightcone) gives the target lightcone::engine and the function lightcone_add_protocol().

include(CMakeFindDependencyMacro)
find_dependency(Threads)
find_dependency(Boost 1.81 CONFIG COMPONENTS json)
find_dependency(fmt)
include("${CMAKE_CURRENT_LIST_DIR}/lightcone-targets.cmake")
include("${CMAKE_CURRENT_LIST_DIR}/protocol.cmake")
