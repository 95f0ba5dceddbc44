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
    std::string memory; ///< the bound that was set: "1GB"

    /// Options that would make an impossible history linearizable: "--initial 0"; empty where none
    /// do.
    std::string initials{};

    /// Where the times of a history contradict its lines, and what follows; empty if they do not.
    std::string disagreement{};

    /// Of transactions for which no model was named: the models that hold.
    analysis::checkers::CheckedHistory models{};

    /// Without a read there is always an order, so nothing was judged.
    [[nodiscard]] analysis::checkers::VerdictStatus status() const;
};

void print(const CheckReport&);

/// Writes the report as a JSON object. resources/manual/reference/json.md lists its members.
void writeJson(const CheckReport&, JsonStream&);

} // namespace lightcone::cli
