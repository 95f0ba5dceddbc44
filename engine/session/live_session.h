#pragma once

#include "engine/live/explorer.h"
#include "engine/mirror/course.h"
#include "engine/mirror/input_merge.h"
#include "engine/mirror/node_subscription.h"
#include "engine/node/client.h"
#include "engine/query/cluster.h"
#include "engine/query/query.h"
#include "engine/scenario/plan.h"
#include "engine/session/breakpoint.h"
#include "engine/session/connect.h"
#include "engine/session/live_record.h"
#include "engine/session/node_command.h"
#include "engine/session/session.h"
#include "engine/session/simulated_session.h"
#include "engine/session/state_finder.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace lightcone::session {

/// What one node reports about its cluster: enough to watch all members.
struct WatchedCluster
{
    scenario::PlanPtr plan{};
    std::string name{};
    std::vector<live::MemberAddress> members{};
    live::TlsPtr tls{};
    std::string token{};
    bool fromOldest = true;
    std::shared_ptr<ProcessSupervisor> keeper{};
    std::string software{};
    WatchSettings watch{};
};

/// A run of real nodes. One thread receives their input logs, repeats their steps and executes
/// commands; a second one finds states. While playing, the newest event is shown; while paused,
/// inputs are still received.
class LiveSession final : public Session, public LiveWatch
{
public:
    explicit LiveSession(WatchedCluster);
    ~LiveSession() override;

    [[nodiscard]] Snapshot snapshot() const override;
    void stateAt(BranchId, EventId, std::function<void(StatePtr)> done) override;
    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override;

    void play(Pace) override;
    void pause() override;
    void step(std::uint64_t steps) override;
    Result<void> runUntil(std::string_view query) override;
    void runFor(Duration) override;
    void tellOn() override;

    Result<void> act(std::string_view line, EventId at) override;
    void fork(EventId at, std::string name) override;
    void switchTo(BranchId) override;
    void rename(BranchId, std::string name) override;
    void remove(BranchId) override;
    void undo() override;
    void redo() override;
    [[nodiscard]] bool canUndo() const override;
    [[nodiscard]] bool canRedo() const override;
    void answer(std::string choice) override;

    [[nodiscard]] Result<std::string> asScenario() const override;
    Result<void> save(const std::string& path, const Progress&) override;

    void setAttention(Attention) override;
    Result<void> setTrigger(const Trigger&) override;
    void keep(EventId, std::string why) override;
    [[nodiscard]] RecorderStatus recorder() const override;

private:
    class NodeConnection;

    /// How far the shown moment advances.
    enum class Mode : std::uint8_t { Follow, Stopped, Steps, Until };
    struct Playback
    {
        Mode mode = Mode::Follow;
        std::uint64_t stepsLeft = 0;
        std::optional<Instant> until{};
        std::optional<Breakpoint> breakpoint{};
        std::optional<query::Query> query{}; ///< the breakpoint's
    };

    struct Published
    {
        Snapshot snapshot{};
        mirror::CourseView view{};
        std::shared_ptr<const mirror::World> moment{}; ///< slightly out of date
    };

    // On the session's thread: live_engine.cpp
    void work();
    void post(std::function<void()>);
    void tick();
    void tickLater();
    void listen();
    void follow();
    bool walk();
    void setBreakpoint(query::Query);
    [[nodiscard]] std::optional<std::string> reachedBreakpoint();
    void startWalking(Mode);
    void stop(Status::Kind why, std::string detail = {});
    void publish();
    void shorten();
    [[nodiscard]] Duration betweenSnapshots() const;
    [[nodiscard]] Snapshot describe() const;
    [[nodiscard]] Duration now() const;
    [[nodiscard]] mirror::CourseView currentView() const;

