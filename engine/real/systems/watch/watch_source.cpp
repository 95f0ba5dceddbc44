#include "engine/node/parameters.h"
#include "engine/real/systems/system.h"
#include "engine/real/systems/watch/discovery.h"
#include "engine/real/systems/watch/state_changes.h"
#include "engine/session/watching/polled_playback.h"
#include "engine/session/watching/watching_session.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems {

namespace {

using session::PollSample;
using session::readOnlyReason;

constexpr session::Abilities watchAbilities{
    .changePace = false, .fork = false, .simulate = false, .writeScenario = false, .repeat = false};

/// Runs the probes' I/O whenever the session's thread would otherwise sleep.
struct WatchLoop final : session::EventLoop
{
    IoLoop loop;

    void sleep(Duration maximum) override { loop.runOnce(maximum); }
    void wake() override
    {
        loop.post([] { });
    }
};

/// Describes the run of a watched system. A watch only polls the status, so the card has no
/// requests or invariants, and the fields for logs and stored data are hidden.
trace::RunInfo aboutWatched(const System& system, std::vector<node::Member> members)
{
    trace::RunInfo about;
    about.card = system.card();
    about.card.parameters.clear();
    about.card.requests.clear();
    about.card.invariants.clear();
    about.card.timers = {"poll"};
    using describe::Facet;
    auto& pictures = about.card.pictures;
    pictures.boards = {{"fields"}};
    for (const auto facet : {Facet::Role, Facet::Epoch, Facet::Peer, Facet::Badge, Facet::Committed,
                             Facet::Applied, Facet::Level}) {
        for (const auto& field : about.card.state->fields) {
            if ((field.shape->kind == describe::ShapeKind::Node ? Facet::Peer : field.facet)
                == facet) {
                pictures.boards.front().fields.push_back({"row", field.name});
            }
        }
    }
    for (const auto facet : {Facet::Log, Facet::LogStart, Facet::Store, Facet::Votes}) {
        if (const auto place = about.card.state->fieldWith(facet)) {
            pictures.fields.push_back({about.card.state->fields[*place].name, "", ""});
        }
    }
    system.adaptToWatching(about.card);
    about.members = std::move(members);
    about.origin = trace::watchedOrigin;
    return about;
}

/// The source for a watched cluster. Polling continues whichever part of the run the user views.
class WatchSource final : public session::WatchingSource
{
public:
    WatchSource(const System& system, std::shared_ptr<WatchLoop> loop,
                std::unique_ptr<Discovery> discovery, const WatchPlan& plan)
        : WatchingSource(watchAbilities)
        , m_system(system)
        , m_loop(std::move(loop))
        , m_discovery(std::move(discovery))
        , m_interval(plan.interval)
        , m_record(aboutWatched(system, m_discovery->numberMembers()),
                   std::chrono::system_clock::now() - realTime().time_since_epoch(), realTime(),
                   plan.watch)
    {
        m_record.addPoll({.at = realTime(), .notes = {readOnlyReason}});
        m_discovery->startReporting([this](const PollResult& sighting) { see(sighting); });
        // The other symptoms wait until the members have had time to respond.
        auto found = m_discovery->symptoms();
        std::erase_if(found, [](const auto& each) { return each.name != trace::notPolledSymptom; });
        recordSymptoms(std::move(found));
        m_record.doBackgroundWork(userActivity());
    }

    [[nodiscard]] EventId last() const override { return m_record.head(); }
    [[nodiscard]] Instant now() const override { return m_record.now(); }
    session::CaptureManager& captures() override { return m_record.captures(); }

    BackgroundResult doBackgroundWork(bool /*hasForks*/) override
    {
        if (realTime() >= m_nextAddresses) {
            noteAddresses();
            noteSymptoms();
        }
        const bool shortened = m_record.doBackgroundWork(userActivity());
        // Delay the view briefly, so that it covers all responses of one round of polls. Each view
        // costs a write to disk.
        if (run().last() != m_viewed && userActivity() != session::UserActivity::Away) {
            m_nextView = std::min(m_nextView, realTime() + m_interval / 10);
        }
        if (shortened || realTime() >= m_nextView) {
            invalidate();
        }
        return {std::max(m_nextView - realTime(), m_interval / 100), shortened};
    }

    void start(session::Playback& playback) override { m_record.start(playback); }
    Duration advance(session::Playback& playback) override { return m_record.advance(playback); }
    void halt(const session::Playback&, HaltReason why) override { m_record.halt(why); }

    [[nodiscard]] session::SourceViewPtr view(const session::Playback*) override
    {
        auto view = m_record.view(realTime());
        report(m_record.status(), run().trace());
        m_viewed = run().last();
        m_nextView =
            realTime() + m_interval * (userActivity() == session::UserActivity::Away ? 4 : 2);
        view->nodes = m_discovery->nodes();
        for (auto& node : view->nodes) {
            node.whyNoFaults = node.whyNoRequests = readOnlyReason;
        }
        return view;
    }

    void fillSnapshot(session::Snapshot& snapshot) const override
    {
        snapshot.symptoms = m_symptoms.present();
        m_record.fillSnapshot(snapshot);
    }

private:
    [[nodiscard]] Instant realTime() const { return m_loop->loop.now(); }
    [[nodiscard]] const session::PolledRun& run() const { return m_record.run(); }

