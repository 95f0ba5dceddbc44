#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <ostream>
#include <string_view>

namespace lightcone {

/// Who may read a file.
enum class FileAccess : std::uint8_t {
    Ordinary, ///< a new file follows the umask, and a replaced file keeps its permissions
    Private, ///< only the owner (mode 0600), also if the file replaces another
};

/// A file that is written completely or not at all.
///
/// The bytes go to an unnamed temporary file in the same folder, so a killed process leaves nothing
/// behind. finish() syncs the bytes to disk, and only then replaces the old file. Until then, and
/// after any error, the old file is unchanged. A symbolic link stays a link, and all hard links to
/// the file show the new content.
class OutputFile
{
public:
    static Result<OutputFile> open(const std::filesystem::path&, FileAccess = FileAccess::Ordinary);

    OutputFile(OutputFile&&) noexcept;
    OutputFile& operator=(OutputFile&&) noexcept;
    OutputFile(const OutputFile&) = delete;
    OutputFile& operator=(const OutputFile&) = delete;
    /// Discards the new bytes unless finish() was called.
    ~OutputFile();

    [[nodiscard]] std::ostream& stream();

    /// Makes the file private, for a caller that learns only after open() what the file will hold.
    void makePrivate();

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
Result<void> writeFile(const std::filesystem::path&, std::string_view bytes,
                       FileAccess = FileAccess::Ordinary);

/// Returns true if both paths lead to the same existing regular file.
bool isSameFile(const std::filesystem::path&, const std::filesystem::path&);

/// Returns true if the path leads to a pipe, a device or a descriptor (`/proc/self/fd/1`).
/// OutputFile writes directly to such a path instead of replacing it.
bool isWrittenDirectly(const std::filesystem::path&);

} // namespace lightcone
