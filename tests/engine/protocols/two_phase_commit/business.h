#pragma once

#include "tests/engine/protocols/two_phase_commit/cluster.h"
#include "tests/support/client_history.h"
#include "tests/support/seeds.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The clients' transactions in random runs, and the checks of their responses. Money moves between
/// accounts, registers get unique values, and counters only grow.
namespace lightcone::protocols::two_phase_commit {

inline constexpr std::int64_t eachHolds = 100;
inline const std::vector<std::string> accounts{"a", "b", "c", "d", "e", "f"};
inline const std::vector<std::string> registers{"u", "v", "w"};
inline const std::vector<std::string> counters{"x", "y", "z"};

/// Returns the parameters with each account's initial balance, and with the accounts distributed
/// over the participants.
inline Parameters rich(Parameters parameters)
{
    parameters.data.clear();
    for (std::size_t i = 0; i < accounts.size(); ++i) {
        parameters.data +=
            fmt::format("p{}: {}={}; ", i % parameters.participants + 1, accounts[i], eachHolds);
    }
    return parameters;
}

inline const std::string& anyOf(const std::vector<std::string>& keys, Dice& dice)
{
    return keys[dice.below(keys.size())];
}

inline Operations readAll(const std::vector<std::string>& keys, double chance, Dice& dice)
{
    Operations operations;
    for (const auto& key : keys) {
        if (dice.chance(chance)) {
            operations.emplace_back(Read{key});
        }
    }
    return operations;
}

/// Reads and writes of registers, each at most once, and additions to counters.
inline Operations mixed(Dice& dice, std::uint32_t number)
{
    Operations operations;
    for (const auto& key : registers) {
        const auto choice = dice.below(4);
        if (choice == 0) {
            operations.emplace_back(Read{key});
        } else if (choice == 1) {
            operations.emplace_back(Write{key, std::to_string(number)});
        }
    }
    for (const auto& key : counters) {
        if (dice.chance(0.3)) {
            operations.emplace_back(Add{key, 1});
        }
    }
    if (operations.empty()) {
        operations.emplace_back(Read{anyOf(registers, dice)});
    }
    return operations;
}

inline node::PayloadPtr anyBusiness(Dice& dice, std::uint32_t number)
{
    switch (dice.below(8)) {
    case 0:
    case 1:
    case 2: {
        const auto& from = anyOf(accounts, dice);
        auto to = anyOf(accounts, dice);
        while (to == from) {
            to = anyOf(accounts, dice);
        }
        return node::makePayload<Request>(Transfer{from, to, 1 + dice.below(60)});
    }
    case 3: {
        auto operations = readAll(accounts, dice.chance(0.5) ? 1 : 0.4, dice);
        operations.emplace_back(Read{anyOf(accounts, dice)});
        return node::makePayload<Request>(Transact{operations});
    }
    case 4:
    case 5:
        return node::makePayload<Request>(Transact{mixed(dice, number)});
    case 6:
        return node::makePayload<Request>(Read{anyOf(registers, dice)});
    default:
        return node::makePayload<Request>(Write{anyOf(registers, dice), std::to_string(number)});
    }
}

inline Operations operationsOf(const test::Operation& operation)
{
    const auto& request = node::payloadAs<Request>(*operation.request);
    if (const auto* transact = std::get_if<Transact>(&request)) {
        return transact->operations;
    }
    if (const auto* read = std::get_if<Read>(&request)) {
        return {*read};
    }
    if (const auto* write = std::get_if<Write>(&request)) {
        return {*write};
    }
    return {};
}

inline const Committed* committed(const test::Operation& operation)
{
    const auto* reply = node::payloadIf<Reply>(operation.reply.get());
    return reply != nullptr ? std::get_if<Committed>(reply) : nullptr;
}

/// Checks that the transactions on one register have an order that respects the times of requests
/// and responses.
inline std::optional<std::string> whyNotARegister(const std::string& key,
                                                  const test::History& operations)
{
    const auto ask =
        [&](const test::Operation& operation) -> std::optional<analysis::history::Operation> {
        analysis::history::Operation made;
        made.key = key;
        for (const auto& each : operationsOf(operation)) {
            if (keyOf(each) != key) {
                continue;
            }
            if (const auto* write = std::get_if<Write>(&each)) {
                made.action = analysis::history::Action::Write;
                made.value = analysis::history::toDatum(write->value);
            }
            return made;
        }
        return std::nullopt;
    };
    const auto end = [&](analysis::history::History& history, std::size_t place,
                         const test::Operation& operation) {
        const auto at = *operation.ended;
        const auto* done = committed(operation);
        if (done == nullptr) {
            // A copy of the request may be executed after its coordinator has crashed.
            history.end(place, analysis::history::OperationStatus::Unknown, at);
            return;
        }
        const auto value = done->values.find(key);
        const bool reads = history.operations()[place].action == analysis::history::Action::Read;
        history.end(place, analysis::history::OperationStatus::Ok, at,
                    reads && value != done->values.end()
                        ? analysis::history::Datum(analysis::history::toDatum(value->second))
                        : analysis::history::Datum());
    };
    return test::whyNotLinearizable(test::historyOf(operations, ask, end));
}

/// Checks that each transaction that reads all accounts sees the correct total.
inline std::optional<std::string> whyNotAllTheMoney(const test::History& operations)
{
    for (const auto& operation : operations) {
        const auto* done = committed(operation);
        const bool readsAll = done != nullptr
            && std::all_of(accounts.begin(), accounts.end(),
                           [&](const auto& account) { return done->values.contains(account); });
        std::int64_t sum = 0;
        for (const auto& account : readsAll ? accounts : std::vector<std::string>()) {
            sum += std::stoll(done->values.at(account));
        }
        if (readsAll && sum != eachHolds * static_cast<std::int64_t>(accounts.size())) {
            return fmt::format("transaction {} has seen {} in all accounts together",
                               done->transaction, sum);
        }
    }
    return std::nullopt;
}

/// Checks that a counter includes each acknowledged addition exactly once, and any other addition
/// at most once.
inline std::optional<std::string> whyNotCounted(const std::string& key, std::int64_t found,
                                                const test::History& operations)
{
    std::int64_t sure = 0;
    std::int64_t maybe = 0;
    for (const auto& operation : operations) {
        const auto steps = operationsOf(operation);
        const auto adds = std::count_if(steps.begin(), steps.end(), [&](const auto& each) {
            return std::holds_alternative<Add>(each) && keyOf(each) == key;
        });
        (committed(operation) != nullptr ? sure : maybe) += adds;
    }
    return found >= sure && found <= sure + maybe
        ? std::nullopt
        : std::optional(fmt::format("{} is {} after {} additions, and {} that may have been", key,
                                    found, sure, maybe));
}

} // namespace lightcone::protocols::two_phase_commit
