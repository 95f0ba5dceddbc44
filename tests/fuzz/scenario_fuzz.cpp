#include "engine/core/check.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/reading/typing.h"
#include "engine/scenario/parser/scenario.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace {

using namespace lightcone;

constexpr std::size_t longestText = 8192;

/// An error of a scenario points to a place in the text, or right after it.
void checkPlace(const Error& error, std::string_view text)
{
    const auto lines = static_cast<std::size_t>(std::ranges::count(text, '\n')) + 1;
    check(!error.message.empty(), "an error that says something");
    check(error.line >= 1 && error.line <= lines + 1, "a line of the text");
    check(error.column >= 1 && error.column <= text.size() + 1, "a column of the text");
}

/// A written line reads back the same.
void checkLine(const scenario::parser::Line& line)
{
    const auto written = scenario::parser::toText(line);
    const auto back = scenario::parser::parseLine(written);
    check(back.has_value(), "a written line that can be read");
    check(*back == line, "a written line that says the same");
}

} // namespace

/// Any bytes are a scenario or one error with its place. The same holds for its binding to a
/// protocol.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string_view text(reinterpret_cast<const char*>(data), std::min(size, longestText));
    static const auto raft =
        scenario::parser::preparePlan(*scenario::parser::parseScenario("cluster raft")).value();
    check(text.ends_with(scenario::parser::completionsAfter(text, raft->about).prefix),
          "a completion of the text's end");
    const auto scenario = scenario::parser::parseScenario(text, "fuzz.scenario");
    if (!scenario) {
        checkPlace(scenario.error(), text);
        return 0;
    }
    for (const auto& line : scenario->lines) {
        checkLine(line);
    }
    if (const auto plan = scenario::parser::preparePlan(*scenario); !plan) {
        checkPlace(plan.error(), text);
    }
    return 0;
}
