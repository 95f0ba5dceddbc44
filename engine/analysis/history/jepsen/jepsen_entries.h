#pragma once

#include "engine/analysis/history/history.h"
#include "engine/analysis/history/jepsen/edn.h"
#include "engine/core/error.h"
#include "engine/describe/text_source.h"

#include <functional>
#include <optional>
#include <string_view>

namespace lightcone::analysis::history {

/// One map of a Jepsen history, or one line of a Jepsen log: an invocation, a completion, or an
/// action of the nemesis.
struct JepsenEntry
{
    enum class Type : std::uint8_t { Invoke, Ok, Fail, Info, Other };

    edn::Value map{};
    Type type = Type::Other;
    std::string process = "nil"; ///< as written in the file; Elle's examples omit it

    /// Returns the text of a field, such as "read" for `:f`; empty if there is no such field.
    [[nodiscard]] std::string_view fieldText(std::string_view key) const;
    [[nodiscard]] bool isOfNemesis() const { return fieldText("process") == "nemesis"; }
    [[nodiscard]] OperationStatus ending() const;
    [[nodiscard]] Error errorHere(std::string why) const
    {
        return fail(std::move(why), map.line, map.column);
    }
};

/// Returns the first entry of a history of maps, or nullopt if the text does not begin with an
/// entry.
std::optional<JepsenEntry> firstEntryOf(std::string_view text);

/// Calls `take` for each entry until it returns false. The entries are maps, either in sequence or
/// in a single vector, also as records (`#jepsen.history.Op{…}`) or in JSON; or they are the lines
/// of `history.txt` and `jepsen.log`. An error has line and column.
Result<void> readEntries(describe::TextSource,
                         const std::function<Result<bool>(JepsenEntry&)>& take);

/// Like readEntries(), for a text that may be damaged. Skips entries without a process, and
/// continues with the next line after a syntax error. `take` also receives the number of the
/// entry's last line.
void salvageEntries(std::string_view text, bool maps,
                    const std::function<bool(JepsenEntry&, std::size_t)>& take);

} // namespace lightcone::analysis::history
