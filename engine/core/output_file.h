#pragma once

#include "engine/core/error.h"

#include <filesystem>
#include <memory>
#include <ostream>
#include <string_view>

namespace lightcone {

/// A file that is written completely or not at all.
///
/// The bytes go to a new file without a name in the same folder, so that a process that is ended
/// leaves nothing behind. finish() writes them to the disk and only then replaces the old file,
/// whose permissions stay. Until then, and after any error, the old file is unchanged. A symbolic
/// link stays a link, and all names of a file with several names show the new content.
class OutputFile
{
public:
    static Result<OutputFile> open(const std::filesystem::path&);

    OutputFile(OutputFile&&) noexcept;
    OutputFile& operator=(OutputFile&&) noexcept;
    OutputFile(const OutputFile&) = delete;
    OutputFile& operator=(const OutputFile&) = delete;
    /// Without finish(), the new bytes are discarded.
    ~OutputFile();

    [[nodiscard]] std::ostream& stream();

    /// The error says why the file could not be written; then the old one is still there.
    Result<void> finish();

    /// The same, given the result of a writer. If the writer itself failed, the new bytes are
    /// discarded.
    Result<void> finish(const Result<void>& written);

private:
    class Inside;
    explicit OutputFile(std::unique_ptr<Inside>);
    std::unique_ptr<Inside> m_inside;
};

/// Writes a whole file in this way.
Result<void> writeFile(const std::filesystem::path&, std::string_view bytes);

/// Whether both paths lead to one existing regular file.
bool isSameFile(const std::filesystem::path&, const std::filesystem::path&);

/// Whether the path leads to a pipe, a device or a descriptor (`/proc/self/fd/1`). OutputFile
/// writes through these, and replaces nothing.
bool isWrittenDirectly(const std::filesystem::path&);

} // namespace lightcone
