#include "engine/analysis/requests/bottleneck.h"

#include "engine/analysis/requests/aftermath.h"
#include "engine/describe/value.h"
#include "engine/trace/shed_requests.h"

#include <algorithm>
#include <map>
#include <set>

namespace lightcone::analysis::requests {
namespace {

bool isSameRootResource(const RootCause& one, const RootCause& other)
{
    return one.kind == other.kind
        && (std::minmax(one.node, one.peer) == std::minmax(other.node, other.peer)
            || (one.peer && one.fault == other.fault));
}

bool coversRootCauses(const CauseChain& one, const CauseChain& other)
{
    return std::ranges::all_of(other.rootCauses, [&](const RootCause& theirs) {
        return std::ranges::any_of(
            one.rootCauses, [&](const RootCause& own) { return isSameRootResource(own, theirs); });
    });
}

void collectMessageKeys(const describe::Value& value, std::set<std::string>& keys)
{
    if (!value.exists()) {
        return;
    }
    if (const auto* key = value.findFacet(describe::Facet::Key);
        key != nullptr && key->exists() && key->kind() == describe::ShapeKind::Text) {
        keys.insert(key->asText());
    }
    for (const auto& child : value.children()) {
        collectMessageKeys(child, keys);
    }
}

Bottleneck backOffOf(const PathSegment& retry)
{
    return {Bottleneck::Kind::Retry, isClient(retry.node) ? NodeId{} : retry.node};
}

/// Finds the bottlenecks of one request.
class BottleneckFinder
{
public:
    BottleneckFinder(const trace::Trace& trace, const FaultConditions& conditions)
        : m_trace(trace)
        , m_conditions(conditions)
    {
    }

    Bottleneck ofSegment(const PathSegment& segment)
    {
        using Is = PathSegment::Kind;
        const auto ownRootCause = [&](auto... kinds) -> const RootCause* {
            for (const auto& each : segment.cause ? std::span(segment.cause->rootCauses)
                                                  : std::span<const RootCause>()) {
                if (((each.kind == kinds) || ...) && each.node == segment.node) {
                    return &each;
                }
            }
            return nullptr;
        };
        // A segment can inherit the cause of an earlier failure while it waits for another
        // resource. So only a root cause of the segment's own resource replaces the plain
        // bottleneck.
        const auto ownOr = [&](Bottleneck plain, auto... kinds) {
            const auto* own = ownRootCause(kinds...);
            return own != nullptr ? ofRootCauses(*segment.cause, {*own}) : plain;
        };
        if (segment.kind == Is::ClientQueue) {
            return {Bottleneck::Kind::ClientQueue};
        }
        if (segment.resource == trace::Resource::Cpu && segment.kind != Is::Travel) {
            return ownOr({Bottleneck::Kind::Cpu, segment.node}, RootCause::Kind::SlowCpu);
        }
        if (segment.kind == Is::Disk) {
            return ownOr({Bottleneck::Kind::Disk, segment.node}, RootCause::Kind::SlowDisk);
        }
        if (segment.kind == Is::Work || segment.isBehindWork) {
            return ownOr({segment.isBehindWork ? Bottleneck::Kind::Queue : Bottleneck::Kind::Work,
                          segment.node},
                         RootCause::Kind::Operator, RootCause::Kind::Clock);
        }
        if (segment.kind == Is::Travel) {
            return ownOr(segment.resource == trace::Resource::Uplink
                             ? Bottleneck{Bottleneck::Kind::Uplink, segment.node}
                             : segment.resource == trace::Resource::Link
                             ? Bottleneck{Bottleneck::Kind::Link, segment.node, segment.peer}
                             : Bottleneck{Bottleneck::Kind::Network},
                         RootCause::Kind::Late);
        }
        auto found = ofCause(segment.cause);
        if (found.kind == Bottleneck::Kind::Unknown && segment.kind == Is::Retry) {
            return backOffOf(segment);
        }
        return found;
    }

    Bottleneck ofCause(const CausePtr& cause)
    {
        if (!cause) {
            return {};
        }
        auto rootCauses = cause->rootCauses;
        std::erase_if(rootCauses, [](const RootCause& each) { return each.isIncidental; });
        if (!rootCauses.empty()) {
            return ofRootCauses(*cause, std::move(rootCauses));
        }
        if (const auto* lock = findLockWait(*cause)) {
            return {Bottleneck::Kind::Lock, lock->node, {}, {}, keyOfLock(*lock)};
        }
        for (auto wait = cause->waits.rbegin(); wait != cause->waits.rend(); ++wait) {
            if (!isClient(wait->node) && (wait->row != 0 || !wait->peers.empty())) {
                return {Bottleneck::Kind::Wait, wait->node, {}, prependWait(*wait, {})};
            }
        }
        return {};
    }