    // Simulations that continue from the live run: live_what_if.cpp
    struct WhatIf
    {
        BranchId first; ///< the number of its first branch in this session
        EventId at;
        std::shared_ptr<SimulatedSession> session;
    };
    std::shared_ptr<SimulatedSession> simulated() const;
    [[nodiscard]] Snapshot withSimulations(Snapshot) const;
    [[nodiscard]] std::optional<std::pair<std::shared_ptr<SimulatedSession>, BranchId>>
        simulationOf(BranchId) const;
    Result<std::shared_ptr<SimulatedSession>> simulateFrom(EventId, const std::string& name);

    // Commands of the user: live_commands.cpp
    void perform(const scenario::PlannedLine&);
    Result<NodeCommand> commandOf(const scenario::PlannedLine&, const mirror::World&) const;
    [[nodiscard]] std::optional<std::string> whyNot(const NodeCommand&, const Snapshot&,
                                                    const mirror::World&) const;
    void performRequest(const NodeCommand&, const std::string& line);
    void injectFault(NodeCommand, const std::string& line);
    void performCrash(const NodeCommand&, const std::string& line);
    void performRestart(const NodeCommand&, const std::string& line);
    void clientEffects(node::Client::Effects&);
    void tickClient();
    bool answers(NodeId from, const live::NodeMessage&);
    void complain(const std::string& line, const std::string& why);
    NodeConnection* connectionTo(NodeId);
    [[nodiscard]] const LiveNode* nodeOf(NodeId, const Snapshot&) const;

    WatchedCluster m_cluster;
    scenario::PlanPtr m_plan;

    // Used by the session's thread only:
    boost::asio::io_context m_io{1};
    boost::asio::steady_timer m_timer{m_io};
    LiveRecord m_record;
    mirror::InputMerge m_merge;
    std::vector<std::unique_ptr<NodeConnection>> m_connections;
    Playback m_going;
    std::uint64_t m_head = 0; ///< the number of events that are shown
    std::unique_ptr<mirror::Keyframe> m_walker; ///< continues the shown moment while it is behind
    LiveQueryView m_asked;
    std::optional<Status> m_status; ///< why it has stopped
    std::string m_problem;
    std::string m_name = "live";
    bool m_busy = true;
    bool m_full = false; ///< the trace is full
    Duration m_momentAt{};
    Duration m_publishedAt{};
    Duration m_flushedAt{};
    std::uint64_t m_notable = 0; ///< LiveRecord::notableEvents() at the last snapshot
    Attention m_attention = Attention::Present;
    bool m_behind = false; ///< more inputs are ready than one slice could take
    node::Client m_client;
    std::uint64_t m_ids = 0;
    struct Pending
    {
        std::string line;
        NodeId node{}; ///< the node that got the command
        RequestId request{}; ///< for a request
    };
    std::map<std::uint64_t, Pending> m_pending; ///< commands without an answer yet, by id

    /// A rule that this explorer has added.
    struct AddedRule
    {
        std::string name; ///< as the user calls it; may be empty
        std::string id; ///< unique among all explorers
    };
    std::vector<AddedRule> m_rules;
    std::vector<AddedRule>::iterator ruleOf(const std::string& nameOrNumber);

    // Guarded by m_mutex:
    mutable std::mutex m_mutex;
    std::condition_variable m_publishedMore;
    std::shared_ptr<const Published> m_published;
    mutable std::uint64_t m_seenEvents = 0;
    mutable std::weak_ptr<const trace::Trace> m_seenTrace;
    bool m_quit = false;
    RecorderStatus m_recorder;
    std::vector<WhatIf> m_whatIfs;
    std::shared_ptr<SimulatedSession> m_current; ///< nullptr: the live run is shown
    std::uint64_t m_turns = 0; ///< changes whenever one of the two members above changes
    std::uint32_t m_begun = 0; ///< how many simulations were started

    std::atomic<Duration> m_stateTime{}; ///< how long the last state took
    StateWorker m_stateWorker;
    std::thread m_thread; ///< last, because it uses the members above
};

} // namespace lightcone::session
