#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/trace_history.h"
#include "tests/support/seeds.h"

#include <map>
#include <optional>
#include <string>
#include <utility>

/// The clients' view of a random run, for the linearizability checker.
namespace lightcone::test {

/// Builds a history in event order. For each request it calls ask(operation), which returns an
/// analysis::history::Operation or nullopt. For each response it calls end(history, place,
/// operation).
template <class Ask, class End>
analysis::history::History historyOf(const History& operations, Ask ask, End end)
{
    std::map<EventId, std::size_t> happenings;
    for (std::size_t i = 0; i < operations.size(); ++i) {
        happenings[operations[i].asked] = i;
        if (operations[i].answered) {
            happenings[operations[i].answered] = i;
        }
    }
    analysis::history::History history;
    std::map<std::size_t, std::size_t> places;
    for (const auto& [event, number] : happenings) {
        const auto& operation = operations[number];
        if (event == operation.asked) {
            if (std::optional<analysis::history::Operation> made = ask(operation)) {
                made->process = number; // A process must not continue after a timeout.
                made->at = operation.begun;
                places[number] = history.invoke(std::move(*made));
            }
        } else if (const auto place = places.find(number); place != places.end()) {
            end(history, place->second, operation);
        }
    }
    return history;
}

/// Returns a message if no order of the operations explains the clients' responses.
inline std::optional<std::string> whyNotLinearizable(const analysis::history::History& history)
{
    analysis::checkers::SearchLimits limits;
    limits.steps = 300'000;
    const auto result = analysis::checkers::checkLinearizability(
        history, analysis::checkers::ObjectModel::Kv, limits);
    if (!result) {
        return result.error().message;
    }
    const auto* worst = result->worstKey(history);
    return worst == nullptr ? std::nullopt
                            : std::optional("not linearizable: " + violationText(history, *worst));
}

inline analysis::history::Datum datumOf(const std::optional<std::string>& value)
{
    return value ? analysis::history::Datum(analysis::history::toDatum(*value))
                 : analysis::history::Datum();
}

/// Checks that the key-value operations are linearizable, and ignores other requests. Meant for the
/// SeedPlan::checker of a protocol that replicates the key-value store.
inline std::optional<std::string> whyStoreIsNotLinearizable(const History& operations)
{
    const auto ask = [](const Operation& operation) {
        return analysis::history::operationOf(operation.request->describe());
    };
    const auto end = [](analysis::history::History& history, std::size_t place,
                        const Operation& operation) {
        if (operation.answer == node::Answer::Done) {
            analysis::history::completeFromReply(history, place, *operation.ended,
                                                 operation.reply->describe());
        } else {
            history.end(place, analysis::history::OperationStatus::Unknown, *operation.ended);
        }
    };
    return whyNotLinearizable(historyOf(operations, ask, end));
}

} // namespace lightcone::test
