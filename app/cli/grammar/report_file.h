#pragma once

#include "app/cli/arguments.h"
#include "app/common/printable_output.h"
#include "engine/core/output_file.h"
#include "engine/trace/trace.h"

#include <optional>

namespace lightcone::cli {

/// The -o option of a subcommand that prints a report. While this object exists, std::cout writes
/// to the option's file.
class ReportFile
{
public:
    enum class Table : bool { None, Csv };

    static void addOption(Options&);

    /// The extension .json implies --json. Refuses the extension of a format that the subcommand
    /// does not write.
    ReportFile(Options&, const Arguments& arguments, Table = Table::None);
    ReportFile(const ReportFile&) = delete;
    ReportFile& operator=(const ReportFile&) = delete;
    /// Without finish(), no file is written.
    ~ReportFile();

    [[nodiscard]] bool isCsv() const { return m_isCsv; }

    /// Declares a run that the report is about. That run decides who may read the file.
    void addRun(const trace::RunInfo&);

    /// Completes the file, and returns `status` unchanged.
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
