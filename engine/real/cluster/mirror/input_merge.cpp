#include "engine/real/cluster/mirror/input_merge.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::real::cluster::mirror {

InputMerge::InputMerge(const std::vector<NodeId>& members, Duration now, MergeSettings settings)
    : m_settings(settings)
    , m_created(now)
{
    for (const auto member : members) {
        NodeLog log;
        log.node = member;
        log.lastHeard = now;
        m_logs.push_back(std::move(log));
    }
}

void InputMerge::addMember(NodeId member, Duration now)
{
    auto& log = m_logs.emplace_back();
    log.node = member;
    log.expected = false;
    log.lastHeard = now;
}

InputMerge::NodeLog* InputMerge::find(NodeId node)
{
    const auto found = std::ranges::find(m_logs, node, &NodeLog::node);
    return found == m_logs.end() ? nullptr : &*found;
}

void InputMerge::push(NodeLog& log, const cluster::HybridTime& time, Duration now,
                      decltype(Input::what) what)
{
    log.known = std::max(log.known, time);
    log.lastHeard = now;
    log.items.push_back({time, now, !log.live, std::move(what), NodeClock::EntryTime(time)});
}

/// Appends an input that the explorer itself made about the node, at the latest known time of the
/// node's log.
void InputMerge::appendObserverInput(NodeLog& log, Duration now, decltype(Input::what) what)
{
    log.items.push_back({log.known, now, !log.live, std::move(what), log.reached});
}

void InputMerge::addCheckpoint(NodeId node, cluster::Checkpoint checkpoint, Duration now)
{
    if (auto* log = find(node)) {
        const auto time = checkpoint.time;
        log->clock = {};
        log->quickest = Duration::max();
        log->incarnation = checkpoint.incarnation;
        // A replaced disk restarts the numbering of incarnations.
        log->awaited = std::min(log->awaited, log->incarnation);
        log->hasEnded = false;
        log->hasGap = true;
        if (time.physical != 0) {
            resume(*log, time, NodeClock::EntryTime(time), now);
        }
        push(*log, time, now, NodeJoined{std::move(checkpoint)});
    }
}

void InputMerge::addEntries(NodeId node, std::vector<cluster::Entry> entries, Duration now)
{
    if (auto* log = find(node)) {
        for (auto& entry : entries) {
            const auto time = entry.time;
            log->newest = log->clock.read(entry);
            // Measure how much longer this entry was in transit than the fastest entry. Otherwise a
            // busy explorer or a slow network would look like a pause of the nodes.
            const auto way = now - Duration(clampTimestamp(entry.now.time_since_epoch().count()));
            // Allow the node's clock and the explorer's clock to drift apart by 0.1 %.
            const auto drift = (now - std::exchange(log->entriesReceivedAt, now)) / 1000;
            log->quickest = std::min(log->quickest, way - drift) + drift;
            const auto delay = way - log->quickest;
            log->lagsUntil = delay > m_settings.hold ? now + m_settings.silence : Duration::min();
            log->lag = delay;
            resume(*log, time, log->newest, now);
            push(*log, time, now, InputRecorded{std::move(entry)});
            log->items.back().delay = delay;
            log->items.back().reading = log->newest;
        }
    }
}

void InputMerge::addHint(NodeId node, const NodeHint& hint, Duration now)
{
    if (auto* log = find(node)) {
        appendObserverInput(*log, now, hint.toRemark());
    }
}

void InputMerge::addGap(NodeId node, std::string why, Duration now)
{
    if (auto* log = find(node)) {
        log->hasGap = true;
        appendObserverInput(*log, now, InputsLost{std::move(why)});
    }
}

