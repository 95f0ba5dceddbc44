# What the window carries inside: :/theme, :/icons, :/fonts and :/translations.

file(GLOB translations CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/translations/*.ts")
file(GLOB_RECURSE carried CONFIGURE_DEPENDS
     "${CMAKE_CURRENT_SOURCE_DIR}/theme/*.json" "${CMAKE_CURRENT_SOURCE_DIR}/theme/*.qss"
     "${CMAKE_CURRENT_SOURCE_DIR}/icons/*.svg" "${CMAKE_CURRENT_SOURCE_DIR}/icons/*.png"
     "${CMAKE_CURRENT_SOURCE_DIR}/fonts/*.ttf" "${CMAKE_CURRENT_SOURCE_DIR}/fonts/*.otf")

set(source "${CMAKE_CURRENT_BINARY_DIR}/lightcone_resources.cpp")
file(CONFIGURE OUTPUT "${source}" CONTENT "// Carries the resources.\n")
# Objects, not an archive: a linker would drop resources that only register themselves.
add_library(lightcone_resources OBJECT "${source}")
target_link_libraries(lightcone_resources PUBLIC Qt6::Core)

# Called by hand: Qt's own command for it comes in a package with all of Qt's developer programs.
set(compiled "")
foreach(translation IN LISTS translations)
    cmake_path(GET translation STEM name)
    set(made "${CMAKE_CURRENT_BINARY_DIR}/${name}.qm")
    add_custom_command(OUTPUT "${made}" DEPENDS "${translation}" VERBATIM
                       COMMAND "${LIGHTCONE_LRELEASE}" -silent "${translation}" -qm "${made}")
    list(APPEND compiled "${made}")
endforeach()
set(entries "")
foreach(file IN LISTS compiled)
    cmake_path(GET file FILENAME name)
    string(APPEND entries "    <file alias=\"translations/${name}\">${file}</file>\n")
endforeach()
foreach(file IN LISTS carried)
    cmake_path(RELATIVE_PATH file BASE_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}" OUTPUT_VARIABLE name)
    string(APPEND entries "    <file alias=\"${name}\">${file}</file>\n")
endforeach()
if(entries)
    set(list "${CMAKE_CURRENT_BINARY_DIR}/lightcone.qrc")
    file(CONFIGURE OUTPUT "${list}" CONTENT "<RCC>\n  <qresource prefix=\"/\">\n@entries@  </qresource>\n</RCC>\n" @ONLY)
    qt_add_resources(rccSources "${list}")
    target_sources(lightcone_resources PRIVATE ${rccSources} ${compiled})
endif()
