#include "engine/real/cluster/mirror/input_merge.h"
#include "engine/trace/silence.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

/// This file handles how the merge continues without an unreachable node, and how it merges the
/// inputs that the node delivers late.
namespace lightcone::real::cluster::mirror {

namespace {

using InputContent = decltype(Input::what);

bool beginsAbsence(const InputContent& what)
{
    const auto* contact = std::get_if<ReachabilityChanged>(&what);
    return contact != nullptr && !contact->heard;
}

bool fillsAbsence(const InputContent& what)
{
    const auto* contact = std::get_if<ReachabilityChanged>(&what);
    return contact != nullptr && contact->heard && contact->why.starts_with(trace::heardLatePrefix);
}

/// Returns true for a remark or the start of an absence. Neither comes from the node's input log,
/// and neither changes the node's known state.
bool isAsideFromRecord(const InputContent& what)
{
    return beginsAbsence(what) || std::holds_alternative<Remarked>(what);
}

bool isUndated(const InputContent& what)
{
    const auto* joined = std::get_if<NodeJoined>(&what);
    return std::holds_alternative<Remarked>(what) || std::holds_alternative<InputsLost>(what)
        || (joined != nullptr && joined->checkpoint.time.physical == 0);
}

} // namespace

void InputMerge::onConnected(NodeId node, Duration now)
{
    if (auto* log = find(node)) {
        log->expected = false;
        log->open = true;
        log->live = false;
        log->silent = log->silent && !log->lost;
        log->lost = false;
        expectReturn(*log, now);
    }
}

void InputMerge::onDisconnected(NodeId node, std::string why, Duration now)
{
    if (auto* log = find(node)) {
        if (log->isHeard() && !log->whyAbsent) {
            m_awaitsUpdateUntil = now + m_settings.hold;
        }
        m_clock.forget(node);
        log->expected = false;
        log->hybridAhead.reset();
        log->open = false;
        if (!std::exchange(log->lost, true)) {
            markUnreachable(*log, std::move(why), now);
        }
    }
}

void InputMerge::setSilent(NodeId node, bool isSilent, Duration now)
{
    auto* log = find(node);
    if (log == nullptr || log->lost || std::exchange(log->silent, isSilent) == isSilent) {
        return;
    }
    if (isSilent) {
        // Wait briefly for updates about other nodes, because all nodes behind one tunnel fall
        // silent together.
        m_awaitsUpdateUntil = std::max(m_awaitsUpdateUntil, now + m_settings.lastMessages);
        markUnreachable(*log, std::string(trace::silenceReason), now);
    } else {
        expectReturn(*log, now);
    }
}

void InputMerge::onProcessEnded(NodeId node, std::string why, Duration now)
{
    if (auto* log = find(node); log != nullptr && !std::exchange(log->hasEnded, true)) {
        log->hasGap = true;
        log->returnedAt = m_dated ? std::optional(log->returnedAt.value_or(now)) : std::nullopt;
        m_awaitsUpdateUntil = std::min(m_awaitsUpdateUntil, now);
        appendObserverInput(*log, now, ProcessEnded{std::move(why)});
    }
}

void InputMerge::markUnreachable(NodeLog& log, std::string why, Duration now)
{
    log.whyAbsent = why;
    log.fillsUntil.reset();
    appendObserverInput(log, now, ReachabilityChanged{false, std::move(why)});
}

void InputMerge::expectReturn(NodeLog& log, Duration now)
{
    log.lastHeard = now;
    log.resumes = m_dated || log.whyAbsent;
    log.returnedAt = m_dated ? std::optional(now) : std::nullopt;
}

/// Records that the node's input log has reached this time. For the first entry after an absence,
/// also records whether the log covers the absence or leaves it unknown.
void InputMerge::resume(NodeLog& log, const cluster::HybridTime& time,
                        const NodeClock::EntryTime& entryTime, Duration now)
{
    const bool hasGap = std::exchange(log.hasGap, false);
    if (!std::exchange(log.resumes, false)) {
        log.reached = entryTime;
        return;
    }
    const auto why = std::exchange(log.whyAbsent, std::nullopt);
    if (why && !hasGap) {
        appendObserverInput(log, now,
                            ReachabilityChanged{true, std::string(trace::heardLatePrefix) + *why});
        log.fillsUntil = now;
    } else {
        auto first = log.items.end();
        while (first != log.items.begin() && isUndated(std::prev(first)->what)) {
            --first;
            *first = {time, now, !log.live, std::move(first->what), entryTime};
        }
        if (why) {
            const ReachabilityChanged heard{true, why == trace::silenceReason ? *why : ""};
            log.items.insert(first, {time, now, !log.live, heard, entryTime});
        }
    }
    log.reached = entryTime;
}

void InputMerge::finishBackfill(NodeLog& log, Duration now)
{
    if (log.fillsUntil && m_dated
        && (instantReached(log) >= m_clock.now(*log.fillsUntil)
            || log.heardUntil() > *log.fillsUntil + m_settings.hold)) {
        log.fillsUntil.reset();
        appendObserverInput(log, now, ReachabilityChanged{true, std::string(trace::silenceReason)});
    }
}

/// Returns false while the merge must wait for a returning node to deliver its inputs up to the
/// run's current time.
bool InputMerge::isReady(const NodeLog& log, const ClusterMirror& world, Duration now)
{
    if (!log.returnedAt || !log.isHeard()) {
        return true;
    }
    const auto waited = now - *log.returnedAt;
    const bool othersMayReturn = std::ranges::any_of(m_logs, [](const NodeLog& other) {
        return other.whyAbsent && !other.hasEnded && !other.returnedAt;
    });
    if (log.resumes || (othersMayReturn && waited < m_settings.hold)) {
        return false;
    }
    // Wait for a watermark, because only a watermark reveals the clock offset of a new process.
    if (!log.live && waited < m_settings.catchUp) {
        return false;
    }
    return instantReached(log) >= world.inputTime()
        || (log.live && waited > (now < log.lagsUntil ? m_settings.catchUp : m_settings.hold));
}

std::optional<Instant> InputMerge::lateSince(const NodeLog& log, const ClusterMirror& world)
{
    for (const auto& item : log.items) {
        if (log.absentAt
            && (fillsAbsence(item.what) || std::holds_alternative<ProcessEnded>(item.what))) {
            return std::max(*log.absentAt, log.takenAt);
        }
        if (std::holds_alternative<InputRecorded>(item.what)) {
            const auto at = std::max(instantOf(log, item), log.takenAt);
            return at < world.inputTime() - clearlyEarlier ? std::optional(at) : std::nullopt;
        }
    }
    return std::nullopt;
}

std::optional<Instant> InputMerge::lateSince(const ClusterMirror& world, Duration now)
{
    if (!hasReturningNodes() || !std::ranges::all_of(m_logs, [&](const NodeLog& log) {
            return isReady(log, world, now);
        })) {
        return std::nullopt;
    }
    m_lateSince = Instant::max();
    auto reached = m_clock.now(now);
    for (auto& log : m_logs) {
        if (std::exchange(log.returnedAt, std::nullopt)) {
            m_lateSince = std::min(m_lateSince, lateSince(log, world).value_or(m_lateSince));
            dropFilledAbsences(log);
        }
        reached = log.isHeard() ? std::min(reached, instantReached(log)) : reached;
    }
    if (m_lateSince == Instant::max()) {
        return std::nullopt;
    }
    m_rebuildsUntil = std::max({world.inputTime(), reached, m_rebuildsUntil.value_or(reached)});
    return m_lateSince;
}

void InputMerge::requeue(std::deque<Input> undone, const ClusterMirror& rewound, Duration now)
{
    // A node that is reached late may have inputs from before the start of the run. All times then
    // shift, so that the run starts with those inputs.
    const auto shift = rewound.last() ? Duration{} : std::max(Instant{} - m_lateSince, Duration{});
    std::map<NodeId, std::deque<PendingInput>> items;
    std::deque<Input> own;
    for (; !undone.empty(); undone.pop_front()) {
        auto& input = undone.front();
        m_began = input.began ? input.began : m_began;
        auto& queue = items[input.node];
        const auto before = queue.empty() ? m_lateSince : queue.back().at.value_or(m_lateSince);
        const auto hint = NodeHint::fromInput(input);
        if (hint && hint->kind == NodeHint::Kind::OwnAct) {
            input.at = before; // move the hint earlier, so that it does not delay late entries
        }
        if (!input.node
            || (hint && hint->kind >= NodeHint::Kind::EarlierAct && input.at != before)) {
            own.push_back(std::move(input));
            continue;
        }
        PendingInput item{.time = queue.empty() ? cluster::HybridTime{} : queue.back().time,
                          .came = now - m_settings.lastMessages,
                          .past = input.past,
                          .what = std::move(input.what),
                          .at = input.at,
                          .offset = input.offset};
        if (const auto* recorded = std::get_if<InputRecorded>(&item.what)) {
            item.time = recorded->entry.time;
        } else if (const auto* joined = std::get_if<NodeJoined>(&item.what)) {
            item.time = std::max(item.time, joined->checkpoint.time);
            item.placed = true;
        } else if (const auto* ended = std::get_if<ProcessEnded>(&item.what)) {
            item.latest = input.at + trace::crashIntervalIn(ended->why).value_or(Duration{});
        }
        item.reading = NodeClock::EntryTime(item.time);
        queue.push_back(std::move(item));
    }
    std::move(own.rbegin(), own.rend(), std::front_inserter(m_ownAgain));
    const auto postpone = [shift](std::optional<Instant>& at) { at = at ? *at + shift : at; };
    m_clock.beginEarlier(shift);
    m_began = m_began ? *m_began - shift.count() : m_began;
    postpone(m_rebuildsUntil);
    for (auto& input : m_ownAgain) {
        input.at += shift;
    }
    for (auto& log : m_logs) {
        auto& queue = items[log.node];
        std::move(queue.rbegin(), queue.rend(), std::front_inserter(log.items));
        for (auto& item : log.items) {
            postpone(item.at);
            postpone(item.latest);
        }
        log.absentAt = rewound.isReachable(log.node) ? std::nullopt : log.absentAt;
        log.takenAt = std::min(log.takenAt, rewound.inputTime());
        log.offset = log.hybridAhead ? log.ahead : log.offset;
        dropFilledAbsences(log);
    }
    m_latest = {};
}

/// Removes the pending notes that say the node was unreachable during an interval for which its
/// input log has since arrived.
void InputMerge::dropFilledAbsences(NodeLog& log)
{
    auto knownFrom = Instant::max();
    for (auto item = log.items.end(); item != log.items.begin();) {
        --item;
        if (beginsAbsence(item->what) && instantOf(log, *item) >= knownFrom) {
            item = log.items.erase(item);
        } else if (!isAsideFromRecord(item->what)) {
            knownFrom = fillsAbsence(item->what)                          ? Instant::min()
                : std::holds_alternative<ReachabilityChanged>(item->what) ? instantOf(log, *item)
                                                                          : Instant::max();
        }
    }
}

/// Assigns a time to the end of a process, which nobody observes directly. The end is placed at the
/// process's last sign of life, with a note of how much later it may have happened. Returns false
/// while other nodes may still report signs of life.
bool InputMerge::assignEndTime(NodeLog& log, const ClusterMirror& world, Duration now)
{
    const auto end = std::ranges::find_if_not(log.items, isAsideFromRecord, &PendingInput::what);
    auto* ended = end != log.items.end() ? std::get_if<ProcessEnded>(&end->what) : nullptr;
    if (ended == nullptr || end->placed || !m_dated) {
        return true;
    }
    if (now - end->came < m_settings.lastMessages) {
        return false;
    }
    auto absence = *end;
    absence.what = beginsAbsence(log.items.front().what)
        ? log.items.front().what
        : ReachabilityChanged{false, std::string(trace::silenceReason)};
    const auto recordEnds = instantOf(log, log.items.front());
    absence.at = recordEnds;
    auto latest = end->latest.value_or(m_clock.now(end->came));
    if (const auto boot = std::find_if(end, log.items.end(), isArrival); boot != log.items.end()) {
        latest = std::min(latest, instantOf(log, *boot));
    }
    end->at = instantOf(log, *end);
    end->latest = latest;
    end->placed = true;
    moveBehindSignsOfLife(log, *end, world);
    const auto earliest = instantOf(log, *end);
    if (latest - earliest >= minClockError || trace::crashIntervalIn(ended->why)) {
        ended->why = trace::crashIntervalNote(std::max(latest - earliest, Duration{}));
    }
    const auto isAbsence = [](const PendingInput& item) { return beginsAbsence(item.what); };
    log.items.erase(std::remove_if(log.items.begin(), end, isAbsence), end);
    if (earliest - recordEnds >= trace::silentAfter) {
        log.items.push_front(std::move(absence));
    }
    return true;
}

/// Moves the end of a process after its last messages. A killed process may not have reported those
/// messages, so they are known only from their receivers.
void InputMerge::moveBehindSignsOfLife(const NodeLog& log, PendingInput& end,
                                       const ClusterMirror& world)
{
    auto at = instantOf(log, end);
    const auto latest = end.latest.value_or(at) + m_settings.lastMessages;
    for (const auto& other : m_logs) {
        for (const auto& item : other.items) {
            const auto* message = messageOf(item);
            if (&other != &log && message != nullptr && message->from == log.node
                && message->incarnation == world.incarnation(log.node)
                && !world.isDeliverable(*message) && instantOf(other, item) <= latest) {
                end.time = std::max(end.time, {item.time.physical, item.time.logical + 1});
                at = std::max(at, instantOf(other, item));
            }
        }
    }
    const auto kill = std::ranges::find_if(m_ownAgain, [&](const Input& input) {
        const auto* acted = std::get_if<UserActed>(&input.what);
        return acted != nullptr && acted->node == log.node && input.at < end.latest;
    });
    end.at = kill != m_ownAgain.end() ? std::max(at, kill->at) : at;
}

/// Returns the next input of a rebuild. All inputs for this time have already arrived, so the
/// earliest input is next, unless it delivers a message that has not been sent yet.
std::optional<Input> InputMerge::selectNextInRebuild(const ClusterMirror& world)
{
    const auto keyOf = [this](const NodeLog& log) {
        return std::pair(instantOf(log, log.items.front()), log.items.front().time);
    };
    NodeLog* best = nullptr;
    for (auto& log : m_logs) {
        if (!log.items.empty() && world.incarnation(log.node) == 0) {
            assignBootTime(log);
        }
        best = !log.items.empty() && (best == nullptr || keyOf(log) < keyOf(*best)) ? &log : best;
    }
    const auto at = best != nullptr ? keyOf(*best).first : Instant::max();
    if (!m_ownAgain.empty() && m_ownAgain.front().at <= at) {
        auto input = std::move(m_ownAgain.front());
        m_ownAgain.pop_front();
        return input;
    }
    if (best == nullptr || at > m_rebuildsUntil) {
        m_rebuildsUntil.reset();
        return std::nullopt;
    }
    // Follow the chain of unsent messages back to their senders. The loop ends because the hybrid
    // time decreases with each step.
    while (const auto* message = messageOf(best->items.front())) {
        auto* sender = find(message->from);
        if (sender == nullptr || sender->items.empty() || world.isDeliverable(*message)
            || sender->items.front().time >= best->items.front().time
            || keyOf(*sender).first > at + minClockError) {
            break;
        }
        best = sender;
    }
    return pop(*best, world);
}

} // namespace lightcone::real::cluster::mirror
