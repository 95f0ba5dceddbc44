#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/jepsen/edn.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/core/check.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <sstream>
#include <string>
#include <string_view>

namespace {

using namespace lightcone;

constexpr std::size_t longestText = 8192;

void checkPlace(const Error& error, std::string_view text)
{
    const auto lines = static_cast<std::size_t>(std::ranges::count(text, '\n')) + 1;
    check(!error.message.empty(), "an error that says something");
    check(error.line >= 1 && error.line <= lines, "a line of the text");
    // An error about a whole operation has no column.
    check(error.column <= text.size() + 1, "a column of the text");
}

/// A written value reads back the same.
void checkValues(std::string_view text)
{
    analysis::history::edn::Reader reader(text);
    while (true) {
        const auto value = reader.next();
        if (!value) {
            checkPlace(value.error(), text);
            return;
        }
        if (!*value) {
            return;
        }
        const auto written = analysis::history::edn::toText(**value);
        analysis::history::edn::Reader again(written);
        const auto back = again.next();
        check(back.has_value() && back->has_value(), "a written value that can be read");
        check(analysis::history::edn::toText(**back) == written,
              "a written value that says the same");
    }
}

} // namespace

/// Any bytes are EDN values and a history, or one error with its place. Judging stops at its limit,
/// and writing the history loses nothing.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string_view text(reinterpret_cast<const char*>(data), std::min(size, longestText));
    checkValues(text);
    const auto history = analysis::history::readJepsen(text);
    if (!history) {
        checkPlace(history.error(), text);
        return 0;
    }
    const auto result = analysis::checkers::checkLinearizability(
        *history, analysis::checkers::simplestModelFor(*history), {.steps = 20'000});
    check(result.has_value() || result.error().line >= 1, "an operation that is no model's");
    if (result) {
        for (const auto& key : result->keys) {
            check(key.culprit.has_value()
                      == (key.status == analysis::checkers::VerdictStatus::Violated),
                  "an impossible history has its culprit");
            check(key.order.size() == key.linearizationPoints.size(), "a point for each operation");
        }
        std::ostringstream out;
        analysis::history::writeJepsen(out, *history);
        const auto written = out.str();
        const auto again = analysis::history::readJepsen(written);
        check(again.has_value(), "a written history that can be read");
        check(again->operations().size() == history->operations().size(), "all of the operations");
    }
    return 0;
}
