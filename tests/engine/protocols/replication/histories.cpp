#include "tests/engine/protocols/replication/histories.h"

#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/protocols/replication/replication.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace lightcone::protocols::replication {
namespace {

analysis::history::Operation asked(const test::Operation& operation)
{
    analysis::history::Operation made;
    const auto& request = node::payloadAs<Request>(*operation.request);
    if (const auto* put = std::get_if<kv::Put>(&request)) {
        made.action = analysis::history::Action::Write;
        made.key = put->key;
        made.value = analysis::history::toDatum(put->value);
    } else if (const auto* get = std::get_if<kv::Get>(&request)) {
        made.key = get->key;
    } else if (const auto* after = std::get_if<GetAfter>(&request)) {
        made.key = after->key;
    } else if (const auto* removal = std::get_if<kv::Delete>(&request)) {
        made.action = analysis::history::Action::Delete;
        made.key = removal->key;
    } else if (const auto* swap = std::get_if<kv::Cas>(&request)) {
        made.action = analysis::history::Action::Cas;
        made.key = swap->key;
        made.value = analysis::history::toDatum(swap->desired);
        if (swap->expected) {
            made.expected = analysis::history::toDatum(*swap->expected);
        }
    }
    made.at = operation.begun;
    return made;
}

void end(analysis::history::History& history, std::size_t place, const test::Operation& operation)
{
    const auto at = *operation.ended;
    const auto* body = node::payloadIf<Reply>(operation.reply.get());
    const auto* result = body != nullptr ? std::get_if<kv::Result>(body) : nullptr;
    if (operation.answer != node::Answer::Done || result == nullptr) {
        history.end(place, analysis::history::OperationStatus::Unknown, at);
        return;
    }
    const auto value = result->value
        ? analysis::history::Datum(analysis::history::toDatum(*result->value))
        : analysis::history::Datum();
    const bool reads = history.operations()[place].action == analysis::history::Action::Read;
    switch (result->outcome) {
    case kv::Outcome::Done:
        history.operation(place).deleted =
            history.operations()[place].action == analysis::history::Action::Delete;
        history.end(place, analysis::history::OperationStatus::Ok, at);
        break;
    case kv::Outcome::Found:
        history.end(place, analysis::history::OperationStatus::Ok, at, value);
        break;
    case kv::Outcome::NotFound:
    case kv::Outcome::Mismatch:
        if (reads) {
            history.end(place, analysis::history::OperationStatus::Ok, at);
        } else {
            history.endMismatched(place, at, value);
        }
        break;
    default:
        history.end(place, analysis::history::OperationStatus::Unknown, at);
    }
}

analysis::history::History historyOf(const test::History& operations)
{
    struct Happening
    {
        EventId event{}; ///< several events can have the same time
        bool ends = false;
        std::size_t operation = 0;
    };
    std::vector<Happening> happenings;
    for (std::size_t i = 0; i < operations.size(); ++i) {
        if (operations[i].answer == node::Answer::Refused) {
            continue; // It did not happen and never will.
        }
        happenings.push_back({operations[i].asked, false, i});
        if (operations[i].ended) {
            happenings.push_back({operations[i].answered, true, i});
        }
    }
    std::ranges::sort(happenings, {}, &Happening::event);
    analysis::history::History history;
    std::map<std::size_t, std::size_t> places;
    for (const auto& happening : happenings) {
        const auto& operation = operations[happening.operation];
        if (happening.ends) {
            end(history, places.at(happening.operation), operation);
        } else {
            auto made = asked(operation);
            made.process = happening.operation;
            places[happening.operation] = history.invoke(std::move(made));
        }
    }
    return history;
}

/// A write of a key in a quorum store. It may have happened at any time from `begun` to `done`.
struct Written
{
    std::optional<std::string> value{}; ///< none: deleted
    Instant begun{};
    Instant done = Instant::max();
};

std::pair<std::string, Written> writtenBy(const test::Operation& operation)
{
    Written written;
    written.begun = operation.begun;
    if (operation.ended && operation.answer == node::Answer::Done) {
        written.done = *operation.ended;
    }
    const auto& request = node::payloadAs<Request>(*operation.request);
    if (const auto* put = std::get_if<kv::Put>(&request)) {
        written.value = put->value;
        return {put->key, written};
    }
    if (const auto* removal = std::get_if<kv::Delete>(&request)) {
        return {removal->key, written};
    }
    if (const auto* put = std::get_if<PutOver>(&request)) {
        written.value = put->value;
        return {put->key, written};
    }
    if (const auto* removal = std::get_if<DeleteOver>(&request)) {
        return {removal->key, written};
    }
    return {};
}

/// A read of a key in a quorum store.
struct Reading
{
    std::string key{};
    std::vector<std::string> values{};
    Instant begun{};
    Instant ended{};
};

bool gave(const Reading& read, const std::string& value)
{
    return std::ranges::find(read.values, value) != read.values.end();
}

/// A write that was complete before the read began, while no other write could replace it.
Problem lacksTheNewest(const Reading& read, const std::vector<Written>& writes)
{
    for (const auto& write : writes) {
        if (!write.value || write.done >= read.begun || gave(read, *write.value)) {
            continue;
        }
        const bool mayBeReplaced = std::ranges::any_of(writes, [&](const Written& other) {
            return &other != &write && other.done > write.begun && other.begun < read.ended;
        });
        if (!mayBeReplaced) {
            return fmt::format("a read of {} at {} did not give {}, which was acknowledged at {} "
                               "and never replaced",
                               read.key, toText(read.begun), *write.value, toText(write.done));
        }
    }
    return std::nullopt;
}

/// A value that a later write had replaced.
Problem hasWhatWasReplaced(const Reading& read, const std::vector<Written>& writes)
{
    for (const auto& write : writes) {
        if (!write.value || !gave(read, *write.value)) {
            continue;
        }
        const auto later = std::ranges::find_if(writes, [&](const Written& other) {
            return write.done < other.begun && other.done < read.begun;
        });
        if (later != writes.end()) {
            return fmt::format("a read of {} at {} gave {}, which {} had replaced at {}", read.key,
                               toText(read.begun), *write.value, later->value.value_or("a delete"),
                               toText(later->done));
        }
    }
    return std::nullopt;
}

} // namespace

