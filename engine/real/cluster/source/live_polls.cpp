#include "engine/real/cluster/admin/healing.h"
#include "engine/real/cluster/source/node_connection.h"
#include "engine/real/cluster/source/polled_status.h"
#include "engine/sim/lines.h"
#include "engine/trace/coverage.h"

#include <algorithm>
#include <utility>

/// What a live run does with the status of its nodes.
namespace lightcone::real::cluster {

namespace {

/// Inputs wait almost that long for a silent node.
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

/// isLookedAt: the user needs the run that is shown. Returns whether its events have new numbers.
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

/// The trigger goes along, if the other run has what it asks about.
void LiveSource::showPolls(bool shows)
{
    const auto trigger = captures().status().trigger;
    auto settings = m_cluster.connectPlan.watch;
    settings.maxEvents /= 10; // each poll keeps a state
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
    const auto listing = std::ranges::count_if(
        health.members, [](const MemberHealth& each) { return each.status.stateBytes >= 0; });
    learnRules(faults, answering > 0 && listing == answering);
    std::vector<session::InjectedFault> injected;
    for (const auto& fault : faults) {
        injected.push_back({fault.line, fault.by, fault.ending});
    }
    if (answering > 0) { // a dead tunnel ends no fault
        report(std::move(injected));
    }
    // The limit for older releases is only about the moment of subscribing.
    if (const auto now = chooseFollowMode(health, m_cluster.connectPlan.maxStateBytes, false);
        m_following.kind != session::FollowStatus::Kind::PollsOnly
        && now.maxBytes != maxLegacyDirectoryBytes) {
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
        invalidate(); // time goes on while the nodes are idle
    }
}

/// A silence is recorded once, and not at all for a spare that has not run.
void LiveSource::recordPolls(const ClusterHealth& health)
{
    const auto known = m_polled->run().trace(); // a new member makes another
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

/// A note about the present, for both runs.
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

/// A member that runs reports its own removal. Of the others, only their peers' status tells.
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

/// A checkpoint has no faults, so the node's status says which were in force.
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
        return; // the status may tell of acts that its input log will bring
    }
    for (const auto& link : newest.network().links()) {
        const auto* from = health.member(m_plan->about.nameOf(link.from));
        const auto* to = health.member(m_plan->about.nameOf(link.to));
        const auto isWhole = [](const MemberHealth* end, const MemberHealth* other) {
            return end->status.inputs >= 0
                && std::ranges::count(end->status.cutFrom, other->name) == 0;
        };
        if (newest.network().isCut(link.from, link.to) && from != nullptr && to != nullptr
            && isWhole(from, to) && isWhole(to, from)) {
            repeat(
                sim::toLine(faults::network::Heal{link.from, link.to}, m_plan->about.names(), {}));
        }
    }
}

/// The run heals a link when one end reports that. The other end may have missed the order.
void LiveSource::repeatLastingCuts(const ClusterHealth& health)
{
    constexpr int minPolls = 4; // the status and the steps do not arrive together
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
        for (const auto& name : member.status.cutFrom) { // in either direction
            const auto peer = trace::memberNamed(m_plan->about, name);
            if (std::ranges::count(member.status.cutTo, name) == 0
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

/// Inputs wait here, and on a slow network also at the nodes.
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
