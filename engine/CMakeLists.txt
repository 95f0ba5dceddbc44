# The floors, from the ground. A room links rooms on lower floors and nothing else.

set(LIGHTCONE_ENGINE_HEADERS
    <algorithm> <array> <chrono> <compare> <cstdint> <deque> <functional> <map> <memory> <optional>
    <set> <span> <string> <string_view> <tuple> <unordered_map> <utility> <variant> <vector>
    <fmt/format.h> <boost/describe.hpp> <boost/mp11.hpp> <boost/json.hpp>)
set(LIGHTCONE_ENGINE_HEADERS "${LIGHTCONE_ENGINE_HEADERS}" PARENT_SCOPE)
lightcone_add_pch(engine HEADERS ${LIGHTCONE_ENGINE_HEADERS}
                  LIBRARIES Boost::headers Boost::json fmt::fmt)

set(ground Threads::Threads Boost::headers Boost::json fmt::fmt)
lightcone_room(NAME lightcone_core     FOLDER engine/core     SIDE engine LIBRARIES ${ground})
lightcone_room(NAME lightcone_describe FOLDER engine/describe SIDE engine LIBRARIES lightcone_core)
lightcone_room(NAME lightcone_language FOLDER engine/language SIDE engine LIBRARIES lightcone_core)
lightcone_room(NAME lightcone_kv       FOLDER engine/kv       SIDE engine LIBRARIES lightcone_describe)
lightcone_room(NAME lightcone_node     FOLDER engine/node     SIDE engine
               LIBRARIES lightcone_kv lightcone_language)
lightcone_room(NAME lightcone_trace    FOLDER engine/trace    SIDE engine
               LIBRARIES lightcone_node PkgConfig::zstd ZLIB::ZLIB)
lightcone_room(NAME lightcone_faults FOLDER engine/faults SIDE engine
               LIBRARIES lightcone_trace)
foreach(room query check sim picture measure)
    lightcone_room(NAME lightcone_${room} FOLDER engine/${room} SIDE engine
                   LIBRARIES lightcone_faults)
endforeach()
lightcone_room(NAME lightcone_live FOLDER engine/live SIDE engine
               LIBRARIES lightcone_faults OpenSSL::SSL OpenSSL::Crypto PkgConfig::tomlplusplus)
# Asio is compiled once, in engine/live/asio.cpp, for whoever stands on this room.
target_compile_definitions(lightcone_live PUBLIC BOOST_ASIO_SEPARATE_COMPILATION)
lightcone_room(NAME lightcone_lesson FOLDER engine/lesson SIDE engine LIBRARIES lightcone_query)
lightcone_room(NAME lightcone_scenario FOLDER engine/scenario SIDE engine
               LIBRARIES lightcone_query lightcone_sim lightcone_live)
lightcone_room(NAME lightcone_mirror FOLDER engine/mirror SIDE engine
               LIBRARIES lightcone_scenario lightcone_check)
lightcone_room(NAME lightcone_foreign FOLDER engine/foreign SIDE engine
               LIBRARIES lightcone_scenario lightcone_check)
lightcone_room(NAME lightcone_session FOLDER engine/session SIDE engine
               LIBRARIES lightcone_mirror lightcone_foreign lightcone_lesson lightcone_picture
                         lightcone_measure)
lightcone_room(NAME lightcone_find FOLDER engine/find SIDE engine LIBRARIES lightcone_session)

# The catalog: a folder under engine/protocols with a protocol.cpp is a protocol. The table is
# generated because a linker drops objects that only register themselves.
file(GLOB protocolFiles CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/protocols/*/protocol.cpp")
set(lightcone_protocols "")
set(declarations "")
set(entries "")
foreach(file IN LISTS protocolFiles)
    cmake_path(GET file PARENT_PATH folder)
    cmake_path(GET folder FILENAME name)
    list(APPEND lightcone_protocols ${name})
    lightcone_room(NAME lightcone_protocol_${name} FOLDER engine/protocols/${name} SIDE engine
                   LIBRARIES lightcone_node)
    string(APPEND declarations
           "namespace lightcone::protocols::${name} {\nconst node::Protocol& protocol();\n}\n")
    string(APPEND entries "        &protocols::${name}::protocol(),\n")
endforeach()

file(GLOB catalogHeader CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/node/catalog.h")
if(catalogHeader)
    list(LENGTH lightcone_protocols count)
    configure_file("${PROJECT_SOURCE_DIR}/.cmake/catalog.cpp.in"
                   "${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp" @ONLY)
    # Objects, not an archive: whoever links it gets the table whatever the order.
    add_library(lightcone_catalog OBJECT "${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp")
    lightcone_use_pch(lightcone_catalog engine)
    set(visibility PUBLIC)
else()
    add_library(lightcone_catalog INTERFACE)
    set(visibility INTERFACE)
endif()
target_link_libraries(lightcone_catalog ${visibility} lightcone_node)
foreach(name IN LISTS lightcone_protocols)
    target_link_libraries(lightcone_catalog ${visibility} lightcone_protocol_${name})
endforeach()
set_property(GLOBAL PROPERTY LIGHTCONE_PROTOCOLS "${lightcone_protocols}")
