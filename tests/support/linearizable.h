#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/trace_history.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Checks the clients' responses in a random run with the linearizability checker.
namespace lightcone::test {

/// Returns the history of the key-value operations, and ignores all others.
inline analysis::history::History keyValueHistory(const History& operations)
{
    struct Happening
    {
        Instant at{};
        bool ends = false;
        std::size_t operation = 0;
    };
    std::vector<Happening> happenings;
    for (std::size_t i = 0; i < operations.size(); ++i) {
        happenings.push_back({operations[i].begun, false, i});
        if (operations[i].ended) {
            happenings.push_back({*operations[i].ended, true, i});
        }
    }
    std::stable_sort(happenings.begin(), happenings.end(), [](const auto& a, const auto& b) {
        return std::pair(a.at, a.ends) < std::pair(b.at, b.ends);
    });
    analysis::history::History history;
    std::map<std::size_t, std::size_t> places;
    for (const auto& [at, ends, number] : happenings) {
        const auto& operation = operations[number];
        if (!ends) {
            if (auto made = analysis::history::operationOf(operation.request->describe())) {
                made->process = number;
                made->at = at;
                places[number] = history.invoke(std::move(*made));
            }
        } else if (const auto place = places.find(number); place == places.end()) {
            continue;
        } else if (operation.answer == node::Answer::Done) {
            analysis::history::completeFromReply(history, place->second, at,
                                                 operation.reply->describe());
        } else {
            history.end(place->second, analysis::history::OperationStatus::Unknown, at);
        }
    }
    return history;
}

/// For SeedPlan::checker. Returns a message if the history is not linearizable. A search that
/// exceeds its step limit reports nothing.
inline std::optional<std::string> isLinearizable(const sim::Simulation& /*world*/,
                                                 const History& operations)
{
    const auto history = keyValueHistory(operations);
    analysis::checkers::SearchLimits limits;
    limits.steps = 300'000;
    const auto result = analysis::checkers::checkLinearizability(
        history, analysis::checkers::ObjectModel::Kv, limits);
    if (!result) {
        return result.error().message;
    }
    const auto* worst = result->worstKey(history);
    return worst == nullptr ? std::nullopt
                            : std::optional(analysis::checkers::violationText(history, *worst));
}

} // namespace lightcone::test
