#include "engine/real/logs/run/draft.h"

#include <algorithm>
#include <tuple>

namespace lightcone::real::logs {
namespace {

using trace::Kind;

/// The ends that may belong together, each kind in the order of adding.
struct EndGroup
{
    std::vector<Mark> sends;
    std::vector<Mark> receipts;
    bool lossy = false;
};

bool isLoose(const Entry& entry)
{
    return entry.kind == Kind::Send ? !entry.received : entry.kind == Kind::Deliver && !entry.cause;
}

void joinEnds(const Draft& draft, Mark send, Mark receipt)
{
    draft[receipt].cause = send;
    draft[send].received = true;
}

void pairInOrder(const Draft& draft, const EndGroup& group)
{
    for (std::size_t i = 0; i < std::min(group.sends.size(), group.receipts.size()); ++i) {
        joinEnds(draft, group.sends[i], group.receipts[i]);
    }
}

void pairWithNewest(const Draft& draft, const EndGroup& group)
{
    const auto precedes = [&](Mark send, Mark receipt) {
        const auto& end = draft[receipt];
        const bool sameFile = draft[send].location.input == end.location.input;
        return !draft.archive->hasTimes || (sameFile && draft.oneClock)
            ? send < receipt
            : draft[send].stamp < end.stamp + Duration(std::max(end.grain, 1U));
    };
    std::vector<Mark> underWay;
    auto next = group.sends.begin();
    for (const auto receipt : group.receipts) {
        for (; next != group.sends.end() && precedes(*next, receipt); ++next) {
            underWay.push_back(*next);
        }
        if (!underWay.empty()) {
            joinEnds(draft, underWay.back(), receipt);
            underWay.pop_back();
        }
    }
}

/// Pairs the loose ends that agree in their key, and in the nodes that are compared.
void pairBy(const Draft& draft, bool bySender, bool byReceiver)
{
    using Key = std::tuple<std::uint32_t, NodeId, NodeId>;
    std::vector<std::pair<Key, std::uint32_t>> ends; // with the index in looseEnds
    for (std::uint32_t i = 0; i < draft.looseEnds.size(); ++i) {
        const auto& end = draft.looseEnds[i];
        const auto& entry = draft[end.mark];
        const bool sends = entry.kind == Kind::Send;
        // A node that is not compared must not be named by the other end.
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
        const auto& end = draft.looseEnds[ends[i].second];
        (draft[end.mark].kind == Kind::Send ? group.sends : group.receipts).push_back(end.mark);
        group.lossy |= end.lossy;
        if (i + 1 < ends.size() && ends[i + 1].first == ends[i].first) {
            continue;
        }
        // If nothing was lost, the order says more than clocks that may disagree.
        const bool whole = group.sends.size() == group.receipts.size() && !draft.oneClock;
        const bool comparable = draft.oneClock || draft.archive->hasTimes;
        (group.lossy && !whole && comparable ? pairWithNewest : pairInOrder)(draft, group);
        group.sends.clear();
        group.receipts.clear();
        group.lossy = false;
    }
}

/// A send that names no receiver gets a copy for each further receipt of its key.
void copyBroadcasts(Draft& draft)
{
    std::unordered_map<std::uint32_t, Mark> broadcasts; // none: the key is not unique
    for (const auto& end : draft.looseEnds) {
        if (end.key != 0 && draft[end.mark].kind == Kind::Send && !draft[end.mark].peer) {
            const auto known = broadcasts.emplace(end.key, end.mark);
            known.first->second = known.second ? end.mark : Mark();
        }
    }
    for (const auto& end : draft.looseEnds) {
        const auto& receipt = draft[end.mark];
        const auto found = receipt.kind == Kind::Deliver && !receipt.cause
            ? broadcasts.find(end.key)
            : broadcasts.end();
        const auto send = found != broadcasts.end() ? found->second : Mark();
        if (!send || (receipt.peer && receipt.peer != draft[send].node)) {
            continue;
        }
        if (const auto copy = draft.add(draft[send])) {
            draft.link(copy, send);
            joinEnds(draft, copy, end.mark);
        }
    }
}

} // namespace

void pairMessages(Draft& draft)
{
    pairBy(draft, true, true);
    if (std::ranges::any_of(draft.looseEnds, [&](auto end) { return !draft[end.mark].peer; })) {
        pairBy(draft, false, true);
        pairBy(draft, true, false);
        pairBy(draft, false, false);
        copyBroadcasts(draft);
    }
    std::vector<bool> isReceived(draft.messageKeys.size());
    for (const auto& end : draft.looseEnds) {
        auto& entry = draft[end.mark];
        isReceived[end.key] = isReceived[end.key] || entry.kind == Kind::Deliver;
        if (entry.kind == Kind::Deliver && entry.cause) {
            auto& send = draft[entry.cause];
            send.peer = entry.node;
            entry.peer = send.node;
            send.inferred = entry.inferred = send.inferred || entry.inferred;
            entry.request = entry.request ? entry.request : send.request;
        }
    }
    for (const auto& end : draft.looseEnds) {
        auto& entry = draft[end.mark];
        entry.arrives |= end.lossy && !isReceived[end.key];
        if (!entry.peer || !entry.node) {
            entry.kind = Kind::Note;
            entry.detail = 0;
            entry.content = {};
            entry.inferred = false;
        }
    }
    draft.looseEnds = {};
}

} // namespace lightcone::real::logs
