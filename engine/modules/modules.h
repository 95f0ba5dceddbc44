#pragma once

#include "engine/core/error.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

/// Loads the protocols and the other plug-ins, which the window does not link. Any thread may call
/// these functions. No module is ever unloaded. node/catalog.h lists the protocols.
namespace lightcone::modules {

/// Loads the protocols; a program calls this first. Loads the file of each `--protocol-module FILE`
/// among the arguments, then the shipped protocols, then the protocols in userFolder(). Returns the
/// remaining arguments, or an error about the flag or its file.
Result<std::vector<std::string>> loadAtStartup(const std::vector<std::string>& arguments);

/// Returns the `--protocol-module` flags with which another Lightcone program loads the same
/// protocols.
std::vector<std::string> moduleFlags();

/// Returns the folder in which users put the modules of their own protocols.
std::filesystem::path userFolder();

/// Returns one error for each module that was found in a folder but could not be loaded.
std::vector<Error> loadErrors();

/// Returns the names of the shipped modules that are not built yet.
std::vector<std::string> unbuiltModules();

/// Returns true if the protocol with this id is loaded and comes with Lightcone, rather than from a
/// user's module.
bool isShipped(std::string_view protocol);

/// Loads the shipped protocols that have been built since the last call.
void refresh();

/// Returns the folder with the lessons and translations that are bundled in a protocol's module, or
/// an empty path if the module has none.
std::filesystem::path lessonFolderOf(std::string_view protocol);

/// Loads a shipped module, calls its function `entry`, and returns that function's result.
Result<const void*> load(std::string_view name, const char* entry);

/// Loads a module and returns its table of functions: `load<search::find::Module>()`.
template <class Module>
Result<const Module*> load()
{
    const auto found = load(Module::name, "lightconeModule");
    return found ? Result<const Module*>(static_cast<const Module*>(*found)) : found.error();
}

/// Returns the table of functions of a module that the caller knows to be loaded already.
template <class Module>
const Module& loaded()
{
    return *load<Module>().value();
}

/// Returns the error to report for a module that unbuiltModules() lists.
Error notBuiltError(std::string_view name);

} // namespace lightcone::modules