    /// Returns the member that was down or paused for the longest part of the segment, and the
    /// length of that part. Applies only to the time before a real node read the request, which is
    /// known only from the request's age.
    [[nodiscard]] std::pair<NodeId, Duration> stoppedDuring(const PathSegment& segment) const
    {
        std::pair<NodeId, Duration> longest;
        if (segment.kind != PathSegment::Kind::Unknown || !isClient(segment.node)
            || trace::capabilitiesOf(m_trace.about()).seesStart) {
            return longest;
        }
        for (const auto& member : m_trace.about().members) {
            Duration stopped{};
            for (const auto kind : {FaultCondition::Kind::Down, FaultCondition::Kind::Paused}) {
                for (const auto& each :
                     m_conditions.during(segment.from, segment.to, kind, member.id)) {
                    stopped += std::min(each.to, segment.to) - std::max(each.from, segment.from);
                }
            }
            if (stopped > longest.second) {
                longest = {member.id, std::min(stopped, segment.length())};
            }
        }
        return longest;
    }

    [[nodiscard]] const Wait* findLockWait(const CauseChain& cause) const
    {
        const auto& rows = m_trace.about().card.pictures.waits;
        const auto found = std::ranges::find_if(cause.waits, [&](const Wait& wait) {
            return wait.row > 0 && wait.row <= rows.size() && rows[wait.row - 1].isLock;
        });
        return found != cause.waits.end() ? &*found : nullptr;
    }

private:
    [[nodiscard]] Bottleneck ofRootCauses(const CauseChain& whole,
                                          std::vector<RootCause> rootCauses) const
    {
        if (rootCauses.size() == 1 && rootCauses.front().isOverload() && rootCauses.front().evidence
            && trace::capabilitiesOf(m_trace.about()).seesStart) {
            return ofOverflow(rootCauses.front());
        }
        CauseChain cause{{}, std::move(rootCauses)};
        for (const auto* waits : {&whole.waits, &whole.beliefs}) {
            std::ranges::copy_if(*waits, std::back_inserter(cause.beliefs),
                                 [&](const Wait& wait) { return cause.isOperatorAction(wait); });
        }
        return {
            Bottleneck::Kind::RootCauses, {}, {}, std::make_shared<CauseChain>(std::move(cause))};
    }

    /// Returns the resource that made a node drop a message for lack of capacity. A simulated node
    /// drops new work if its CPU or its uplink has a backlog. A real node does not report which
    /// resource filled its queue.
    [[nodiscard]] Bottleneck ofOverflow(const RootCause& overflow) const
    {
        const auto node = overflow.node;
        const auto at = m_trace[overflow.evidence].at;
        if (const auto slow = m_conditions.during(at, at, FaultCondition::Kind::SlowCpu, node);
            !slow.empty()) {
            return {
                Bottleneck::Kind::RootCauses,
                {},
                {},
                causeOf(
                    {RootCause::Kind::SlowCpu, node, {}, slow.back().fault, slow.back().event})};
        }
        if (trace::shedResourceOf(m_trace, overflow.evidence) == trace::Resource::None) {
            return {Bottleneck::Kind::RootCauses, {}, {}, causeOf(overflow)};
        }
        for (const auto& busy : trace::utilisationAt(m_trace, overflow.evidence)) {
            if (busy.node == node && busy.resource == trace::Resource::Uplink) {
                return {Bottleneck::Kind::Uplink, node};
            }
            if (busy.node == node && busy.resource == trace::Resource::Cpu) {
                break;
            }
        }
        return {Bottleneck::Kind::Cpu, node, {}, causeOf(overflow)};
    }

    /// Returns the key that a lock wait is for. The key is known if the waiter's own message
    /// contains exactly one key. A wait that is marked again because the lock has a new holder
    /// keeps its key.
    std::string keyOfLock(const Wait& wait)
    {
        auto& key = m_lockKeys[{wait.node, wait.subject}];
        if (!wait.step || !m_trace[wait.step].payload) {
            return key;
        }
        const auto message = m_trace[wait.step].payload->describe();
        const auto* owner = message.exists() ? message.findFacet(describe::Facet::Epoch) : nullptr;
        if (owner != nullptr && owner->exists() && owner->kind() == describe::ShapeKind::UInt
            && owner->asUInt() == wait.subject) {
            std::set<std::string> keys;
            collectMessageKeys(message, keys);
            key = keys.size() == 1 ? *keys.begin() : "";
        }
        return key;
    }

