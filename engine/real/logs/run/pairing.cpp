#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <tuple>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

/// Sends and receipts that may be paired with each other. Each list is in the order of insertion.
struct EndGroup
{
    std::vector<EventRef> sends;
    std::vector<EventRef> receipts;
    bool lossy = false;
};

bool isLoose(const DraftEvent& entry)
{
    return entry.kind == Kind::Send ? !entry.received : entry.kind == Kind::Deliver && !entry.cause;
}

void joinEnds(const RunDraft& runDraft, EventRef send, EventRef receipt)
{
    runDraft[receipt].cause = send;
    runDraft[send].received = true;
}

void pairInOrder(const RunDraft& runDraft, const EndGroup& group)
{
    for (std::size_t i = 0; i < std::min(group.sends.size(), group.receipts.size()); ++i) {
        joinEnds(runDraft, group.sends[i], group.receipts[i]);
    }
}

void pairWithNewest(const RunDraft& runDraft, const EndGroup& group)
{
    const auto precedes = [&](EventRef send, EventRef receipt) {
        const auto& end = runDraft[receipt];
        const bool sameFile = runDraft[send].location.input == end.location.input;
        return !runDraft.archive->hasTimes || (sameFile && runDraft.oneClock)
            ? send < receipt
            : runDraft[send].stamp < end.stamp + Duration(std::max(end.resolution, 1U));
    };
    std::vector<EventRef> underWay;
    auto next = group.sends.begin();
    for (const auto receipt : group.receipts) {
        for (; next != group.sends.end() && precedes(*next, receipt); ++next) {
            underWay.push_back(*next);
        }
        if (!underWay.empty()) {
            joinEnds(runDraft, underWay.back(), receipt);
            underWay.pop_back();
        }
    }
}

/// Pairs the unpaired sends and receipts that have the same key. `bySender` and `byReceiver` select
/// which nodes must match too.
void pairBy(const RunDraft& runDraft, bool bySender, bool byReceiver)
{
    using Key = std::tuple<std::uint32_t, NodeId, NodeId>;
    std::vector<std::pair<Key, std::uint32_t>> ends; // each key with its index in unpairedEnds
    for (std::uint32_t i = 0; i < runDraft.unpairedEnds.size(); ++i) {
        const auto& end = runDraft.unpairedEnds[i];
        const auto& entry = runDraft[end.event];
        const bool sends = entry.kind == Kind::Send;
        // Take an end only in the pass that compares its peer. An end without a peer is taken only
        // in a pass that ignores the peer.
        const bool compared = sends ? byReceiver : bySender;
        if (isLoose(entry) && compared == static_cast<bool>(entry.peer)
            && (end.key != 0 || bySender || byReceiver)) {
            const auto from = sends ? entry.node : entry.peer;
            const auto to = sends ? entry.peer : entry.node;
            ends.push_back({{end.key, bySender ? from : NodeId(), byReceiver ? to : NodeId()}, i});
        }
    }
    std::sort(ends.begin(), ends.end());
    EndGroup group;
    for (std::size_t i = 0; i < ends.size(); ++i) {
        const auto& end = runDraft.unpairedEnds[ends[i].second];
        (runDraft[end.event].kind == Kind::Send ? group.sends : group.receipts)
            .push_back(end.event);
        group.lossy |= end.lossy;
        if (i + 1 < ends.size() && ends[i + 1].first == ends[i].first) {
            continue;
        }
        // If no message was lost, FIFO order is more reliable than the clocks of different nodes.
        const bool whole = group.sends.size() == group.receipts.size() && !runDraft.oneClock;
        const bool comparable = runDraft.oneClock || runDraft.archive->hasTimes;
        (group.lossy && !whole && comparable ? pairWithNewest : pairInOrder)(runDraft, group);
        group.sends.clear();
        group.receipts.clear();
        group.lossy = false;
    }
}

/// Treats a send without a receiver as a broadcast: copies the send for each further receipt with
/// the same key.
void copyBroadcasts(RunDraft& runDraft)
{
    std::unordered_map<std::uint32_t, EventRef> broadcasts; // EventRef {} if sends share the key
    for (const auto& end : runDraft.unpairedEnds) {
        if (end.key != 0 && runDraft[end.event].kind == Kind::Send && !runDraft[end.event].peer) {
            const auto known = broadcasts.emplace(end.key, end.event);
            known.first->second = known.second ? end.event : EventRef();
        }
    }
    for (const auto& end : runDraft.unpairedEnds) {
        const auto& receipt = runDraft[end.event];
        const auto found = receipt.kind == Kind::Deliver && !receipt.cause
            ? broadcasts.find(end.key)
            : broadcasts.end();
        const auto send = found != broadcasts.end() ? found->second : EventRef();
        if (!send || (receipt.peer && receipt.peer != runDraft[send].node)) {
            continue;
        }
        if (const auto copy = runDraft.add(runDraft[send])) {
            runDraft.link(copy, send);
            joinEnds(runDraft, copy, end.event);
        }
    }
}

} // namespace

void pairMessages(RunDraft& runDraft)
{
    pairBy(runDraft, true, true);
    if (std::ranges::any_of(runDraft.unpairedEnds,
                            [&](auto end) { return !runDraft[end.event].peer; })) {
        pairBy(runDraft, false, true);
        pairBy(runDraft, true, false);
        pairBy(runDraft, false, false);
        copyBroadcasts(runDraft);
    }
    std::vector<bool> isReceived(runDraft.messageKeys.size());
    for (const auto& end : runDraft.unpairedEnds) {
        auto& entry = runDraft[end.event];
        isReceived[end.key] = isReceived[end.key] || entry.kind == Kind::Deliver;
        if (entry.kind == Kind::Deliver && entry.cause) {
            auto& send = runDraft[entry.cause];
            send.peer = entry.node;
            entry.peer = send.node;
            send.inferred = entry.inferred = send.inferred || entry.inferred;
            entry.request = entry.request ? entry.request : send.request;
        }
    }
    for (const auto& end : runDraft.unpairedEnds) {
        auto& entry = runDraft[end.event];
        entry.arrives |= end.lossy && !isReceived[end.key];
        if (!entry.peer || !entry.node) {
            entry.kind = Kind::Note;
            entry.detail = 0;
            entry.content = {};
            entry.inferred = false;
        }
    }
    runDraft.unpairedEnds = {};
}

} // namespace lightcone::real::logs
