#include "engine/real/cluster/storage/discarded_writes.h"

#include "engine/core/hash.h"
#include "engine/describe/words.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::cluster {

namespace {

std::string requestLineOf(const kv::Operation& write)
{
    if (const auto* put = std::get_if<kv::Put>(&write)) {
        return fmt::format("put {} {}", describe::quoted(put->key), describe::quoted(put->value));
    }
    if (const auto* cas = std::get_if<kv::Cas>(&write)) {
        return fmt::format("cas {} {} {}", describe::quoted(cas->key),
                           cas->expected ? describe::quoted(*cas->expected) : "none",
                           describe::quoted(cas->desired));
    }
    return "delete " + describe::quoted(std::get<kv::Delete>(write).key);
}

} // namespace

std::vector<std::string> discardedFiles(Filesystem& files, const std::string& directory)
{
    auto names = files.list(directory);
    if (!names) {
        return {};
    }
    std::erase_if(*names, [](const std::string& name) {
        return !name.starts_with("discarded-") || !name.ends_with(".txt");
    });
    return *names;
}

Result<std::string> saveDiscarded(Filesystem& files, const std::string& directory,
                                  const node::DiscardedWrites& writes)
{
    std::string text;
    for (const auto& write : writes) {
        text += requestLineOf(write.operation) + "\n";
    }
    Hasher hasher;
    hasher.add(text);
    const auto name =
        fmt::format("discarded-{:012}-{:016x}.txt", writes.front().index, hasher.value());
    if (const auto names = discardedFiles(files, directory); std::ranges::count(names, name) == 0) {
        if (const auto written = replaceFile(files, directory, name, text); !written) {
            return written.error();
        }
        for (std::size_t i = 0; i + maxDiscardedFiles <= names.size(); ++i) {
            // Ignore errors: saving the next file tries the removal again.
            static_cast<void>(files.remove(directory + "/" + names[i]));
        }
    }
    return {boost::system::in_place_value, directory + "/" + name};
}

} // namespace lightcone::real::cluster
