#include "engine/explain/incidents/breakdown.h"

#include "engine/explain/episodes/request_tracker.h"

#include <algorithm>
#include <map>

namespace lightcone::explain::incidents {

namespace {

using analysis::requests::Bottleneck;
using analysis::requests::Outcome;
using analysis::requests::Request;
using RequestList = std::vector<const Request*>;

/// Sums amounts by cause, and keeps the best examples of each.
class ShareAccumulator
{
public:
    /// A request with a higher `rank` is the better example.
    void add(CauseShare part, const Request& request, std::int64_t rank)
    {
        const auto key = std::exchange(part.bottleneck.key, {});
        // Limit the groups, because a user's program can give a different reason in each response.
        constexpr std::size_t maxGroups = 64;
        if (m_groups.size() >= maxGroups) {
            part.response.clear();
        }
        auto group = std::ranges::find_if(m_groups, [&](const Group& each) {
            const auto& own = each.all.share;
            return own.outcome == part.outcome && own.failure == part.failure
                && own.isAtLock == part.isAtLock && own.response == part.response
                && own.bottleneck.isSameResource(part.bottleneck);
        });
        group = group != m_groups.end() ? group : m_groups.emplace(group);
        group->all.add(part, request, rank);
        if (part.bottleneck.kind == Bottleneck::Kind::Lock) {
            group->byKey[key].add(part, request, rank);
        }
    }

    /// Returns the shares, the largest first. A key that accounts for more than half of a node's
    /// lock waits gets a separate share.
    [[nodiscard]] std::vector<CauseShare> shares() const
    {
        std::vector<CauseShare> all;
        for (const auto& group : m_groups) {
            auto rest = group.all.share;
            for (const auto& [key, sum] : group.byKey) {
                if (key.empty() || 2 * sum.share.amount <= group.all.share.amount) {
                    continue;
                }
                all.emplace_back(sum.share).bottleneck.key = key;
                rest.amount -= sum.share.amount;
                for (const auto& [otherKey, other] : group.byKey) {
                    rest.examples = otherKey != key ? other.share.examples : rest.examples;
                }
            }
            if (rest.amount > 0) {
                all.push_back(std::move(rest));
            }
        }
        std::ranges::stable_sort(all, std::greater(), &CauseShare::amount);
        return all;
    }

private:
    struct Sum
    {
        CauseShare share{};
        std::vector<std::int64_t> ranks{}; ///< the ranks of share.examples

        void add(const CauseShare& part, const Request& request, std::int64_t rank)
        {
            if (share.amount == 0) {
                share = part;
                ranks.clear();
            } else {
                share.amount += part.amount;
                share.bottleneck.merge(part.bottleneck);
            }
            const auto place =
                std::ranges::upper_bound(ranks, rank, std::greater()) - ranks.begin();
            // A request that is still queued has no name yet, so it cannot be an example.
            if (request.begin && std::cmp_less(place, CauseShare::maxExamples)
                && !std::ranges::contains(share.examples, request.number, &Request::number)) {
                ranks.insert(ranks.begin() + place, rank);
                share.examples.insert(share.examples.begin() + place, request);
                ranks.resize(std::min(ranks.size(), CauseShare::maxExamples));
                share.examples.resize(ranks.size());
            }
        }
    };
    struct Group
    {
        Sum all{};
        std::map<std::string, Sum> byKey{};
    };