void InputMerge::addWatermark(NodeId node, const cluster::Watermark& mark, Duration now,
                              std::optional<Duration> offset)
{
    auto* log = find(node);
    if (log == nullptr) {
        return;
    }
    log->lastHeard = now;
    log->live = true; // a node sends a watermark when it has sent all its entries
    log->offset = offset ? offset : log->offset;
    log->awaited = std::max(log->awaited, log->incarnation);
    log->ahead = offset.value_or(log->ahead);
    const auto time = std::max(clampTimestamp(mark.time.physical), log->newest.corrected());
    log->hybridAhead = log->ahead + Duration(time - clampTimestamp(mark.wall));
    m_fastest = *log->hybridAhead;
    for (const auto& each : m_logs) {
        m_fastest = std::max(m_fastest, each.hybridAhead.value_or(m_fastest));
    }
    // A node's hybrid time catches up with faster clocks only through messages. Correct the time of
    // a node that has received none.
    const auto slowness = m_fastest - *log->hybridAhead;
    const auto corrected =
        slowness < minClockError ? time : time + clampTimestamp(slowness.count());
    resume(*log, mark.time, NodeClock::EntryTime({corrected, 0}), now);
    log->known = std::max(log->known, mark.time);
    finishBackfill(*log, now);
    if (now < log->lagsUntil) {
        return;
    }
    if (slowness < minClockError) {
        m_clock.watermark(node, {time, 0}, now);
    } else {
        m_clock.forget(node);
    }
}

void InputMerge::recordActivity(NodeId node, Duration now)
{
    m_created = now;
    if (auto* log = find(node)) {
        log->lastHeard = now;
    }
}

void InputMerge::stopWaitingFor(NodeId node)
{
    if (auto* log = find(node)) {
        log->expected = false;
    }
}

void InputMerge::add(UserActed acted)
{
    m_own.emplace_back(std::move(acted));
}

void InputMerge::add(RequestTimedOut gaveUp)
{
    m_own.emplace_back(gaveUp);
}

std::size_t InputMerge::pendingCount() const
{
    std::size_t count = 0;
    for (const auto& log : m_logs) {
        count += log.items.size();
    }
    return count;
}

bool InputMerge::hasReturningNodes() const
{
    return std::ranges::any_of(m_logs, [](const auto& log) { return log.returnedAt.has_value(); });
}

bool InputMerge::hasCaughtUp() const
{
    return m_begun && std::ranges::all_of(m_logs, [](const NodeLog& log) {
               return (log.live || log.silent || log.lost || !(log.open || log.expected))
                   && (log.items.empty() || !log.items.front().past);
           });
}

Duration InputMerge::backlogAge(Duration now) const
{
    Duration maximum{};
    for (const auto& log : m_logs) {
        if (!log.items.empty()) {
            const auto& oldest = log.items.front();
            const auto& newest = log.items.back();
            const bool isEntry = oldest.past && std::holds_alternative<InputRecorded>(oldest.what);
            const Duration span(isEntry ? newest.reading.corrected() - oldest.reading.corrected()
                                        : 0);
            maximum = std::max({maximum, now - oldest.came, now - newest.came + span});
        }
    }
    return maximum;
}

Instant InputMerge::quietUntil(const ClusterMirror& world, Duration now) const
{
    for (const auto& log : m_logs) {
        if (!log.items.empty() || log.returnedAt || (log.isHeard() && !log.live)) {
            return world.inputTime();
        }
        now = log.isHeard() ? std::min(now, log.heardUntil()) : now;
    }
    return std::max(world.inputTime(), m_clock.now(now) - m_settings.hold);
}

/// Returns true if no awaited node can still report an input that is earlier than `item`. If the
/// clocks disagree, this is decided by arrival times instead of hybrid times.
bool InputMerge::isDue(const PendingInput& item, Duration now) const
{
    const auto sent = item.came - item.delay;
    const bool isRecent = !item.past && std::holds_alternative<InputRecorded>(item.what);
    return std::ranges::all_of(m_logs, [&](const NodeLog& log) {
        if (!log.isHeard()) {
            return !log.expected || now - log.lastHeard > m_settings.silence;
        }
        return item.time <= log.known
            ? !isRecent || log.lastHeard + m_settings.hold >= sent
            : log.live && log.heardUntil() > std::max(sent, m_heldUntil) + m_settings.hold;
    });
}

