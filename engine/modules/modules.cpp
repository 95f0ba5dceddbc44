#include "engine/modules/modules.h"

#include "engine/modules/module_file.h"
#include "engine/node/catalog.h"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <deque>
#include <dlfcn.h>
#include <fstream>
#include <map>
#include <mutex>
#include <set>

namespace lightcone::modules {

namespace {

namespace fs = std::filesystem;
using Table = std::vector<const node::Protocol*>;

constexpr std::string_view moduleFlag = "--protocol-module";
constexpr std::string_view protocolPrefix = "protocol_";

/// Returns the folder `lightcone` in the directory that the environment variable names, or else in
/// $HOME/`belowHome`. Returns an empty path if neither is set.
fs::path baseFolder(const char* variable, const char* belowHome)
{
    const char* base = std::getenv(variable);
    const char* home = std::getenv("HOME");
    if (base != nullptr && *base == '/') {
        return fs::path(base) / "lightcone";
    }
    return home != nullptr && *home == '/' ? fs::path(home) / belowHome / "lightcone" : fs::path();
}

/// The folder `modules` beside the engine's library.
fs::path shippedFolder()
{
    Dl_info engine{};
    ::dladdr(moduleFlag.data(), &engine);
    std::error_code ignored;
    return fs::weakly_canonical(engine.dli_fname, ignored).parent_path() / "modules";
}

/// The state of all known modules. Callers of the member functions must hold `mutex`.
struct ModuleRegistry
{
    struct LoadedModule
    {
        fs::path file;
        std::span<const node::CarriedFile> files;
        std::optional<fs::path> lessons{};
    };

    std::mutex mutex;
    const fs::path folder = shippedFolder();
    std::vector<std::string> shipped; ///< the modules in list.txt; other files are ignored
    std::set<std::string, std::less<>> tried; ///< module names; each is loaded at most once
    std::map<std::string, LoadedModule, std::less<>> protocols; ///< keyed by protocol id
    std::map<std::pair<std::string, std::string>, const void*> entries;
    std::vector<std::string> flags;
    std::vector<Error> refusals;
    std::deque<Table> tables{1}; ///< old tables are kept, because other threads may still read them
    std::atomic<const Table*> newest = nullptr; ///< null until the shipped protocols are loaded

    ModuleRegistry()
    {
        std::ifstream list(folder / "list.txt");
        for (std::string name; list >> name;) {
            shipped.push_back(name);
        }
    }

    [[nodiscard]] fs::path fileOf(std::string_view name) const
    {
        return folder / (std::string(name) + ".so");
    }

    [[nodiscard]] bool isBuilt(std::string_view name) const
    {
        std::error_code ignored;
        return fs::exists(fileOf(name), ignored);
    }

    Result<void> add(const fs::path& file)
    {
        const auto entry = callEntryPoint(file, "lightconeModule");
        if (!entry) {
            return entry.error();
        }
        const auto& module = *static_cast<const node::ProtocolModule*>(*entry);
        const node::Protocol* protocol = nullptr;
        try {
            protocol = &module.protocol();
        } catch (const std::exception& error) {
            return Error{error.what(), file.string()};
        }
        const auto& id = protocol->card().id;
        if (!protocols.try_emplace(id, LoadedModule{file, module.files}).second) {
            return taken(id, file);
        }
        auto& table = tables.emplace_back(tables.back());
        table.push_back(protocol);
        std::ranges::sort(table, {}, [](const auto* each) { return each->card().id; });
        return {};
    }

    static Error taken(const std::string& name, const fs::path& file)
    {
        return {"a protocol named '" + name + "' already exists: choose another name",
                file.string()};
    }

    /// Loads a user's module, and refuses a name that is already taken. Two builds of one protocol
    /// must not be loaded together, because they would share their static variables. For a file
    /// from the user's module folder, `flagged` lists the modules that command-line flags have
    /// loaded, which take precedence. Otherwise `flagged` is nullptr.
    Result<void> addOwn(const fs::path& file, const std::set<std::string, std::less<>>* flagged)
    {
        const auto name = readProtocolName(file);
        if (!name) {
            return name.error();
        }
        const auto module = std::string(protocolPrefix) + *name;
        if (flagged != nullptr && flagged->contains(module)) {
            return {};
        }
        const bool isShipped = flagged != nullptr && std::ranges::contains(shipped, module);
        return !isShipped && tried.insert(module).second ? add(file) : taken(*name, file);
    }

    void note(const Result<void>& done)
    {
        if (!done) {
            refusals.push_back(done.error());
        }
    }

