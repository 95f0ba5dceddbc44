#pragma once

#include "engine/sim/simulation.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::test {

/// A simulated cluster on a stable network that checks every invariant after every step. This is
/// the protocol-independent base of SimulatedCluster.
class InvariantRun : private trace::EventSink
{
public:
    struct Outcome
    {
        node::Answer answer = node::Answer::Unknown;
        NodeId by{};
        node::PayloadPtr body{};
        Instant at{};
    };

    static sim::Settings steady();

    InvariantRun(const node::Protocol& protocol, const node::SetupPtr& setup,
                 const sim::Settings& settings);

    /// Returns the violation, such as "agreement: in slot 1 …", or an empty string.
    [[nodiscard]] const std::string& problem() const { return m_problem; }
    [[nodiscard]] sim::Simulation& world() { return m_world; }
    [[nodiscard]] const sim::Simulation& world() const { return m_world; }

    void act(const sim::Action& action);
    void crash(std::uint32_t number) { act(sim::Crash{NodeId(number)}); }
    void restart(std::uint32_t number) { act(sim::Restart{NodeId(number)}); }
    void heal() { act(sim::HealAll{}); }

    /// Partitions the nodes into groups. Numbers above 100 are clients: 101 is the first.
    void split(const std::vector<std::vector<std::uint32_t>>& groups);

    void drop(std::string message, std::uint32_t from = 0, std::uint32_t to = 0);
    void dropNoMore() { act(sim::ClearRules{}); }

    void run(Duration duration);

    /// Runs until the condition holds. Returns false if it does not hold after `within`.
    bool until(const std::function<bool()>& holds, Duration within = std::chrono::seconds(2));

    /// The result of a client's newest operation, once it has ended.
    [[nodiscard]] std::optional<Outcome> outcome(std::uint32_t client = 1) const;

    /// Runs until the client's newest operation has ended, and returns its result.
    Outcome answered(std::uint32_t client = 1);

    /// "n4: becomes leader of term 3" and so on, oldest first.
    [[nodiscard]] const std::vector<std::string>& notes() const { return m_notes; }
    [[nodiscard]] bool noted(std::string_view words) const;
    [[nodiscard]] std::uint64_t sent(std::string_view message) const;

private:
    void record(EventId, trace::Event event) override;

    void observe();

    sim::Simulation m_world;
    std::vector<std::unique_ptr<node::Invariant>> m_invariants;
    std::string m_problem;
    std::map<NodeId, std::uint32_t> m_begun;
    std::map<RequestId, Outcome> m_ended;
    std::vector<std::string> m_notes;
    std::map<std::string, std::uint64_t, std::less<>> m_sent;
};

} // namespace lightcone::test
