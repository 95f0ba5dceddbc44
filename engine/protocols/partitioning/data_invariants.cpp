#include "engine/protocols/partitioning/history.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>

// Invariants of client data: fresh reads, complete scans, and writes that take effect only once.
namespace lightcone::protocols::partitioning {
namespace {

class FreshReads
{
public:
    static constexpr bool needsWholeRun = true;

    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (observation.event == std::exchange(m_lastChecked, observation.event) || !step.there()) {
            return verdict;
        }
        m_history.observe(step, observation.event);
        step.forEachSent<Done>([&](NodeId, const Done& done) {
            const auto* asked = m_history.find(done.request);
            if (asked == nullptr || !asked->operation || verdict) {
                return;
            }
            const auto claim = observedValueOf(*asked->operation, done.result);
            const auto& key = kv::keyOf(*asked->operation);
            const auto& history = m_history.history(key);
            if (claim && !history.allows(*claim, asked->begun)) {
                verdict =
                    fmt::format("{} answers that {} holds {}, but {} was acknowledged", step.name(),
                                key, claim->text(), history.valueBefore(asked->begun));
            }
        });
        return verdict;
    }

    void addTo(Hasher& hasher) const { node::addFingerprint(hasher, m_history); }
    [[nodiscard]] const std::vector<node::Loss>& losses() const { return m_history.losses(); }

private:
    ClientHistory m_history;
    EventId m_lastChecked{}; ///< the last step that was checked, so that no step is checked twice
};

/// Checks that a scan returns each key once, with a value that the key had at some moment since the
/// scan began.
class WholeScans
{
public:
    static constexpr bool needsWholeRun = true;

    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        m_history.observe(step);
        step.forEachReply<Found>([&](RequestId id, const Found& found) {
            const auto* asked = m_history.find(id);
            if (asked != nullptr && asked->query && !verdict) {
                verdict = checkScan(step, *asked, found);
            }
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_history); }

private:
    Verdict checkScan(const Step& step, const ClientHistory::Invocation& asked,
                      const Found& found) const
    {
        const auto cell =
            std::ranges::adjacent_find(found.cells, std::greater_equal<>(), &Cell::key);
        if (cell != found.cells.end()) {
            return fmt::format("{}'s scan has {} {}", step.name(), cell->key,
                               cell->key == std::next(cell)->key ? "twice" : "out of order");
        }
        for (const auto& [key, history] : m_history.keys()) {
            if (!queryIncludes(*asked.query, key)) {
                continue;
            }
            const auto claim = observedValueOf(found, key);
            if (!history.allows(claim, asked.begun)) {
                return fmt::format("{}'s scan says that {} holds {}, but {} was acknowledged "
                                   "before it began",
                                   step.name(), key, claim.text(),
                                   history.valueBefore(asked.begun));
            }
        }
        return std::nullopt;
    }

    ClientHistory m_history;
};

/// Checks that a write takes effect only once, even if its shard moves away and comes back.
class OnceOnly
{
public:
    static constexpr bool needsWholeRun = true;

    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        if (step.restarted()) {
            forgetUnsynced(step);
        }
        step.forEachWritten<TakeOver>([&](const TakeOver& write) {
            // Forget the executions in the lost shard, because their retries are executed again.
            // Select them by key, not by shard id, because splits and merges change a key's shard.
            const SpanView lost{write.grant.begin, write.grant.end};
            std::erase_if(m_executed, [&](const auto& each) {
                const auto point = step.machine().placement().pointOf(each.second.key);
                return point && lost.contains(*point);
            });
        });
        step.forEachWritten<Execute>([&](const Execute& write) {
            const Execution now{step.node(), write.shard,
                                step.machine().holdings().shards.at(write.shard).epoch,
                                kv::keyOf(write.operation)};
            const auto [known, isNew] = m_executed.emplace(write.request, now);
            if (!isNew && !verdict) {
                const auto& before = known->second;
                verdict = fmt::format("{} executes operation {} of c{} in shard {}, which {} has "
                                      "executed in shard {}",
                                      step.name(), write.request.sequence,
                                      write.request.client.value - firstClient, write.shard,
                                      step.name(before.node), before.shard);
            }
            forgetOld(write.request);
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_executed); }

private:
    struct Execution
    {
        NodeId node{};
        ShardId shard = 0;
        Epoch epoch = 0; ///< the shard's epoch at the time of the execution
        std::string key{};
    };

    static constexpr std::uint32_t maxKept = 64; ///< operations remembered for each client

    void forgetOld(RequestId newest)
    {
        if (newest.sequence > maxKept) {
            m_executed.erase(m_executed.lower_bound({newest.client, 0}),
                             m_executed.lower_bound({newest.client, newest.sequence - maxKept}));
        }
    }

