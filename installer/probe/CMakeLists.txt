# What installer/setup asks CMake on a system without apt. The answers are two files in the build
# folder: `missing` has a name on each line, and `plugins` the folder of Qt's plug-ins.
cmake_minimum_required(VERSION 4.4)
project(lightcone_probe LANGUAGES CXX)

set(LIGHTCONE_WINDOW ON)
include(../../.cmake/dependencies.cmake)

list(JOIN LIGHTCONE_MISSING "\n" missing)
file(WRITE "${PROJECT_BINARY_DIR}/missing" "${missing}")
cmake_path(APPEND plugins "${QT6_INSTALL_PREFIX}" "${QT6_INSTALL_PLUGINS}")
file(WRITE "${PROJECT_BINARY_DIR}/plugins" "${plugins}")
