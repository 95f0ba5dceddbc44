#pragma once

#include "app/cli/histories/check_input.h"
#include "app/cli/json_text.h"
#include "engine/analysis/checkers/linearizability/linearizability.h"

#include <string>

namespace lightcone::cli {

/// The result of checking a history.
struct CheckReport
{
    const CheckInput& input;
    analysis::checkers::ObjectModel model;
    analysis::checkers::LinearizabilityResult result;
    std::string memory; ///< the memory limit: "1GB"

    /// The options that would make a failed history linearizable, such as "--initial 0"; empty if
    /// there are none.
    std::string initials{};

    /// Says where a history's timestamps contradict its line order, and what follows from that;
    /// empty if they agree.
    std::string disagreement{};

    /// For transactions without a named consistency model: the models that hold.
    analysis::checkers::CheckedHistory models{};

    /// Returns the verdict. A history without a read always has an order, so it counts as not
    /// checked.
    [[nodiscard]] analysis::checkers::VerdictStatus status() const;
};

void print(const CheckReport&);

/// Writes the report as a JSON object. resources/manual/reference/json.md lists its members.
void writeJson(const CheckReport&, JsonStream&);

} // namespace lightcone::cli