    /// Forgets the executions that had not reached the disk before the node crashed.
    void forgetUnsynced(const Step& step)
    {
        const auto& shards = step.disk().holdings.shards;
        std::erase_if(m_executed, [&](const auto& each) {
            const auto& [request, executed] = each;
            if (executed.node != step.node()) {
                return false;
            }
            const auto held = shards.find(executed.shard);
            if (held == shards.end() || held->second.epoch < executed.epoch) {
                return true; // Even this node's ownership of the shard had not reached the disk.
            }
            const auto& shard = held->second;
            if (shard.epoch > executed.epoch || shard.standing != Standing::Owned) {
                // A later change of the shard is on disk, so the execution is on disk too.
                return false;
            }
            const auto session = shard.sessions.find(request.client);
            return session == shard.sessions.end() || session->second.sequence < request.sequence;
        });
    }

    std::map<RequestId, Execution> m_executed;
};

/// Checks that the new owner has everything that the old owner had when it handed the shard over.
class NothingLost
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        const auto& shards = step.machine().holdings().shards;
        step.forEachSent<Copy>([&](NodeId, const Copy& piece) {
            const auto held = shards.find(piece.shard);
            if (piece.last && held != shards.end()) {
                m_handed[piece.shard] = {piece.number, held->second.entries};
            }
        });
        step.forEachWritten<Adopt>([&](const Adopt& write) {
            const auto handed = m_handed.find(write.piece.shard);
            if (handed != m_handed.end() && handed->second.number == write.piece.number
                && !verdict) {
                verdict = compare(step, write.piece, handed->second.entries);
            }
        });
        const auto inside = [&](ShardId id) {
            const auto held = shards.find(id);
            for (const auto& [key, value] : held->second.entries) {
                const auto point = step.machine().placement().pointOf(key);
                if (!verdict && (!point || !held->second.span().contains(*point))) {
                    verdict = fmt::format("{} keeps {} in shard {}, which holds {}", step.name(),
                                          key, id, textOf(held->second.span()));
                }
            }
        };
        step.forEachWritten<Adopt>([&](const Adopt& write) { inside(write.piece.shard); });
        step.forEachWritten<CutShard>([&](const CutShard& write) {
            inside(write.shard);
            if (!write.at.empty()) {
                inside(write.into);
            }
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_handed); }

private:
    struct HandedOverShard
    {
        Epoch number = 0;
        kv::Entries entries{};
    };

    /// Compares the adopted shard with the entries that the old owner handed over. Skips the keys
    /// that were written in the same step, by requests that had been waiting for the shard.
    static Verdict compare(const Step& step, const Copy& piece, const kv::Entries& before)
    {
        std::set<std::string> written;
        step.forEachWritten<Execute>(
            [&](const Execute& write) { written.insert(kv::keyOf(write.operation)); });
        const auto& now = step.machine().holdings().shards.at(piece.shard).entries;
        for (const auto& [key, value] : before) {
            const auto* kept = now.find(key);
            if ((kept == nullptr || *kept != value) && !written.contains(key)) {
                return fmt::format("{} owns shard {} without {}={}, which was handed over",
                                   step.name(), piece.shard, key, value);
            }
        }
        for (const auto& [key, value] : now) {
            if (before.find(key) == nullptr && !written.contains(key)) {
                return fmt::format("{} owns shard {} with {}={}, which was not handed over",
                                   step.name(), piece.shard, key, value);
            }
        }
        return std::nullopt;
    }

    std::map<ShardId, HandedOverShard> m_handed;
};

} // namespace

void addDataInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    list.push_back(std::make_unique<node::HostedLossWitness<FreshReads>>(
        node::InvariantCard{"fresh reads",
                            "A read sees the last acknowledged write, across moves. Writes of a "
                            "node that was declared lost are not checked.",
                            "Chang et al. 2006, §5.2; DeCandia et al. 2007, §6.2"}));
    addInvariant<WholeScans>(list, "whole scans",
                             "A scan returns each key once, as it was at some instant since the "
                             "scan began. Writes of a node that was declared lost are not checked.",
                             "Chang et al. 2006, §2");
    addInvariant<OnceOnly>(list, "once only",
                           "A write takes effect once, however often it is sent and wherever its "
                           "shard is, unless a node of that shard is declared lost.",
                           "Ongaro 2014, §6.3");
    addInvariant<NothingLost>(
        list, "nothing lost",
        "A new owner has exactly the keys that the old one had when it handed the shard over.",
        "Chang et al. 2006, §6; DeCandia et al. 2007, §4.9");
}

} // namespace lightcone::protocols::partitioning