/// Returns true if the item delivers a message, and must wait because the message's send is not yet
/// known.
bool InputMerge::awaitsSend(const PendingInput& item, const ClusterMirror& world,
                            Duration now) const
{
    const auto* message = messageOf(item);
    if (message == nullptr || now - std::max(item.came, m_heldUntil) > m_settings.hold
        || world.isDeliverable(*message)) {
        return false;
    }
    const auto sender = std::ranges::find(m_logs, message->from, &NodeLog::node);
    if (sender == m_logs.end() || sender->items.empty()) {
        return sender == m_logs.end() || sender->isHeard();
    }
    // If the sender's process has ended, it will not report the send, so do not wait. A message of
    // a later boot still waits.
    return !sender->items.front().placed || message->incarnation > world.incarnation(message->from);
}

const cluster::MessageName* InputMerge::messageOf(const PendingInput& item)
{
    const auto* happened = std::get_if<InputRecorded>(&item.what);
    const auto* delivered =
        happened != nullptr ? cluster::deliveryIn(happened->entry.what) : nullptr;
    return delivered != nullptr ? &delivered->message : nullptr;
}

/// Returns true once the first input may be released. The merge first waits for the backlog of
/// every node, because later inputs reveal how far the clocks are off.
bool InputMerge::mayBegin(Duration now)
{
    m_begun = m_begun
        || std::ranges::all_of(m_logs,
                               [&](const NodeLog& log) {
                                   return log.live || !(log.open || log.expected)
                                       || now - log.lastHeard > m_settings.silence;
                               })
        || now - m_created > m_settings.catchUp;
    return m_begun;
}

/// Assigns a time to the note that a node is unreachable, if the explorer has never reached that
/// node. The node may still have run during the past that the other nodes report. So the note is
/// placed where they lost contact with the node, or at the present if they never lost it.
void InputMerge::assignAbsenceTime(NodeLog& log)
{
    auto& absence = log.items.front();
    if (log.items.size() > 1 || absence.time.physical != 0 || absence.at
        || !std::holds_alternative<ReachabilityChanged>(absence.what)
        || std::exchange(absence.placed, true)) {
        return;
    }
    auto seen = m_latest;
    cluster::HybridTime present{};
    std::set<cluster::HybridTime> losses;
    for (const auto& other : m_logs) {
        present = std::max(present, other.known);
        for (const auto& item : other.items) {
            const auto* happened = std::get_if<InputRecorded>(&item.what);
            const auto* contact = happened != nullptr
                ? std::get_if<cluster::ContactChanged>(&happened->entry.what)
                : nullptr;
            const auto* message = messageOf(item);
            const bool isContact = contact != nullptr && contact->peer == log.node;
            if (isContact && !contact->up) {
                losses.insert(item.time);
            } else if (isContact || (message != nullptr && message->from == log.node)) {
                seen = std::max(seen, item.time);
            }
        }
    }
    const auto lost = losses.lower_bound(seen);
    absence.time = lost != losses.end() ? *lost : seen.physical != 0 ? present : seen;
    absence.reading = NodeClock::EntryTime(absence.time);
}

/// Assigns a time to the checkpoint before a boot. Such a checkpoint has no time, so by default it
/// is placed at the start of the run. If other nodes report messages from an earlier process of the
/// node, the checkpoint moves to the boot: that process had another disk, so its messages may have
/// the same names as those of the new process.
void InputMerge::assignBootTime(NodeLog& log)
{
    auto& first = log.items.front();
    const auto* joined = std::get_if<NodeJoined>(&first.what);
    if (joined == nullptr || !joined->checkpoint.state.empty() || first.placed) {
        return;
    }
    const auto boot = std::find_if(log.items.begin() + 1, log.items.end(), isArrival);
    const auto isEarlier = [&](const PendingInput& item) {
        const auto* message = messageOf(item);
        return message != nullptr && message->from == log.node && item.time < boot->time;
    };
    if (boot == log.items.end() || std::ranges::none_of(m_logs, [&](const NodeLog& other) {
            return std::ranges::any_of(other.items, isEarlier);
        })) {
        return;
    }
    first.time = boot->time;
    first.reading = boot->reading;
    first.placed = true;
    log.items.push_front({first.time, first.came, first.past,
                          NodeHint{NodeHint::Kind::NewProcess}.toRemark(), first.reading});
}

