#include "engine/real/cluster/admin/healing.h"
#include "engine/real/cluster/source/node_connection.h"
#include "engine/real/cluster/source/polled_status.h"
#include "engine/sim/lines.h"
#include "engine/trace/coverage.h"

#include <algorithm>
#include <utility>

/// This file handles the status that a live run polls from its nodes.
namespace lightcone::real::cluster {

namespace {

/// A shorter lag is not reported, because inputs normally wait almost this long for a silent node.
constexpr Duration minReportedLag = std::chrono::milliseconds(2500);

bool wasCutBidirectionally(const trace::Trace& trace, NodeId a, NodeId b)
{
    for (EventId id(trace.size()); id; --id.value) {
        if (const auto& event = trace[id]; event.kind == trace::Kind::Cut
            && std::minmax(event.node, event.peer) == std::minmax(a, b)) {
            return event.detail == static_cast<std::uint8_t>(trace::Direction::Both);
        }
    }
    return false;
}

} // namespace

void LiveSource::begin()
{
    const auto& requested = m_cluster.connectPlan;
    m_report = m_cluster.monitor->report();
    m_following =
        chooseFollowMode(m_report.health.value(), requested.maxStateBytes, requested.fromOldest);
    if (m_following.kind != session::FollowStatus::Kind::PollsOnly) {
        for (const auto& member : m_cluster.members) {
            m_connections.push_back(std::make_unique<NodeConnection>(*this, member));
        }
    }
    if (m_following.kind != session::FollowStatus::Kind::Steps) {
        showPolls(true);
    }
    handleMonitorReport();
    if (m_polled) {
        m_polled->doBackgroundWork(userActivity());
    }
}

/// Handles new polls, and switches between the polled run and the replayed run. `isLookedAt` is
/// true while the user needs the run that is shown, which delays the switch. Returns true if the
/// shown events were renumbered.
bool LiveSource::updatePolls(bool isLookedAt)
{
    if (m_cluster.monitor->round() != m_report.round) {
        handleMonitorReport();
    }
    const auto lag = replayLag();
    if (const Duration shownLag = std::chrono::floor<std::chrono::seconds>(lag);
        std::exchange(m_following.lag, shownLag) != shownLag) {
        invalidate();
    }
    if (m_pollingFallback && (m_polled || !isLookedAt)) {
        m_following = *std::exchange(m_pollingFallback, std::nullopt);
        m_connections.clear();
        m_merge = mirror::InputMerge({}, realTime());
        m_traffic = {};
        m_moment.reset();
        m_record.clear();
        if (!m_polled) {
            showPolls(true);
            for (const auto& symptom : m_symptoms.present()) {
                addNote(trace::SymptomNote{symptom}.text());
            }
            recordPolls(m_report.health.value());
        }
        m_polled->doBackgroundWork(userActivity());
        return true;
    }
    if (m_following.kind != session::FollowStatus::Kind::PollsOnly && m_merge.hasCaughtUp()
        && m_following.lag == Duration::zero()) {
        recordRemarks(realTime(), m_merge.quietUntil(world(), realTime()));
        recordRemovals();
        if (m_polled && !isLookedAt) {
            m_following.kind = session::FollowStatus::Kind::Steps;
            showPolls(false);
            return true;
        }
    } else if (lag > Duration::zero() && world().last()) {
        recordRemarks(realTime() - lag, world().inputTime());
    }
    return m_polled && m_polled->doBackgroundWork(userActivity());
}

/// Switches to the polled run or to the replayed run. The capture trigger carries over if its query
/// is valid for the other run.
void LiveSource::showPolls(bool shows)
{
    const auto trigger = captures().status().trigger;
    auto settings = m_cluster.connectPlan.watch;
    settings.maxEvents /= 10; // each poll stores a whole state, so keep fewer events
    settings.eventsPerPart /= 10;
    const auto now = realTime();
    m_polled = shows
        ? std::make_unique<session::PolledPlayback>(aboutPolled(m_plan->about),
                                                    std::chrono::system_clock::now() - now,
                                                    Instant(now), settings)
        : nullptr;
    const auto& about =
        shows ? m_polled->run().trace()->about() : m_record.mirrored().trace()->about();
    if (trigger.query.empty()) {
        captures().setTrigger(trigger, std::nullopt);
    } else if (auto query = analysis::query::Query::parse(
                   trigger.query,
                   analysis::query::QueryContext::forRun(about, analysis::query::Scope::Both))) {
        captures().setTrigger(trigger, std::move(*query));
    } else {
        reportCommandError("keep the trigger", query.error().message);
    }
    m_answering.clear();
    for (const auto& member : m_report.health.value().members) {
        if (member.votes) {
            m_answering.insert(member.name);
        }
    }
}

void LiveSource::handleMonitorReport()
{
    m_report = m_cluster.monitor->report();
    const auto& health = m_report.health.value();
    for (const auto& connection : m_connections) {
        if (const auto* member = health.member(connection->status().name)) {
            connection->updateStatus(member->status);
        }
    }
    const auto faults = faultsIn(health);
    const auto answering =
        std::ranges::count(health.members, std::string(), &MemberHealth::whyDown);
    learnRules(faults, answering > 0);
    std::vector<session::InjectedFault> injected;
    for (const auto& fault : faults) {
        injected.push_back({fault.line, fault.by, fault.ending});
    }
    // If no node responds, for example because a tunnel is down, the faults are still active.
    if (answering > 0) {
        report(std::move(injected));
    }
    if (m_following.kind != session::FollowStatus::Kind::PollsOnly) {
        const auto now = chooseFollowMode(health, m_cluster.connectPlan.maxStateBytes, false);
        m_following.bytes = now.bytes;
        m_pollingFallback =
            now.kind == session::FollowStatus::Kind::PollsOnly ? now : m_pollingFallback;
    }
    repeatLastingCuts(health);
    recordHealth(health);
    if (m_polled) {
        recordPolls(health);
    }
}

void LiveSource::recordHealth(const ClusterHealth& health)
{
    const bool anyAnswers = std::ranges::any_of(
        health.members, [](const MemberHealth& each) { return each.whyDown.empty(); });
    for (auto& text : m_symptoms.update(health.symptoms, anyAnswers, Instant(realTime()))) {
        addNote(std::move(text));
        invalidate();
    }
    if (userActivity() != session::UserActivity::Away) {
        invalidate(); // the displayed time advances even while the nodes are idle
    }
}

/// Adds the members' statuses to the polled run. A member that stops responding is recorded only
/// once, and a spare that has never run is not recorded.
void LiveSource::recordPolls(const ClusterHealth& health)
{
    // Keep this trace alive, because adding a member replaces the run's trace.
    const auto known = m_polled->run().trace();
    for (auto& poll : pollsOf(health, known->about(), Instant(realTime()))) {
        if (trace::isRemoved(*known, poll.member.id, EventId(known->size()))) {
            continue;
        }
        if (health.member(poll.member.name)->removed) {
            m_polled->addPoll(
                {.at = poll.at, .member = poll.member, .notes = {std::string(trace::removalNote)}});
            continue;
        }
        poll.links = trace::withLostConnections(poll.links, known->about(), m_symptoms.present());
        if (poll.state.exists()) {
            m_answering.insert(poll.member.name);
        }
        if (poll.state.exists() || m_answering.erase(poll.member.name) > 0) {
            m_polled->addPoll(poll);
        }
    }
    invalidate();
}

/// Adds a note at the current time to both the polled run and the replayed run.
void LiveSource::addNote(std::string text)
{
    if (m_polled) {
        m_polled->addPoll({.at = Instant(realTime()), .notes = {text}});
    }
    if (m_following.kind != session::FollowStatus::Kind::PollsOnly) {
        m_remarks.emplace_back(realTime(), std::move(text));
    }
}

void LiveSource::recordRemarks(Duration reached, Instant at)
{
    for (; !m_remarks.empty() && m_remarks.front().first <= reached; m_remarks.pop_front()) {
        m_record.applyInput(
            {.at = at, .what = mirror::Remarked{std::move(m_remarks.front().second)}});
    }
}

/// Records the removals that the status shows. A running member reports its own removal, but the
/// removal of a stopped member is known only from its peers' status.
void LiveSource::recordRemovals()
{
    for (const auto& member : m_report.health.value().members) {
        const auto id = member.removed ? trace::memberNamed(m_plan->about, member.name) : NodeId{};
        if (id && !world().isRemoved(id)) {
            mirror::Input input{id, m_merge.quietUntil(world(), realTime())};
            input.what = mirror::NodeHint{mirror::NodeHint::Kind::Removed}.toRemark();
            m_record.applyInput(input);
        }
    }
}

/// Records the faults that were already active when the checkpoint was taken. A checkpoint contains
/// no faults, so they come from the node's status.
void LiveSource::repeatEarlierActs(const mirror::Input& joined, const Checkpoint& checkpoint)
{
    const auto& health = m_report.health.value();
    const auto* member = health.member(m_plan->about.nameOf(joined.node));
    if (member == nullptr || member->status.inputs < 0) {
        return;
    }
    const auto& newest = m_record.newest().world();
    const auto repeat = [&](const std::string& line) {
        mirror::Input input{joined.node, joined.at};
        input.what = mirror::NodeHint{mirror::NodeHint::Kind::EarlierAct, line}.toRemark();
        m_record.applyInput(input);
    };
    for (const auto& fault : member->status.faults) {
        if (std::cmp_less_equal(fault.entry, checkpoint.entry) && newest.isNewFault(fault.line)) {
            repeat(fault.line);
        }
    }
    if (std::cmp_greater(member->status.inputs, checkpoint.entry) && m_following.bytes == 0
        && m_cluster.connectPlan.fromOldest) {
        // The status is newer than the checkpoint, so it may reflect heals that the input log will
        // still deliver.
        return;
    }
    for (const auto& link : newest.network().links()) {
        const auto* from = health.member(m_plan->about.nameOf(link.from));
        const auto* to = health.member(m_plan->about.nameOf(link.to));
        const auto isWhole = [](const MemberHealth* end, const MemberHealth* other) {
            return end->status.inputs >= 0
                && !std::ranges::contains(end->status.cutFrom, other->name);
        };
        if (newest.network().isCut(link.from, link.to) && from != nullptr && to != nullptr
            && isWhole(from, to) && isWhole(to, from)) {
            repeat(
                sim::toLine(faults::network::Heal{link.from, link.to}, m_plan->about.names(), {}));
        }
    }
}

/// Restores the cuts that a node still reports although the mirror has healed the link. The mirror
/// heals a link when one end reports the heal, but the other end may have missed the command.
void LiveSource::repeatLastingCuts(const ClusterHealth& health)
{
    // Wait for several polls, because the status and the steps arrive at different times.
    constexpr int minPolls = 4;
    std::set<std::pair<NodeId, NodeId>> cuts;
    const auto add = [&](NodeId from, NodeId to) {
        if (world().isFollowing(from) && world().isFollowing(to)
            && !world().network().isCut(from, to)) {
            cuts.emplace(from, to);
        }
    };
    for (const auto& member : health.members) {
        const auto id = trace::memberNamed(m_plan->about, member.name);
        for (const auto& peer : member.status.cutTo) {
            add(id, trace::memberNamed(m_plan->about, peer));
        }
        // `cutFrom` lists the links that are cut in either direction.
        for (const auto& name : member.status.cutFrom) {
            const auto peer = trace::memberNamed(m_plan->about, name);
            if (!std::ranges::contains(member.status.cutTo, name)
                || (cuts.contains({id, peer})
                    && wasCutBidirectionally(*m_record.mirrored().trace(), id, peer))) {
                add(peer, id);
            }
        }
    }
    const bool differs =
        !cuts.empty() && !m_whyFull && m_merge.hasCaughtUp() && replayLag() == Duration::zero();
    m_pollsWithOtherCuts = differs ? m_pollsWithOtherCuts + 1 : 0;
    while (m_pollsWithOtherCuts >= minPolls && !cuts.empty()) {
        const auto link = cuts.extract(cuts.begin()).value();
        const bool isOneWay = cuts.erase({link.second, link.first}) == 0;
        const faults::network::Cut cut{
            link.first, link.second, isOneWay ? trace::Direction::OneWay : trace::Direction::Both};
        mirror::Input input{link.first, m_merge.quietUntil(world(), realTime())};
        input.what = mirror::NodeHint{mirror::NodeHint::Kind::EarlierAct,
                                      sim::toLine(cut, m_plan->about.names(), {})}
                         .toRemark();
        m_record.applyInput(input);
    }
}

/// Returns how far the replay is behind the nodes. Inputs wait in the merge, and on a slow network
/// also at the nodes.
Duration LiveSource::replayLag()
{
    auto maximum = m_merge.backlogAge(realTime());
    for (const auto& connection : m_connections) {
        maximum = std::max(maximum, connection->replayLag());
    }
    return maximum < minReportedLag || m_whyFull ? Duration::zero() : maximum;
}

std::string LiveSource::controlAddressOf(const MemberAddress& member) const
{
    const auto& health = m_report.health.value();
    const auto* found = health.member(member.name);
    return found != nullptr
        ? m_report.controlAddresses[static_cast<std::size_t>(found - health.members.data())]
        : member.control;
}

} // namespace lightcone::real::cluster