    const trace::Trace& m_trace;
    const FaultConditions& m_conditions;
    std::map<std::pair<NodeId, std::uint64_t>, std::string> m_lockKeys; ///< by node and waiter
};

} // namespace

bool Bottleneck::isSameResource(const Bottleneck& other) const
{
    if (kind != other.kind || node != other.node || peer != other.peer) {
        return false;
    }
    return kind == Kind::RootCauses
        ? coversRootCauses(*cause, *other.cause) && coversRootCauses(*other.cause, *cause)
        : kind != Kind::Wait || cause->waits.front().row == other.cause->waits.front().row;
}

void Bottleneck::merge(const Bottleneck& other)
{
    if (!cause || !other.cause) {
        cause = cause ? cause : other.cause;
        return;
    }
    for (const auto& theirs : other.cause->rootCauses) {
        const auto isKnown = [&](const RootCause& own) {
            return own.kind == theirs.kind && own.node == theirs.node && own.peer == theirs.peer;
        };
        if (std::ranges::none_of(cause->rootCauses, isKnown)) {
            auto both = std::make_shared<CauseChain>(*cause);
            both->rootCauses.push_back(theirs);
            cause = std::move(both);
        }
    }
    for (const auto& wait : other.cause->waits) {
        for (const auto awaited : wait.peers) {
            if (!std::ranges::contains(cause->waits.front().peers, awaited)) {
                auto both = std::make_shared<CauseChain>(*cause);
                both->waits.front().peers.push_back(awaited);
                cause = std::move(both);
            }
        }
    }
}

RequestBottlenecks bottlenecksOf(const CriticalPath& path, const CausePtr& failure,
                                 bool hasTimedOut, const trace::Trace& trace,
                                 const FaultConditions& conditions)
{
    using Share = RequestBottlenecks::Share;
    BottleneckFinder finder(trace, conditions);
    RequestBottlenecks found;
    const auto add = [&](Bottleneck bottleneck, Duration time) {
        const auto same = std::ranges::find_if(found.waits, [&](const Share& each) {
            return each.bottleneck.isSameResource(bottleneck)
                && each.bottleneck.key == bottleneck.key;
        });
        if (same == found.waits.end()) {
            found.waits.push_back({std::move(bottleneck), time});
        } else {
            same->bottleneck.merge(bottleneck);
            same->time += time;
        }
    };
    for (const auto& segment : path.segments) {
        if (const auto [node, time] = finder.stoppedDuring(segment); node) {
            add({Bottleneck::Kind::Unread, node}, time);
            if (time < segment.length()) {
                add({}, segment.length() - time);
            }
            continue;
        }
        // After the repair, only a back-off or a client's timeout delays the next attempt.
        const bool awaitsRetry = segment.kind == PathSegment::Kind::Retry
            || (segment.kind == PathSegment::Kind::Silence && isClient(segment.node));
        const auto repaired = awaitsRetry ? aftermathBeginOf(segment, conditions) : segment.to;
        if (repaired > segment.from || repaired == segment.to) {
            add(finder.ofSegment(segment), repaired - segment.from);
        }
        if (repaired < segment.to) {
            add(backOffOf(segment), segment.to - repaired);
        }
    }
    std::ranges::stable_sort(found.waits, std::greater(), &Share::time);
    found.waits.shrink_to_fit();
    const bool hasMetFault = std::ranges::any_of(found.waits, [](const Share& each) {
        return each.bottleneck.kind == Bottleneck::Kind::RootCauses;
    });
    const auto largest = std::ranges::find_if(found.waits, [&](const Share& each) {
        return each.bottleneck.kind != Bottleneck::Kind::ClientQueue
            && (each.bottleneck.kind != Bottleneck::Kind::Retry || !hasMetFault);
    });
    if (hasTimedOut && largest != found.waits.end()) {
        found.failure = largest->bottleneck;
    } else {
        found.failure = finder.ofCause(failure);
        found.failedAtLock = hasRootCauses(failure) && finder.findLockWait(*failure) != nullptr;
    }
    return found;
}

} // namespace lightcone::analysis::requests
