#include "engine/protocols/paxos/parameters.h"

#include <charconv>
#include <fmt/format.h>

namespace lightcone::protocols::paxos {
namespace {

Result<void> between(std::string_view name, std::uint32_t value, std::uint32_t low,
                     std::uint32_t high)
{
    if (value < low || value > high) {
        return fail(
            fmt::format("{}: expected a number from {} to {}, found {}", name, low, high, value));
    }
    return {};
}

Result<void> validateTimes(const Parameters& parameters)
{
    if (parameters.electionTimeoutLow <= parameters.heartbeat) {
        return fail(fmt::format("electionTimeoutLow: expected more than the heartbeat interval "
                                "({}); otherwise followers suspect a healthy leader",
                                toText(parameters.heartbeat)));
    }
    return {};
}

Result<void> validateQuorums(const Parameters& parameters, std::uint32_t acceptors)
{
    if (parameters.quorums == QuorumKind::Grid) {
        if (parameters.q1 != 0 || parameters.q2 != 0) {
            return fail("q1, q2: a grid's rows and columns are its quorums; expected 0 for both");
        }
        if (parameters.columns == 0 || acceptors % parameters.columns != 0) {
            return fail(
                fmt::format("columns: expected a divisor of the number of acceptors ({}), found {}",
                            acceptors, parameters.columns));
        }
        return {};
    }
    if (auto result = between("q1", parameters.q1, 0, acceptors); !result) {
        return result;
    }
    if (auto result = between("q2", parameters.q2, 0, acceptors); !result) {
        return result;
    }
    const bool both = parameters.q1 != 0 && parameters.q2 != 0;
    const bool meet = parameters.q1 + parameters.q2 > acceptors;
    if (both && !meet && parameters.mistake != Mistake::DisjointQuorums) {
        return fail(fmt::format("q1, q2: expected a sum above {}, so that phase 1 and phase 2 "
                                "quorums intersect; found {} and {}",
                                acceptors, parameters.q1, parameters.q2));
    }
    return {};
}

} // namespace

Result<NodeSet> parseNodes(std::string_view parameter, std::string_view text, std::uint32_t nodes)
{
    NodeSet found;
    while (!text.empty()) {
        const auto begin = text.find_first_not_of(", ");
        if (begin == std::string_view::npos) {
            break;
        }
        text.remove_prefix(begin);
        const auto word = text.substr(0, text.find_first_of(", "));
        text.remove_prefix(word.size());
        std::uint32_t number = 0;
        const auto* end = word.data() + word.size();
        const auto [rest, error] = std::from_chars(word.data() + 1, end, number);
        const bool isNode =
            word.starts_with('n') && word.size() > 1 && error == std::errc{} && rest == end;
        if (!isNode || number == 0 || number > nodes) {
            return fail(fmt::format("{}: expected nodes from n1 to n{}, found '{}'", parameter,
                                    nodes, word));
        }
        found.insert(NodeId(number));
    }
    if (found.empty()) {
        for (std::uint32_t number = 1; number <= nodes; ++number) {
            found.insert(NodeId(number));
        }
    }
    return found;
}

Result<void> validate(const Parameters& parameters)
{
    if (auto result = validateTimes(parameters); !result) {
        return result;
    }
    NodeSet named;
    for (const auto& [name, text] : {std::pair("proposers", &parameters.proposers),
                                     std::pair("acceptors", &parameters.acceptors),
                                     std::pair("learners", &parameters.learners)}) {
        const auto parsed = parseNodes(name, *text, parameters.nodes);
        if (!parsed) {
            return parsed.error();
        }
        named.insert(parsed->begin(), parsed->end());
    }
    for (std::uint32_t number = 1; number <= parameters.nodes; ++number) {
        if (!named.contains(NodeId(number))) {
            return fail(fmt::format("proposers, acceptors, learners: expected each node in at "
                                    "least one list, but n{} is in none",
                                    number));
        }
    }
    const auto acceptors = parseNodes("acceptors", parameters.acceptors, parameters.nodes);
    return validateQuorums(parameters, static_cast<std::uint32_t>(acceptors->size()));
}

} // namespace lightcone::protocols::paxos