/// Returns true if the item is a message from a boot that the explorer has not seen yet. Peers can
/// reconnect to a restarted node before the explorer does, and the message then waits for the boot.
bool InputMerge::awaitsRestart(const PendingInput& item, Duration now)
{
    const auto* message = messageOf(item);
    auto* sender = message != nullptr ? find(message->from) : nullptr;
    if (sender == nullptr || sender->awaited == 0 || message->incarnation <= sender->awaited) {
        return false;
    }
    if (now - item.came > m_settings.catchUp) {
        sender->awaited = message->incarnation;
    }
    return message->incarnation > sender->awaited;
}

Duration InputMerge::clockLagOf(const NodeLog& log, const PendingInput& item) const
{
    return item.past && log.hybridAhead ? m_fastest - log.ahead : Duration{};
}

Instant InputMerge::instantOf(const NodeLog& log, const PendingInput& item)
{
    if (item.at) {
        return *item.at;
    }
    const auto time = &item == &log.items.front() ? timeOfNext(log)
                                                  : item.reading.corrected(clockLagOf(log, item));
    // Only a log entry's arrival time limits when it happened. Other inputs may be of any age.
    const bool isEntry = std::holds_alternative<InputRecorded>(item.what);
    return m_clock.at({time, 0}, item.came, item.past,
                      isEntry ? item.delay : std::chrono::years(1));
}

Instant InputMerge::instantReached(const NodeLog& log)
{
    return m_clock.at({log.reached.corrected(), 0}, {}, true);
}

std::int64_t InputMerge::timeOfNext(const NodeLog& log) const
{
    const auto& item = log.items.front();
    const auto behind = clockLagOf(log, item);
    // A checkpoint has no monotonic time to correct its hybrid time with, so use the corrected time
    // of the next entry.
    if (std::holds_alternative<NodeJoined>(item.what) && item.time.physical != 0
        && log.items.size() > 1) {
        const auto& next = log.items[1];
        const auto time = next.reading.corrected(behind);
        if (time != next.time.physical) {
            return time;
        }
    }
    return item.reading.corrected(behind);
}

/// Returns the log whose next input is the earliest by corrected time. Until a node with a slow
/// clock receives a message, it has the earliest hybrid times, even if it started last. So an input
/// of another node goes first if it happened earlier and does not wait for a message's send.
InputMerge::NodeLog& InputMerge::earliestByClock(NodeLog& byHybridTime, const ClusterMirror& world)
{
    auto* best = &byHybridTime;
    auto earliest = timeOfNext(byHybridTime) - clearlyEarlier.count();
    if (earliest < byHybridTime.items.front().time.physical) {
        return byHybridTime;
    }
    for (auto& log : m_logs) {
        if (log.items.empty() || !log.items.front().past) {
            continue;
        }
        const auto* message = messageOf(log.items.front());
        const bool free = message == nullptr
            || (world.isFollowing(message->from) && world.isDeliverable(*message));
        if (const auto time = timeOfNext(log); free && time < earliest) {
            earliest = time;
            best = &log;
            byHybridTime.yielded = true;
        }
    }
    return *best;
}

/// Returns true if the item is a checkpoint or a boot. Both bring a state that the mirror has not
/// computed by replay.
bool InputMerge::isArrival(const PendingInput& item)
{
    const auto* happened = std::get_if<InputRecorded>(&item.what);
    return std::holds_alternative<NodeJoined>(item.what)
        || (happened != nullptr && std::holds_alternative<cluster::Booted>(happened->entry.what));
}

std::vector<NodeId> InputMerge::incompleteNodesAt(const cluster::HybridTime& time,
                                                  const ClusterMirror& world) const
{
    std::vector<NodeId> untold;
    for (const auto& log : m_logs) {
        if (log.known < time || !world.isReachable(log.node)
            || (!log.items.empty() && log.items.front().time < time)) {
            untold.push_back(log.node);
        }
    }
    return untold;
}

