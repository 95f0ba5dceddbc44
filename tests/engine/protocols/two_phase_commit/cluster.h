#pragma once

#include "engine/protocols/two_phase_commit/two_phase_commit.h"
#include "tests/support/driven_node.h"
#include "tests/support/simulated_cluster.h"

#include <string>

namespace lightcone::protocols::two_phase_commit {

inline const node::Protocol& theProtocol()
{
    return *node::findProtocol("two_phase_commit");
}

inline node::SetupPtr setupOf(const Parameters& parameters)
{
    return theProtocol().setup(describe::toValue(parameters)).value();
}

/// a belongs to p1, b to p2, c to p3; each is 100.
inline Parameters withMoney(Variant variant = Variant::PresumedAbort)
{
    Parameters parameters;
    parameters.variant = variant;
    parameters.data = "p1: a=100; p2: b=100; p3: c=100";
    return parameters;
}

/// A simulated cluster that checks every invariant after every step. The members' numbers are tm1 =
/// 1, p1 = 2, p2 = 3, p3 = 4.
class Cluster final : public test::SimulatedCluster<TwoPhaseCommit>
{
public:
    explicit Cluster(const Parameters& parameters, const sim::Settings& settings = steady())
        : SimulatedCluster(theProtocol(), setupOf(parameters), settings)
    {
    }

    static constexpr std::uint32_t tm = 1;
    static constexpr std::uint32_t p1 = 2;
    static constexpr std::uint32_t p2 = 3;
    static constexpr std::uint32_t p3 = 4;

    [[nodiscard]] std::string valueAt(std::uint32_t number, std::string_view key) const
    {
        const auto* value = at(number).store().find(key);
        return value != nullptr ? *value : "none";
    }
    bool untilPhase(std::uint32_t number, Phase phase)
    {
        return until([&] { return at(number).phase() == phase; });
    }

    /// Whether no transaction is running and no lock is held.
    [[nodiscard]] bool isQuiet()
    {
        for (std::uint32_t number = 1; number <= world().sights().size(); ++number) {
            const auto& machine = at(number);
            if (!machine.transactions().empty() || !machine.branches().empty()
                || !machine.locks().empty() || !machine.reruns().empty()) {
                return false;
            }
        }
        return true;
    }
};

/// Drives a coordinator (1) or a participant (2, …) manually.
class Process final : public test::DrivenNode<TwoPhaseCommit>
{
public:
    explicit Process(std::uint32_t number, const Parameters& parameters = withMoney())
        : DrivenNode(number, parameters)
    {
    }
};

/// Returns tm1 just before it collects the votes for transaction 1, which adds to a on p1 (node 2)
/// and to b on p2 (node 3).
inline Process collecting(const Parameters& parameters = withMoney())
{
    Process tm(1, parameters);
    tm.ask(Transact{{Add{"a", 1}, Add{"b", 1}}});
    tm.receive(2, Worked{1, 1, 1, {}});
    tm.receive(3, Worked{1, 2, 1, {}});
    return tm;
}

inline NodeSet both()
{
    return {NodeId(2), NodeId(3)};
}

/// Returns a participant, by default p1, after it has done its part of the transaction of
/// collecting().
inline Process working(const Parameters& parameters = withMoney(), std::uint32_t number = 2)
{
    Process participant(number, parameters);
    participant.receive(1, Work{1, 1, 1, 0, 1, {Add{number == 2 ? "a" : "b", 1}}});
    return participant;
}

/// Like working(), but after the participant has voted yes.
inline Process prepared(const Parameters& parameters = withMoney(), std::uint32_t number = 2)
{
    auto participant = working(parameters, number);
    participant.receive(1, Prepare{1, 1, both(), 1});
    return participant;
}

} // namespace lightcone::protocols::two_phase_commit
