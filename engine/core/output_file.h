#pragma once

#include "engine/core/error.h"

#include <filesystem>
#include <memory>
#include <ostream>
#include <string_view>

namespace lightcone {

/// A file that is written completely or not at all.
///
/// The bytes go to an unnamed temporary file in the same folder, so a killed process leaves nothing
/// behind. finish() syncs the bytes to disk, and only then replaces the old file, keeping its
/// permissions. Until then, and after any error, the old file is unchanged. A symbolic link stays a
/// link, and all hard links to the file show the new content.
class OutputFile
{
public:
    static Result<OutputFile> open(const std::filesystem::path&);

    OutputFile(OutputFile&&) noexcept;
    OutputFile& operator=(OutputFile&&) noexcept;
    OutputFile(const OutputFile&) = delete;
    OutputFile& operator=(const OutputFile&) = delete;
    /// Discards the new bytes unless finish() was called.
    ~OutputFile();

    [[nodiscard]] std::ostream& stream();

    /// Syncs the new bytes and replaces the old file. On failure, the old file is unchanged and the
    /// error gives the reason.
    Result<void> finish();

    /// Like finish(), but discards the new bytes if `written`, the result of the code that wrote to
    /// stream(), is an error.
    Result<void> finish(const Result<void>& written);

private:
    class Inside;
    explicit OutputFile(std::unique_ptr<Inside>);
    std::unique_ptr<Inside> m_inside;
};

/// Writes a whole file through an OutputFile: completely or not at all.
Result<void> writeFile(const std::filesystem::path&, std::string_view bytes);

/// Returns true if both paths lead to the same existing regular file.
bool isSameFile(const std::filesystem::path&, const std::filesystem::path&);

/// Returns true if the path leads to a pipe, a device or a descriptor (`/proc/self/fd/1`).
/// OutputFile writes directly to such a path instead of replacing it.
bool isWrittenDirectly(const std::filesystem::path&);

} // namespace lightcone
