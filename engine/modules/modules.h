#pragma once

#include "engine/core/error.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

/// Loads the protocols and the other plug-ins, which the window does not link. Any thread may call
/// these functions. No module is ever unloaded. node/catalog.h lists the protocols.
namespace lightcone::modules {

/// What a program does first. Loads the file of each `--protocol-module FILE` among the arguments,
/// then the shipped protocols, then those in userFolder(). Returns the other arguments. The error
/// is about the flag or its file.
Result<std::vector<std::string>> loadAtStartup(const std::vector<std::string>& arguments);

/// The flags that give another of our programs the same protocols.
std::vector<std::string> moduleFlags();

/// Where a person puts the modules of own protocols.
std::filesystem::path userFolder();

/// Why modules in the folders were not loaded, one sentence for each.
std::vector<Error> loadErrors();

/// The names of the shipped modules that are not built yet.
std::vector<std::string> unbuiltModules();

/// Whether the protocol with that id is loaded, and is not a module of a person's own.
bool isShipped(std::string_view protocol);

/// Loads the shipped protocols that have been built since the last call.
void refresh();

/// The folder with the lessons and translations that a protocol's module has brought; empty if it
/// has brought none.
std::filesystem::path lessonFolderOf(std::string_view protocol);

/// Loads a shipped module, and returns what the function `entry` in it returns.
Result<const void*> load(std::string_view name, const char* entry);

/// The functions of a module: load<search::find::Module>().
template <class Module>
Result<const Module*> load()
{
    const auto found = load(Module::name, "lightconeModule");
    return found ? Result<const Module*>(static_cast<const Module*>(*found)) : found.error();
}

/// The same, where the caller knows that it has been loaded before.
template <class Module>
const Module& loaded()
{
    return *load<Module>().value();
}

/// The error for a module that missing() lists.
Error notBuiltError(std::string_view name);

} // namespace lightcone::modules
