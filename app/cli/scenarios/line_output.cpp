#include "app/cli/scenarios/line_output.h"

#include "engine/describe/text.h"

#include <boost/json/object.hpp>

#include <fmt/format.h>
#include <iostream>

namespace lightcone::cli {
namespace {

std::string fileAndLine(const std::string& file, std::size_t line)
{
    return line != 0 ? fmt::format("{}:{}", file, line) : file;
}

} // namespace

std::string eventLocationText(const trace::Trace& trace, EventId event)
{
    return event ? fmt::format(" (#{} at {})", event.value, toText(trace[event].at)) : "";
}

std::string_view verdictLabel(analysis::checkers::VerdictStatus status)
{
    using analysis::checkers::VerdictStatus;
    return status == VerdictStatus::NotChecked ? "not checked"
        : status == VerdictStatus::Violated    ? "violated"
                                               : nameOf(status);
}

void printLines(const trace::Trace& trace,
                const std::vector<scenario::interpreter::LineReport>& lines)
{
    for (const auto& line : lines) {
        const bool isUnchecked =
            line.status == scenario::interpreter::LineReport::Status::NotChecked;
        std::cout << fmt::format("  {:>12}  {:<8} {:<11} {}\n",
                                 line.at ? toText(trace[line.at].at) : "",
                                 line.at ? fmt::format("#{}", line.at.value) : "",
                                 isUnchecked ? "not checked" : nameOf(line.status), line.text);
    }
}

void printRemarks(const std::string& file, const trace::Trace& trace,
                  const std::vector<scenario::interpreter::RunWarning>& remarks)
{
    for (const auto& remark : remarks) {
        std::cout << fmt::format("  note: {}: {}{}\n", fileAndLine(file, remark.line), remark.text,
                                 eventLocationText(trace, remark.at));
    }
}

void printFailures(const std::string& file,
                   const std::vector<analysis::checkers::Verdict>& failures)
{
    for (const auto& failure : failures) {
        std::cout << fmt::format("  failed: {}: {}\n", fileAndLine(file, failure.line),
                                 failure.sentence());
    }
}

std::vector<analysis::checkers::Verdict>
failuresOf(const std::vector<scenario::interpreter::LineReport>& lines)
{
    std::vector<analysis::checkers::Verdict> failures;
    for (const auto& line : lines) {
        if (line.status == scenario::interpreter::LineReport::Status::Failed && line.line != 0) {
            failures.push_back(line.verdict);
        }
    }
    return failures;
}

boost::json::array jsonOfLines(const std::vector<scenario::interpreter::LineReport>& lines)
{
    boost::json::array all;
    for (const auto& line : lines) {
        all.push_back(boost::json::object{{"line", line.line},
                                          {"text", line.text},
                                          {"outcome", nameOf(line.status)},
                                          {"event", line.at.value},
                                          {"why", describe::asUtf8(line.verdict.sentence())}});
    }
    return all;
}

boost::json::array jsonOfRemarks(const std::vector<scenario::interpreter::RunWarning>& remarks)
{
    boost::json::array all;
    for (const auto& remark : remarks) {
        all.push_back(boost::json::object{
            {"line", remark.line}, {"event", remark.at.value}, {"text", remark.text}});
    }
    return all;
}

boost::json::array jsonOfFailures(const std::vector<analysis::checkers::Verdict>& failures)
{
    boost::json::array all;
    for (const auto& failure : failures) {
        all.push_back(boost::json::object{{"line", failure.line},
                                          {"event", failure.event.value},
                                          {"text", describe::asUtf8(failure.sentence())}});
    }
    return all;
}

} // namespace lightcone::cli