    void see(const PollResult& sighting)
    {
        const auto place = sighting.member.id.value - 1;
        m_newest.resize(std::max<std::size_t>(m_newest.size(), place + 1));
        auto& newest = m_newest[place];
        constexpr Duration step = std::chrono::milliseconds(100); // ages are rounded down to this
        PollSample poll{sighting.at, sighting.member};
        switch (sighting.kind) {
        case PollResult::Kind::Responded: {
            auto state = m_system.completeState(sighting.state, sighting.member.id, m_newest);
            poll.notes = describeStateChanges(run().trace()->about(), newest, state);
            if (!newest.exists()) {
                poll.notes.insert(poll.notes.begin(),
                                  sighting.reporter.empty()
                                      ? "answers at " + sighting.text
                                      : "is reported by " + sighting.reporter);
            }
            newest = std::move(state);
            [[fallthrough]];
        }
        case PollResult::Kind::Overdue:
            poll.state = m_system.withAge(
                newest, sighting.age < m_interval ? Duration{} : sighting.age / step * step);
            break;
        case PollResult::Kind::Unreachable:
            newest = {};
            poll.whyNoResponse = trace::pollGapText(sighting.text);
            break;
        case PollResult::Kind::Left:
            poll.notes = {"is no longer named by any member"};
            break;
        }
        m_record.addPoll(poll);
    }

    void noteSymptoms()
    {
        auto found = m_discovery->symptoms();
        for (const auto& member : run().trace()->about().members) {
            if (const auto text = m_system.unwatchedPeers(member.id, m_newest); !text.empty()) {
                found.push_back({"unwatchedPeers", member.name, "", member.name + ": " + text,
                                 trace::Symptom::Level::Unwatched});
            }
        }
        recordSymptoms(std::move(found));
    }

    void recordSymptoms(std::vector<trace::Symptom> found)
    {
        for (const auto& note :
             m_symptoms.update(std::move(found), m_discovery->anyResponds(), realTime())) {
            m_record.addPoll({.at = realTime(), .notes = {note}});
        }
    }

    /// Records a note when a given address without a known member fails or recovers. Such an
    /// address has no lane that could show its state.
    void noteAddresses()
    {
        m_nextAddresses = realTime() + m_interval;
        auto before = std::exchange(m_silentAddresses, {});
        const auto note = [this](const trace::SilentAddress& address) {
            m_record.addPoll({.at = realTime(), .notes = {trace::addressNoteText(address)}});
        };
        for (const auto& node : m_discovery->nodes()) {
            if (!node.id && node.state == session::LiveNode::State::Unreachable
                && m_silentAddresses.insert(node.address).second
                && before.erase(node.address) == 0) {
                note({node.address, node.why});
            }
        }
        for (const auto& address : before) {
            note({address});
        }
    }

    const System& m_system;
    std::shared_ptr<WatchLoop> m_loop;
    std::unique_ptr<Discovery> m_discovery;
    Duration m_interval;
    session::PolledPlayback m_record;
    std::vector<describe::Value> m_newest; ///< each member's latest state, without `age`
    trace::SymptomLog m_symptoms;
    std::set<std::string> m_silentAddresses;
    /// When noteAddresses() runs next. The first call is delayed, so that responding members have
    /// time to identify the given addresses.
    Instant m_nextAddresses = realTime() + 3 * m_interval;

    EventId m_viewed{}; ///< the newest event at the last view
    Instant m_nextView{};
};

/// Waits for the first response, and then up to 700 ms for the remaining members.
Result<void> awaitMembers(IoLoop& loop, const Discovery& discovery, const Progress& progress)
{
    constexpr Duration slice = std::chrono::milliseconds(20);
    constexpr Duration forTheOthers = std::chrono::milliseconds(700);
    for (auto silentAt = loop.now();
         !discovery.isSettled() && loop.now() - silentAt < forTheOthers;) {
        if (progress.cancelled()) {
            return fail("cancelled");
        }
        loop.runOnce(slice);
        silentAt = discovery.anyResponds() ? silentAt : loop.now();
    }
    if (discovery.anyResponds()) {
        return {};
    }
    std::string why = "no member reports its status";
    for (const auto& node : discovery.nodes()) {
        const bool namesIt = node.why.contains(node.address);
        why += "; " + (namesIt ? node.why : node.address + ": " + node.why);
    }
    return fail(why);
}

} // namespace

Result<std::unique_ptr<session::Session>> watchSystem(const WatchPlan& given,
                                                      const Progress& progress)
{
    auto plan = given;
    auto endpoints = readEndpoints(plan.system, plan.addresses);
    if (!endpoints) {
        return endpoints.error();
    }
    const auto& system = *findSystem(plan.system);
    if (const auto complete = system.traits().conventions.complete) {
        if (const auto done = complete(plan, *endpoints); !done) {
            return done.error();
        }
    }
    const auto loop = std::make_shared<WatchLoop>();
    auto discovery = std::make_unique<Discovery>(
        loop->loop, plan, system.members(node::Parameters(system.card()).value()).value(),
        [&system, &sockets = loop->loop](const ConnectionConfig& contact, MemberResolver resolve) {
            return system.probe(sockets, contact, std::move(resolve));
        });
    auto found =
        discovery->begin(*endpoints,
                         system.traits().conventions.hasResource ? Discovery::LoginPolicy::One
                                                                 : Discovery::LoginPolicy::Several);
    found = found ? awaitMembers(loop->loop, *discovery, progress) : found;
    if (!found) {
        return found.error();
    }
    return session::watchingSession(
        std::make_unique<WatchSource>(system, loop, std::move(discovery), plan), loop);
}

} // namespace lightcone::real::systems