    std::vector<Group> m_groups;
};

/// Returns, for each request, its share of the time that slow requests waited for a free client. At
/// each instant, the queueing is divided equally among the requests that occupy a client.
std::vector<double> queueingBehind(const RequestList& all, Duration slowAfter, Instant now)
{
    struct Change
    {
        Instant at{};
        std::size_t request = 0;
        int queued = 0;
        int busy = 0;
    };
    std::vector<Change> changes;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto& request = *all[i];
        const auto end = request.submittedAt + request.latency(now);
        const auto begun = request.begin ? request.begun : end;
        if (begun > request.submittedAt && request.latency(now) > slowAfter) {
            changes.push_back({request.submittedAt, i, 1, 0});
            changes.push_back({begun, i, -1, 0});
        }
        if (end > begun) {
            changes.push_back({begun, i, 0, 1});
            changes.push_back({end, i, 0, -1});
        }
    }
    std::ranges::sort(changes, {}, &Change::at);
    std::vector<double> times(all.size());
    double perClient = 0;
    Change state;
    for (const auto& change : changes) {
        if (state.busy > 0) {
            perClient +=
                static_cast<double>((change.at - state.at).count()) * state.queued / state.busy;
        }
        times[change.request] -= change.busy * perClient;
        state = {change.at, 0, state.queued + change.queued, state.busy + change.busy};
    }
    return times;
}

/// Returns true if the bottleneck can be blamed for the queue of requests behind it. If the clients
/// only waited for ordinary messages, syncs and work, the cause is that there were too few clients.
bool explainsQueueing(const Bottleneck& bottleneck)
{
    return bottleneck.kind != Bottleneck::Kind::Network && bottleneck.kind != Bottleneck::Kind::Disk
        && bottleneck.kind != Bottleneck::Kind::Work
        && bottleneck.kind != Bottleneck::Kind::Unknown;
}

void addWaitShares(Breakdown& breakdown, const analysis::requests::RequestAnalysis& facts,
                   const RequestList& all, Duration slowAfter, Instant now)
{
    const auto queueing = queueingBehind(all, slowAfter, now);
    ShareAccumulator sums;
    std::int64_t attributed = 0;
    const Request* longestQueued = nullptr;
    const auto queueTimeOf = [](const Request* each) {
        return each != nullptr && each->begin ? each->begun - each->submittedAt : Duration::zero();
    };
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto& request = *all[i];
        const auto latency = request.latency(now);
        if (latency <= slowAfter) {
            continue;
        }
        breakdown.total += latency;
        breakdown.longestWait = std::max(breakdown.longestWait, latency);
        if (longestQueued == nullptr || queueTimeOf(&request) > queueTimeOf(longestQueued)) {
            longestQueued = &request;
        }
        const auto served = latency - queueTimeOf(&request);
        if (!request.begin || served <= Duration::zero()) {
            continue;
        }
        const auto bottlenecks = facts.bottlenecksOf(request, now);
        for (const auto& [bottleneck, time] : bottlenecks->waits) {
            if (bottleneck.kind == Bottleneck::Kind::ClientQueue) {
                continue;
            }
            const auto behind = explainsQueueing(bottleneck) ? queueing[i]
                    * static_cast<double>(time.count()) / static_cast<double>(served.count())
                                                             : 0;
            const auto amount = time.count() + static_cast<std::int64_t>(behind);
            attributed += amount;
            sums.add({.bottleneck = bottleneck, .amount = amount}, request, time.count());
        }
    }
    if (longestQueued != nullptr && breakdown.total.count() > attributed) {
        sums.add({.bottleneck = {Bottleneck::Kind::ClientQueue},
                  .amount = breakdown.total.count() - attributed},
                 *longestQueued, 0);
    }
    breakdown.waits = sums.shares();
}

/// Returns the clients that were blocked while others were not, if they account for most of the
/// waiting. Picks the group that maximises its size times its shortest wait, not counting the
/// outage.
std::optional<BlockedClients> blockedClientsOf(const RequestList& all, const Breakdown& breakdown,
                                               const ImpactRange& range, Duration outage,
                                               Instant now)
{
    std::map<NodeId, Duration> longest;
    for (const auto* request : all) {
        if (request->begin) {
            auto& wait = longest[request->id.client];
            wait = std::max(wait, request->latency(now));
        }
    }
    std::vector<Duration> waits;
    for (const auto& each : longest) {
        waits.push_back(each.second);
    }
    std::ranges::sort(waits, std::greater());
    BlockedClients best{.of = waits.size()};
    Duration lost{};
    for (std::size_t i = 0; i < waits.size() && waits[i] > range.slowAfter; ++i) {
        if (const auto time = static_cast<std::int64_t>(i + 1) * (waits[i] - outage); time > lost) {
            lost = time;
            best = {i + 1, waits.size(), waits[i]};
        }
    }
    return best.count < best.of && 2 * lost > breakdown.total ? std::optional(best) : std::nullopt;
}

std::vector<CauseShare> failureSharesOf(const analysis::requests::RequestAnalysis& facts,
                                        const ImpactRange& range)
{
    const auto& requests = facts.requests();
    ShareAccumulator sums;
    for (const auto index : analysis::metrics::endedBetween(requests, range.from, range.to)) {
        const auto& request = requests.all()[index];
        if (request.outcome == Outcome::Succeeded
            && (facts.staleReads() == 0 || !facts.impactOf(request, {}).isStale)) {
            continue;
        }
        const auto found = facts.bottlenecksOf(request, {});
        const bool needsResponse =
            request.outcome == Outcome::Refused && found->failure.kind == Bottleneck::Kind::Unknown;
        sums.add({found->failure, request.outcome, request.failure, found->failedAtLock,
                  needsResponse ? episodes::reasonOfRefusal(facts.trace()[request.end]) : "", 1},
                 request, 0);
    }
    auto shares = sums.shares();
    std::ranges::stable_sort(shares, {}, [](const CauseShare& each) {
        return each.outcome == Outcome::Failed && each.bottleneck.isDecision();
    });
    return shares;
}

} // namespace

std::vector<const Request*> requestsInProgress(const analysis::requests::RequestTracker& requests,
                                               const ImpactRange& range)
{
    RequestList all;
    for (const auto& request : requests.all()) {
        if (request.submittedAt - requests.maxAge() > range.to) {
            break;
        }
        if (request.submittedAt <= range.to
            && (request.isOpen() ? isAwaited(requests, request) : request.ended >= range.from)) {
            all.push_back(&request);
        }
    }
    return all;
}

Breakdown breakdownOf(const analysis::requests::RequestAnalysis& facts, const ImpactRange& range,
                      Duration outage, Instant now)
{
    const auto all = requestsInProgress(facts.requests(), range);
    Breakdown breakdown{.failures = failureSharesOf(facts, range)};
    addWaitShares(breakdown, facts, all, range.slowAfter, now);
    breakdown.blocked = blockedClientsOf(all, breakdown, range, outage, now);
    return breakdown;
}

} // namespace lightcone::explain::incidents
