#include "app/cli/grammar/report_file.h"

#include "app/cli/open_run.h"
#include "app/cli/run_options.h"
#include "engine/core/ascii.h"
#include "engine/trace/file_access.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {

void ReportFile::addOption(Options& given)
{
    given.add()("output,o", options::value<std::string>(),
                "write to this file; .json implies --json, and operations also writes .csv");
}

ReportFile::ReportFile(Options& given, const Arguments& arguments, Table table)
    : m_passwords(arguments)
{
    constexpr std::array otherFormats{".csv", ".svg", ".html",      ".htm",     ".mmd",
                                      ".png", ".pdf", ".lightcone", ".scenario"};
    const auto path = given.find("output");
    if (!path) {
        return;
    }
    const auto extension = ascii::lowerCase(std::filesystem::path(*path).extension().string());
    m_isCsv = table == Table::Csv && extension == ".csv" && !given.has("json");
    if (!m_isCsv && std::ranges::contains(otherFormats, extension)) {
        refuse(
            fmt::format("-o: expected a file for {}, found the extension {}; 'export' writes runs "
                        "in other formats",
                        given.has("json")         ? "JSON"
                            : table == Table::Csv ? "text, JSON or CSV"
                                                  : "text or JSON",
                        extension));
    }
    if (extension == ".json") {
        given.setIfMissing("json", "");
    }
    refuseIfOutputIsInput(*path, "-o", {given.find("mapping").value_or("")});
    for (const auto& input : given.list("file")) {
        refuseIfOutputIsInput(*path, "-o", inputFilesOf(input));
    }
    m_file = required(OutputFile::open(*path));
    m_originalBuffer = std::cout.rdbuf(m_file->stream().rdbuf());
    m_filter.emplace(std::cout, m_passwords);
}

ReportFile::~ReportFile()
{
    restoreStdout();
}

void ReportFile::addRun(const trace::RunInfo& about)
{
    if (m_file && trace::fileAccessOf(about) == FileAccess::Private) {
        m_file->makePrivate();
    }
}

int ReportFile::finish(int status)
{
    if (m_file) {
        m_file->stream().setstate(std::cout.rdstate());
        restoreStdout();
        required(m_file->finish());
    }
    return status;
}

void ReportFile::restoreStdout()
{
    if (m_filter) {
        m_filter.reset();
        std::cout.rdbuf(m_originalBuffer);
    }
}

} // namespace lightcone::cli
