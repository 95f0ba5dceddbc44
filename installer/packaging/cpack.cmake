# The Debian packages: lightcone, and lightcone-dev for people who write a protocol.

set(CPACK_PACKAGE_NAME lightcone)
set(CPACK_PACKAGE_VENDOR "The Lightcone authors")
set(CPACK_PACKAGE_CONTACT "The Lightcone authors <lightcone@lightcone.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "explorer for distributed protocols")
set(CPACK_DEBIAN_PROGRAMS_DESCRIPTION
"Lightcone shows runs of distributed protocols: nodes can be crashed and links
cut while a run goes on, time goes back and forth, and a run branches where
somebody does something else. Every run replays exactly from its seed.
.
This package has the window (lightcone), the command line that runs, checks
and converts runs (lightcone-cli), and a daemon that runs the same protocols
over TCP on a durable log (lightcone-node).")
set(CPACK_RESOURCE_FILE_LICENSE "${PROJECT_SOURCE_DIR}/LICENSE")
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_BINARY_DIR}/packages")
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX ${LIGHTCONE_PACKAGE_PREFIX})
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)

# The packages of those lines of qt-plugins whose second column matches `who`.
function(plugin_packages result who)
    set(columns "^[a-z][^ ]+ +(${who}) +")
    file(STRINGS "${CMAKE_CURRENT_SOURCE_DIR}/qt-plugins" packages REGEX "${columns}")
    list(TRANSFORM packages REPLACE "${columns}(.+)$" "\\2")
    list(REMOVE_DUPLICATES packages)
    list(JOIN packages ", " packages)
    set(${result} "${packages}" PARENT_SCOPE)
endfunction()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS qt-plugins)
plugin_packages(pluginsOfAll "all")
plugin_packages(pluginsOfSome "wayland|fcitx")

set(CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS
    "${pluginsOfAll}, systemd | systemd-standalone-sysusers | systemd-sysusers")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS
    "fonts-inter, fonts-jetbrains-mono, ${pluginsOfSome}, shared-mime-info, hicolor-icon-theme")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SUGGESTS
    "qt6-translations-l10n, fonts-noto-cjk, bash-completion, etcd-server, redis-server, libpq5, postgresql, haproxy")
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)

# The copies have the modes that Debian requires. CPack's own strict modes make `triggers` executable.
foreach(name postinst prerm postrm triggers)
    set(mode OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
    if(NOT name STREQUAL "triggers")
        list(APPEND mode OWNER_EXECUTE GROUP_EXECUTE WORLD_EXECUTE)
    endif()
    configure_file(debian/${name} control/${name} COPYONLY FILE_PERMISSIONS ${mode})
    list(APPEND CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_EXTRA "${CMAKE_CURRENT_BINARY_DIR}/control/${name}")
endforeach()

set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS "${CMAKE_LIBRARY_OUTPUT_DIRECTORY}")
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_NAME lightcone)

set(CPACK_DEBIAN_DEV_PACKAGE_NAME lightcone-dev)
set(CPACK_DEBIAN_DEV_DESCRIPTION
"This package has the headers and the CMake files that build your own protocol
as a module. The window, the command line and the node of Lightcone load such
a module.")
set(CPACK_DEBIAN_DEV_PACKAGE_SHLIBDEPS OFF)
string(REGEX MATCH "^[0-9]+\\.[0-9]+" boost "${Boost_VERSION}")
set(CPACK_DEBIAN_DEV_PACKAGE_DEPENDS
    "lightcone (= ${PROJECT_VERSION}), libboost${boost}-dev, libboost-json${boost}-dev, libfmt-dev")
set(CPACK_DEBIAN_DEV_PACKAGE_RECOMMENDS "cmake, g++")
include(CPack)
