#pragma once

#include "engine/protocols/paxos/paxos.h"
#include "tests/support/driven_node.h"
#include "tests/support/simulated_cluster.h"

#include <string>

namespace lightcone::protocols::paxos {

inline const node::Protocol& paxosProtocol()
{
    return *node::findProtocol("paxos");
}

inline node::SetupPtr setupOf(const Parameters& parameters)
{
    return paxosProtocol().setup(describe::toValue(parameters)).value();
}

inline Parameters single()
{
    Parameters parameters;
    parameters.mode = Mode::Single;
    return parameters;
}

/// Multi-Paxos as in the papers: an election timeout begins a ballot at once.
inline Parameters multi()
{
    return {.preVote = false};
}

/// A simulated cluster that checks every invariant after every step.
class Cluster final : public test::SimulatedCluster<Paxos>
{
public:
    explicit Cluster(const Parameters& parameters, const sim::Settings& settings = steady())
        : SimulatedCluster(paxosProtocol(), setupOf(parameters), settings)
    {
    }

    /// Returns parameters with which no election starts by itself, so that tests choose the leader.
    static Parameters quiet(Parameters parameters = multi())
    {
        parameters.electionTimeoutLow = std::chrono::seconds(100);
        parameters.electionTimeoutHigh = std::chrono::seconds(200);
        return parameters;
    }

    /// Makes the node the leader, using a separate client.
    bool elect(std::uint32_t number)
    {
        for (int tries = 0; tries < 3 && at(number).role() != Role::Leader; ++tries) {
            ask(Campaign{}, number, 2);
            until([&] { return at(number).role() == Role::Leader; },
                  std::chrono::milliseconds(100));
        }
        return at(number).role() == Role::Leader;
    }

    /// The value of a key in this node's executed state.
    [[nodiscard]] std::string valueAt(std::uint32_t number, std::string_view key) const
    {
        return at(number).store().get(key).value.value_or("none");
    }
};

/// Drives one node manually.
class Process final : public test::DrivenNode<Paxos>
{
public:
    explicit Process(std::uint32_t number = 1, const Parameters& parameters = multi())
        : DrivenNode(number, parameters)
    {
    }

    /// Makes the node leader with its next ballot and the promises of n2 and n3, which have
    /// accepted nothing.
    void lead()
    {
        fire(Timer::Election);
        const auto ballot = machine().ballot();
        const auto from = machine().chosenIndex() + 1;
        receive(2, Promise{ballot, from, {}, 0});
        receive(3, Promise{ballot, from, {}, 0});
    }
};

inline Entry putOf(Ballot ballot, const std::string& value, std::uint32_t sequence = 1)
{
    return {ballot, {clientId(9), sequence}, kv::Put{"x", value}};
}

inline Entry decreeOf(Ballot ballot, const std::string& value, std::uint32_t client = 9)
{
    return {ballot, {clientId(client), 1}, Decree{value}};
}

} // namespace lightcone::protocols::paxos
