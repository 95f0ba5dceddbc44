#pragma once

#include "engine/real/programs/challenges/prober.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/world/cluster.h"
#include "engine/real/programs/world/nemesis.h"
#include "engine/real/programs/world/orders.h"
#include "engine/real/programs/world/periodic_faults.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// Something that happens to a World from outside.
struct Input
{
    enum class Kind : std::uint8_t {
        Start, ///< the programs are started
        Arrival, ///< the next message is due
        Alarm, ///< a request, a time-out, a fault or a line is due
        Line, ///< the node wrote the text to stdout
        Note, ///< the node wrote the text to stderr
        Exit, ///< the node's program ended; the text says how
        Act, ///< a person gave the text as a line of the scenario language
        Remark, ///< the text is noted on the node
        Failure, ///< the run cannot go on; the text says why
    };

    Kind kind = Kind::Alarm;
    NodeId node{};
    std::string text{};
    EventId about{}; ///< for Remark
    Instant at{};
    Instant played{}; ///< see Journal::played()
    Duration real{}; ///< as the programs' own clocks saw it, without long silences
    EventId last{}; ///< the newest event after it
};

/// An act of a person or a scenario that was done.
struct PerformedAct
{
    EventId event;
    Duration at; ///< since the nodes were ready
    scenario::parser::Statement statement;
};

/// A run of programs from their start to the verdict. It writes to the programs, but reads neither
/// them nor a clock: the same inputs give the same trace, and send the same lines again.
class World final
{
public:
    enum class Phase : std::uint8_t {
        Starting, ///< until all nodes have answered init
        Asking,
        Draining, ///< all faults have ended; the clients wait for their last answers
        Resting, ///< the quiet wait
        Reading, ///< from all nodes, once
        Probing, ///< for a challenge's further targets
        Over,
    };

    /// Both must outlive it.
    World(const Settings&, const support::process::Watchdog&);
    World(const World&) = delete;
    World& operator=(const World&) = delete;
    ~World() = default;

    void listen(const Listener& listener) { m_cluster.listen(listener); }

    /// The error says why an act cannot be done; then nothing has changed.
    Result<void> take(const Input&);

    /// Does a line of a person or of the scenario, while an input is being taken.
    Result<void> perform(const scenario::parser::Statement&);

    /// The played time at which an Alarm is wanted.
    [[nodiscard]] Instant due() const;

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] bool over() const { return m_phase == Phase::Over; }
    [[nodiscard]] EventId last() const { return m_journal.last(); }
    [[nodiscard]] const Cluster& cluster() const { return m_cluster; }
    [[nodiscard]] const Clients& clients() const { return m_clients; }
    [[nodiscard]] const support::hosting::RealTimeScript& script() const { return m_script; }
    [[nodiscard]] const std::vector<PerformedAct>& acts() const { return m_acts; }

    /// The trace and its states. A trace's description cannot change, so there is a new one with
    /// the same events whenever the programs have shown a new type.
    const std::shared_ptr<const trace::LoggedStates>& states();

    /// Makes states() give a new trace, so that its readers start over.
    void renewTrace() { m_states.reset(); }

    /// Complete when the run is over.
    [[nodiscard]] const Finished& result() const { return m_result; }

private:
    class Lines final : public support::hosting::RealTimeScript
    {
    public:
        explicit Lines(World& world)
            : RealTimeScript(scenario::interpreter::unboundLines(world.m_settings.scenario.lines),
                             world.m_journal)
            , m_world(world)
        {
        }

        [[nodiscard]] std::size_t openRequests() const override { return m_world.m_clients.open(); }
        [[nodiscard]] const faults::network::Network* network() const override
        {
            return &m_world.m_cluster.network();
        }
        Result<void> perform(const scenario::parser::PlannedLine& line) override
        {
            return m_world.perform(line.line.statement);
        }
        void stop() override { std::ignore = m_world.perform(scenario::parser::Stop{}); }
        bool isBroken(const scenario::parser::PlannedLine&) override;

    private:
        const trace::LoggedStates& states() override { return *m_world.states(); }

        World& m_world;
    };

    struct Greeting
    {
        std::int64_t id = 0;
        std::string type{};
        Duration timeout{};
        Instant deadline{};
    };

    void greet(NodeId);
    void tellNeighbours(NodeId);
    void send(NodeId, boost::json::object body);
    void hear(NodeId client, NodeId from, const Message&, EventId);
    void checkGreetings();
    [[nodiscard]] std::optional<std::string> whyNot(const Order&) const;
    [[nodiscard]] NodeId receiverOf(const SendRequest&) const;
    void cause(const sim::Action&, EventId act);
    void causeOwn(const sim::Action&);
    void advance();
    void stopAsking();
    void record(const Verdict&);
    void measure();
    void runChecks();
    void finish();

    const Settings& m_settings;
    Dice m_dice;
    Journal m_journal;
    Cluster m_cluster;
    Clients m_clients;
    Nemesis m_nemesis;
    Lines m_script;
    std::optional<Prober> m_prober;
    Phase m_phase = Phase::Starting;
    Instant m_begin{}; ///< of Asking
    Instant m_phaseEnd{}; ///< of Asking and Resting
    bool m_introduced = false; ///< all nodes have answered their first init
    std::int64_t m_sent = 0;
    std::int64_t m_fresh = 1'000'000; ///< the next value of a request by hand
    std::map<NodeId, Greeting> m_greetings; ///< without an answer
    std::vector<PerformedAct> m_acts;
    std::shared_ptr<const trace::LoggedStates> m_states;
    std::uint64_t m_describedVersion = 0;
    std::uint32_t m_namedClients = 0;
    Finished m_result;
};

} // namespace lightcone::real::programs
