#pragma once

#include "app/cli/arguments.h"
#include "app/common/printable_output.h"
#include "engine/core/output_file.h"

#include <optional>

namespace lightcone::cli {

/// The -o of a verb that prints a report. While it exists, std::cout writes to that file.
class ReportFile
{
public:
    enum class Table : bool { None, Csv };

    static void addOption(Options&);

    /// The extension .json implies --json. One of a format that the verb does not write is refused.
    ReportFile(Options&, const Arguments& arguments, Table = Table::None);
    ReportFile(const ReportFile&) = delete;
    ReportFile& operator=(const ReportFile&) = delete;
    /// Without finish(), no file is written.
    ~ReportFile();

    [[nodiscard]] bool isCsv() const { return m_isCsv; }

    /// Returns the status that it is given.
    int finish(int status);

private:
    void restoreStdout();

    PasswordRedactor m_passwords;
    std::optional<OutputFile> m_file;
    std::optional<PrintableOutput> m_filter;
    std::streambuf* m_originalBuffer = nullptr;
    bool m_isCsv = false;
};

} // namespace lightcone::cli
