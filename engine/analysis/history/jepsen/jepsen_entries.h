#pragma once

#include "engine/analysis/history/history.h"
#include "engine/analysis/history/jepsen/edn.h"
#include "engine/core/error.h"
#include "engine/describe/text_source.h"

#include <functional>
#include <optional>
#include <string_view>

namespace lightcone::analysis::history {

/// One map of a Jepsen history, or one line of its log: an invocation, a completion, or what the
/// nemesis did.
struct JepsenEntry
{
    enum class Type : std::uint8_t { Invoke, Ok, Fail, Info, Other };

    edn::Value map{};
    Type type = Type::Other;
    std::string process = "nil"; ///< as it is written; Elle's examples leave it out

    /// The text of a member, such as "read" for `:f`; empty if there is none.
    [[nodiscard]] std::string_view fieldText(std::string_view key) const;
    [[nodiscard]] bool isOfNemesis() const { return fieldText("process") == "nemesis"; }
    [[nodiscard]] OperationStatus ending() const;
    [[nodiscard]] Error errorHere(std::string why) const
    {
        return fail(std::move(why), map.line, map.column);
    }
};

/// The entry with which a text of maps begins, if it begins with one.
std::optional<JepsenEntry> firstEntryOf(std::string_view text);

/// Gives `take` each entry until it returns false. The entries are maps in sequence or in a single
/// vector, also as records (`#jepsen.history.Op{…}`) or in JSON, or the lines of `history.txt` and
/// `jepsen.log`. The error has line and column.
Result<void> readEntries(describe::TextSource,
                         const std::function<Result<bool>(JepsenEntry&)>& take);

/// The same for a text that may be damaged. It skips what has no process, and goes on with the next
/// line after a mistake. `take` also gets the last line of the entry.
void salvageEntries(std::string_view text, bool maps,
                    const std::function<bool(JepsenEntry&, std::size_t)>& take);

} // namespace lightcone::analysis::history