std::optional<Input> InputMerge::next(const ClusterMirror& world, Duration now)
{
    auto input = selectNext(world, now);
    if (input) {
        // Clock errors can place an effect slightly before its cause, but the run's time must not
        // go back.
        input->at = std::max(input->at, world.inputTime());
        input->began = std::exchange(m_began, std::nullopt);
    }
    return input;
}

/// Removes and returns the explorer's next own input. Its time is capped at that of the nodes'
/// pending inputs, because a later time would postpone them.
Input InputMerge::popOwn(Duration now)
{
    Input input{.at = m_clock.now(now), .what = std::move(m_own.front())};
    m_own.pop_front();
    for (const auto& log : m_logs) {
        if (m_dated && !log.items.empty()) {
            input.at = std::min(input.at, instantOf(log, log.items.front()));
        } else if (log.isHeard()) {
            input.at = std::min(input.at, m_clock.now(log.heardUntil()));
        }
    }
    return input;
}

std::optional<Input> InputMerge::selectNext(const ClusterMirror& world, Duration now)
{
    if (!m_own.empty() && !isRebuilding()) {
        return popOwn(now);
    }
    for (auto& log : m_logs) {
        log.live = log.live && now - log.lastHeard <= m_settings.silence;
    }
    if (!mayBegin(now) || hasReturningNodes() || (now < m_awaitsUpdateUntil && !isRebuilding())
        || !std::ranges::all_of(m_logs,
                                [&](NodeLog& log) { return assignEndTime(log, world, now); })) {
        m_heldUntil = now;
        return std::nullopt;
    }
    if (isRebuilding()) {
        auto input = selectNextInRebuild(world);
        return input ? std::move(input) : selectNext(world, now);
    }
    NodeLog* best = nullptr;
    for (auto& log : m_logs) {
        if (log.items.empty()) {
            continue;
        }
        assignAbsenceTime(log);
        if (world.incarnation(log.node) == 0) {
            assignBootTime(log);
        }
        const auto& item = log.items.front();
        if (awaitsRestart(item, now)) {
            m_heldUntil = now;
            return std::nullopt;
        }
        const bool earlier = best == nullptr || item.time < best->items.front().time;
        if (earlier && isDue(item, now) && !awaitsSend(item, world, now)) {
            best = &log;
        }
    }
    if (best == nullptr) {
        return std::nullopt;
    }
    return pop(earliestByClock(*best, world), world);
}

Input InputMerge::pop(NodeLog& log, const ClusterMirror& world)
{
    const auto time = timeOfNext(log);
    Input input{log.node, instantOf(log, log.items.front())};
    auto item = std::move(log.items.front());
    log.items.pop_front();
    if (const auto* contact = std::get_if<ReachabilityChanged>(&item.what)) {
        log.absentAt =
            contact->heard ? std::nullopt : std::optional(log.absentAt.value_or(input.at));
    } else if (!std::holds_alternative<Remarked>(item.what)) {
        log.takenAt = input.at;
        m_repeatsJoin = item.at.has_value();
    }
    if (time != 0 && !std::exchange(m_dated, true)) {
        m_began = clampTimestamp(
            time - (std::chrono::abs(m_fastest) < minClockError ? 0 : m_fastest.count()));
    }
    if (m_dated) {
        input.offset = item.offset ? item.offset : std::exchange(log.offset, std::nullopt);
    }
    // If earliestByClock() let other inputs overtake this entry, advance the entry's hybrid time.
    // Otherwise the mirror would treat the entry as reported late.
    auto* happened = std::get_if<InputRecorded>(&item.what);
    if (happened != nullptr && time != item.time.physical
        && Duration(m_latest.physical - time) < clearlyEarlier && log.yielded) {
        happened->entry.time = std::max(item.time, m_latest);
    } else {
        log.yielded = false;
    }
    m_latest = std::max(m_latest, item.time);
    input.past = item.past;
    if (isArrival(item)) {
        input.untold = incompleteNodesAt(item.time, world);
        std::erase(input.untold, log.node);
    }
    input.what = std::move(item.what);
    return input;
}

} // namespace lightcone::real::cluster::mirror