Problem whyNotLinearizable(const test::History& operations)
{
    const auto history = historyOf(operations);
    analysis::checkers::SearchLimits timeout;
    timeout.steps = 300'000;
    const auto result = analysis::checkers::checkLinearizability(
        history, analysis::checkers::ObjectModel::Kv, timeout);
    if (!result) {
        return result.error().message;
    }
    const auto* worst = result->worstKey(history);
    return worst == nullptr ? Problem() : analysis::checkers::violationText(history, *worst);
}

Problem acknowledgedWritesStay(const sim::Simulation& world, const test::History& operations)
{
    const bool byTime = static_cast<const Parameters*>(world.setup()->typed.get())->versions
        == Versioning::LastWriterWins;
    std::map<std::string, std::vector<Written>> writes;
    for (const auto& operation : operations) {
        auto [key, written] = writtenBy(operation);
        if (!key.empty()) {
            writes[key].push_back(std::move(written));
        }
    }
    for (const auto& operation : operations) {
        const auto* get = std::get_if<kv::Get>(&node::payloadAs<Request>(*operation.request));
        const auto* body = node::payloadIf<Reply>(operation.reply.get());
        const auto* found = body != nullptr ? std::get_if<Found>(body) : nullptr;
        if (get == nullptr || found == nullptr) {
            continue;
        }
        const Reading read{get->key, found->values, operation.begun, *operation.ended};
        const auto& all = writes[get->key];
        if (auto problem = lacksTheNewest(read, all)) {
            return problem;
        }
        if (auto problem = byTime ? hasWhatWasReplaced(read, all) : Problem()) {
            return problem;
        }
    }
    return std::nullopt;
}

Problem keepsSessions(const sim::Simulation& world, const test::History& operations)
{
    const auto guarantees = static_cast<const Parameters*>(world.setup()->typed.get())->guarantees;
    for (const auto& operation : operations) {
        const auto* body = node::payloadIf<Reply>(operation.reply.get());
        const auto* sight = body != nullptr ? std::get_if<Sight>(body) : nullptr;
        const auto* read = std::get_if<GetAfter>(&node::payloadAs<Request>(*operation.request));
        if (sight == nullptr || read == nullptr || sight->sessionLost) {
            continue;
        }
        Token needed;
        if (guarantees == Guarantees::ReadYourWrites || guarantees == Guarantees::Both) {
            needed = read->written;
        }
        if (guarantees == Guarantees::MonotonicReads || guarantees == Guarantees::Both) {
            needed = std::max(needed, read->seen);
        }
        if (sight->token < needed) {
            return fmt::format("c{}'s read of {} was answered from the state after write {} of "
                               "view {}, and its session relies on write {} of view {}",
                               operation.id.client.value - firstClient, read->key,
                               sight->token.index, sight->token.epoch, needed.index, needed.epoch);
        }
    }
    return std::nullopt;
}

} // namespace lightcone::protocols::replication
