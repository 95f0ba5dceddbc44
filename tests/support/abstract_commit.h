#pragma once

#include "engine/node/hosted.h"
#include "engine/scenario/parser/plan.h"

#include <fmt/format.h>

namespace lightcone::testing_support::abstract_commit {

enum class Phase : std::uint8_t { Working, Prepared, Committed, Aborted };
BOOST_DESCRIBE_ENUM(Phase, Working, Prepared, Committed, Aborted)

struct Tell
{
    Phase phase = Phase::Working;
};
BOOST_DESCRIBE_STRUCT(Tell, (), (phase))

struct Parameters
{
    std::uint32_t participants = 3;
    bool opaque = false;
};
BOOST_DESCRIBE_STRUCT(Parameters, (), (participants, opaque))

struct Durable
{
    Phase phase = Phase::Working;
    void apply(const std::variant<Tell>& write) { phase = std::get<Tell>(write).phase; }
};
BOOST_DESCRIBE_STRUCT(Durable, (), (phase))

enum class Timer : std::uint8_t { Agree, Abort };
BOOST_DESCRIBE_ENUM(Timer, Agree, Abort)

/// The time at which all initial timers are due.
constexpr Duration begin = std::chrono::milliseconds(1);

/// The model of two-phase commit in Gray and Lamport 2006, Consensus on Transaction Commit. n1 is
/// the coordinator. A nondeterministic choice is modelled as two timers that are due at once.
class Machine
{
public:
    using Message = std::variant<Tell>;
    using Request = std::variant<Tell>;
    using Reply = Tell;
    using Write = std::variant<Tell>;
    using Timer = abstract_commit::Timer;
    using Parameters = abstract_commit::Parameters;
    using Durable = abstract_commit::Durable;
    using Out = node::Out<Machine>;

    explicit Machine(node::Seat<Machine> seat)
        : m_seat(std::move(seat))
    {
    }

    [[nodiscard]] Phase phase() const { return m_phase; }

    void onStart(const node::Moment&, const Durable&, Out& out) const
    {
        out.arm(Timer::Abort, begin);
        if (m_seat.self != coordinator) {
            out.arm(Timer::Agree, begin);
        }
    }

    void onMessage(const node::Moment&, NodeId from, const Message& message, Out& out)
    {
        if (m_seat.self != coordinator) {
            become(std::get<Tell>(message).phase, out);
        } else if (m_phase == Phase::Working) {
            m_prepared |= 1U << (from.value - 2);
            if (m_prepared + 1 == 1U << m_seat.parameters().participants) {
                out.arm(Timer::Agree, {});
            }
        }
    }

    void onTimer(const node::Moment&, Timer timer, Out& out)
    {
        const bool coordinates = m_seat.self == coordinator;
        const auto agreed = coordinates ? Phase::Committed : Phase::Prepared;
        become(timer == Timer::Agree ? agreed : Phase::Aborted, out);
        for (const auto& member : m_seat.members()) {
            if (member.id == coordinator ? m_phase == Phase::Prepared : coordinates) {
                out.send(member.id, Tell{m_phase});
            }
        }
    }

    void onRequest(const node::Moment&, RequestId id, const Request&, Out& out) const
    {
        out.reply(id, Tell{m_phase});
    }

    static node::Card card()
    {
        node::Card card;
        card.id = "abstract_commit";
        card.parameters = {{.name = "participants", .text = "How many vote.", .range = {1, 20}},
                           {.name = "opaque", .text = "The invariant does not list its memory."}};
        card.requests = {{.name = "tell", .text = "Returns the phase.", .sample = "tell"}};
        return card;
    }

    static Result<std::vector<node::Member>> members(const Parameters& parameters)
    {
        std::vector<node::Member> members(parameters.participants + 1);
        for (std::uint32_t i = 0; i < members.size(); ++i) {
            members[i].id = NodeId(i + 1);
            members[i].name = fmt::format("n{}", i + 1);
        }
        return members;
    }

    static std::vector<std::unique_ptr<node::Invariant>> invariants(const node::SetupPtr&);

private:
    static constexpr NodeId coordinator{1};

    void become(Phase phase, Out& out)
    {
        m_phase = phase;
        out.disarm(Timer::Agree);
        out.disarm(Timer::Abort);
    }

    node::Seat<Machine> m_seat;
    Phase m_phase = Phase::Working;
    std::uint32_t m_prepared = 0;
    BOOST_DESCRIBE_CLASS(Machine, (), (), (), (m_phase, m_prepared))
};

struct Consistent
{
    static std::optional<std::string> observe(const node::Observation& seen)
    {
        bool committed = false;
        bool aborted = false;
        for (const auto& sight : seen.nodes) {
            const auto phase = sight.node != nullptr ? node::machineOf<Machine>(*sight.node).phase()
                                                     : Phase::Working;
            committed = committed || phase == Phase::Committed;
            aborted = aborted || phase == Phase::Aborted;
        }
        return committed && aborted ? std::optional<std::string>("both are decided") : std::nullopt;
    }
};

struct Opaque : Consistent
{
    int memory = 0;
};

inline std::vector<std::unique_ptr<node::Invariant>>
Machine::invariants(const node::SetupPtr& setup)
{
    const node::InvariantCard card{"consistent", "No node commits while another aborts.", ""};
    std::vector<std::unique_ptr<node::Invariant>> list;
    if (node::Seat<Machine>{{}, setup}.parameters().opaque) {
        list.push_back(std::make_unique<node::HostedInvariant<Opaque>>(card, Opaque()));
    } else {
        list.push_back(std::make_unique<node::HostedInvariant<Consistent>>(card, Consistent()));
    }
    return list;
}

inline scenario::parser::PlanPtr planWith(const std::string& settings)
{
    static const node::Hosted<Machine> hosted;
    const std::array<const node::Protocol*, 1> known{&hosted};
    return preparePlan(
               scenario::parser::parseScenario("cluster abstract_commit " + settings).value(), {},
               known)
        .value();
}

} // namespace lightcone::testing_support::abstract_commit