    void addShipped()
    {
        for (const auto& name : shipped) {
            if (name.starts_with(protocolPrefix) && !tried.contains(name) && isBuilt(name)) {
                tried.insert(name);
                const auto fits = readProtocolName(fileOf(name));
                note(fits ? add(fileOf(name)) : fits.error());
            }
        }
        newest = &tables.back();
    }
};

/// Returns the registry. It is never destroyed, because other threads may still use protocols while
/// the program exits.
ModuleRegistry& registry()
{
    static auto* const one = new ModuleRegistry;
    return *one;
}

} // namespace

Result<std::vector<std::string>> loadAtStartup(const std::vector<std::string>& arguments)
{
    auto& all = registry();
    const std::lock_guard lock(all.mutex);
    std::vector<std::string> others;
    auto word = arguments.begin();
    for (; word != arguments.end() && *word != "--"; ++word) {
        const bool joined = word->starts_with(std::string(moduleFlag) + '=');
        if (!joined && *word != moduleFlag) {
            others.push_back(*word);
            continue;
        }
        if (!joined && ++word == arguments.end()) {
            return fail("--protocol-module: expected the path of a module file");
        }
        std::error_code ignored;
        const auto file = fs::absolute(word->substr(joined ? moduleFlag.size() + 1 : 0), ignored);
        if (const auto done = all.addOwn(file, nullptr); !done) {
            return done.error();
        }
        all.flags.insert(all.flags.end(), {std::string(moduleFlag), file.string()});
    }
    others.insert(others.end(), word, arguments.end());
    const auto flagged = all.tried;
    all.addShipped();
    std::error_code missing;
    const std::set<fs::path> files(fs::directory_iterator(userFolder(), missing), {});
    for (const auto& file : files) {
        if (file.extension() == ".so") {
            all.note(all.addOwn(file, &flagged));
        }
    }
    all.newest = &all.tables.back();
    return others;
}

std::vector<std::string> moduleFlags()
{
    const std::lock_guard lock(registry().mutex);
    return registry().flags;
}

fs::path userFolder()
{
    const auto base = baseFolder("XDG_DATA_HOME", ".local/share");
    return base.empty() ? base : base / "protocols";
}

std::vector<Error> loadErrors()
{
    const std::lock_guard lock(registry().mutex);
    return registry().refusals;
}

std::vector<std::string> unbuiltModules()
{
    auto& all = registry();
    const std::lock_guard lock(all.mutex);
    auto names = all.shipped;
    std::erase_if(names, [&all](const std::string& name) {
        return name.starts_with(protocolPrefix) ? all.tried.contains(name) : all.isBuilt(name);
    });
    return names;
}

bool isShipped(std::string_view protocol)
{
    node::catalog();
    auto& all = registry();
    const std::lock_guard lock(all.mutex);
    const auto found = all.protocols.find(protocol);
    return found != all.protocols.end() && found->second.file.parent_path() == all.folder;
}

void refresh()
{
    const std::lock_guard lock(registry().mutex);
    registry().addShipped();
}

fs::path lessonFolderOf(std::string_view protocol)
{
    auto& all = registry();
    const std::lock_guard lock(all.mutex);
    const auto found = all.protocols.find(protocol);
    const auto cache = baseFolder("XDG_CACHE_HOME", ".cache");
    if (found == all.protocols.end() || found->second.files.empty() || cache.empty()) {
        return {};
    }
    auto& lessons = found->second.lessons;
    if (!lessons) {
        // Each module file gets its own cache folder, because two builds of a protocol may be in
        // use at the same time.
        const auto build = std::to_string(fs::hash_value(found->second.file) % 1'000'000);
        const auto folder = cache / "lessons" / build / protocol;
        const auto done = unpackFiles(found->second.files, folder);
        all.note(done);
        lessons = done ? folder : fs::path();
    }
    return *lessons;
}

Result<const void*> load(std::string_view name, const char* entry)
{
    auto& all = registry();
    const std::lock_guard lock(all.mutex);
    auto& known = all.entries[{std::string(name), entry}];
    if (known == nullptr) {
        const auto entered =
            all.isBuilt(name) ? callEntryPoint(all.fileOf(name), entry) : notBuiltError(name);
        if (!entered) {
            return entered.error();
        }
        known = *entered;
    }
    return known;
}

Error notBuiltError(std::string_view name)
{
    return fail("the module " + std::string(name)
                + " is not built yet: try again when installer/run has built it");
}

} // namespace lightcone::modules

std::span<const lightcone::node::Protocol* const> lightcone::node::catalog()
{
    auto& all = modules::registry();
    if (all.newest == nullptr) {
        modules::refresh();
    }
    return *all.newest.load();
}
