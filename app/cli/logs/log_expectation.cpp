#include "app/cli/logs/log_expectation.h"

#include "app/cli/arguments.h"
#include "engine/real/logs/input/input.h"
#include "engine/real/logs/input/lines.h"

#include <algorithm>

namespace lightcone::cli {
namespace {

using When = scenario::parser::Expect::Kind;

bool takeLeadingWord(std::string_view& text, std::string_view word)
{
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    const bool found = text.starts_with(word) && text.substr(word.size()).starts_with(' ');
    text.remove_prefix(found ? std::min(text.find_first_not_of(' ', word.size()), text.size()) : 0);
    return found;
}

} // namespace

Result<LogExpectation> parseLogExpectation(std::string_view line)
{
    takeLeadingWord(line, "expect");
    line = line.substr(0, line.find_last_not_of(" \t") + 1);
    LogExpectation expectation{std::string(line)};
    expectation.expect.kind = takeLeadingWord(line, "always") ? When::Always
        : takeLeadingWord(line, "never")                      ? When::Never
        : takeLeadingWord(line, "eventually")                 ? When::Eventually
                                                              : When::Now;
    const auto within = line.rfind(" within ");
    if (expectation.expect.kind == When::Eventually && within != line.npos
        && line.find('"', within) == line.npos) {
        const auto duration = parseDuration(line.substr(within + 8));
        if (!duration) {
            return duration.error();
        }
        expectation.expect.within = *duration;
        line = line.substr(0, within);
    }
    expectation.expect.query.text = line;
    return expectation;
}

std::vector<LogExpectation> readLogExpectations(const std::string& path)
{
    const auto inputs = required(real::logs::readInputs({path}));
    const auto& input = inputs.front();
    std::vector<LogExpectation> all;
    real::logs::LineIterator lines(input.binary || input.inFolder ? ""
                                                                  : std::string_view(input.text));
    for (real::logs::TextLine line; lines.next(line);) {
        if (line.whole[line.whole.find_first_not_of(" \t")] == '#') {
            continue;
        }
        auto expectation = parseLogExpectation(line.whole);
        if (!expectation) {
            refuse(Error{expectation.error().message, path, line.number});
        }
        expectation->file = path;
        expectation->number = line.number;
        all.push_back(std::move(*expectation));
    }
    if (all.empty()) {
        refuse("expected a file with lines such as 'expect never QUERY'", path);
    }
    return all;
}

} // namespace lightcone::cli
