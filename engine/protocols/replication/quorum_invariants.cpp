#include "engine/protocols/replication/ledger.h"

#include <algorithm>
#include <utility>

// Invariants of a quorum store.
namespace lightcone::protocols::replication {
namespace {

/// Checks that each read sees each acknowledged write, or a version that replaced it. This applies
/// if R + W > N, and only the key's N replicas count towards a quorum.
class LatestWriteIsSeen
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::Quorum) || !hasStrictQuorums(step.parameters())) {
            return std::nullopt;
        }
        ++m_now;
        auto& seen = m_coordinators[step.place()];
        auto& open = seen.open;
        // If an operation was already running at the first observation, its start is unknown.
        const std::uint64_t at = std::exchange(seen.looked, true) ? m_now : 0;
        for (const auto& [number, operation] : step.machine().operations()) {
            open.emplace(operation.request, OperationStart{at, operation.key});
            noteAttempt(operation.request, at);
        }
        Verdict verdict;
        step.forEachSuccess([&](RequestId request, const Reply& reply) {
            noteAttempt(request, at); // An operation can begin and end in one step.
            const auto* found = std::get_if<Found>(&reply);
            const auto begun = open.find(request);
            if (found == nullptr || begun == open.end()) {
                return;
            }
            if (found->written) {
                // The response may belong to a retry, which returns the version of the first
                // attempt. So the write's start time is that of the first attempt.
                const auto& [sequence, at] = m_firsts[request.client];
                m_unsentAcks.push_back(
                    {begun->second.key,
                     {*found->written, sequence == request.sequence ? at : 0, m_now}});
            } else if (!verdict) {
                verdict = checkRead(step, request, begun->second, *found);
            }
        });
        forgetClosed(step, open);
        recordSentAcks(step);
        return verdict;
    }

    [[nodiscard]] auto remembered() const
    {
        return std::tie(m_now, m_coordinators, m_firsts, m_unsentAcks, m_writes);
    }

private:
    struct OperationStart
    {
        std::uint64_t at = 0; ///< measured in steps of the run
        std::string key{};
    };
    struct OpenOperations
    {
        bool looked = false;
        std::map<RequestId, OperationStart> open{}; ///< the coordinator's running operations
    };
    struct Write
    {
        Dot dot{};
        std::uint64_t begun = 0;
        std::uint64_t done = 0;
    };

    void noteAttempt(RequestId request, std::uint64_t at)
    {
        auto& first = m_firsts[request.client];
        if (first.first < request.sequence) {
            first = {request.sequence, at};
        }
    }

    /// Records the writes whose replies have left. A reply leaves when the coordinator's own writes
    /// are on disk; a crash before then cancels the reply.
    void recordSentAcks(const Step& step)
    {
        if (step.restarted()) {
            std::erase_if(m_unsentAcks, [&](const auto& each) {
                return coordinatorOf(each.second.dot) == step.node();
            });
        }
        std::erase_if(m_unsentAcks, [&](auto& each) {
            auto& [key, write] = each;
            const auto* disk = step.diskOf(coordinatorOf(write.dot));
            if (disk == nullptr || !disk->issued.contains(key)
                || disk->issued.at(key) < write.dot.number) {
                return false;
            }
            write.done = m_now;
            auto& writes = m_writes[key];
            writes.push_back(write);
            if (writes.size() > maxWrites) {
                writes.erase(writes.begin());
            }
            return true;
        });
    }

    static void forgetClosed(const Step& step, std::map<RequestId, OperationStart>& open)
    {
        std::vector<RequestId> running;
        running.reserve(step.machine().operations().size());
        for (const auto& [number, operation] : step.machine().operations()) {
            running.push_back(operation.request);
        }
        std::ranges::sort(running);
        std::erase_if(open, [&](const auto& each) {
            return !std::ranges::binary_search(running, each.first);
        });
    }

    Verdict checkRead(const Step& step, RequestId request, const OperationStart& read,
                      const Found& found)
    {
        const bool byTime = step.parameters().versions == Versioning::LastWriterWins;
        for (const auto& write : m_writes[read.key]) {
            const bool counts = write.done < read.at;
            if (counts
                && !(byTime ? isAsNew(read.key, write, found)
                            : found.context.contains(write.dot))) {
                return fmt::format("{} answers c{}'s read of {} without write {} of n{}, which "
                                   "was acknowledged before the read was asked",
                                   nameOf(step.node()), request.client.value - firstClient,
                                   read.key, write.dot.number, write.dot.node.value);
            }
        }
        return std::nullopt;
    }

    /// Returns true if the read found `write`, or a version that may be newer. A version may be
    /// newer unless its write completed before `write` began.
    [[nodiscard]] bool isAsNew(const std::string& key, const Write& write, const Found& found) const
    {
        if (found.context.contains(write.dot) && found.context == clockOf(write.dot)) {
            return true;
        }
        const auto& writes = m_writes.at(key);
        const auto same = std::find_if(writes.begin(), writes.end(), [&](const Write& each) {
            return found.context == clockOf(each.dot);
        });
        return !found.context.empty() && (same == writes.end() || same->done > write.begun);
    }

    static Clock clockOf(const Dot& dot)
    {
        Clock clock;
        clock.add(dot);
        return clock;
    }

    static constexpr std::size_t maxWrites = 64;

    std::uint64_t m_now = 0;
    PerPlace<OpenOperations> m_coordinators;
    /// For each client, its newest request's sequence number and the step in which that request
    /// began.
    std::map<NodeId, std::pair<std::uint32_t, std::uint64_t>> m_firsts;
    /// Acknowledged writes, with their keys, whose replies may not have left the node yet.
    std::vector<std::pair<std::string, Write>> m_unsentAcks;
    std::map<std::string, std::vector<Write>> m_writes;
};

/// Checks that a replica removes a version only when it stores a version that replaces it. Also
/// checks that no dot is issued twice, because a replica drops a new version whose dot it already
/// knows.
class NothingIsDropped
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::Quorum)) {
            return std::nullopt;
        }
        auto& known = m_known[step.place()];
        if (step.restarted()) {
            known = step.machine().versions();
            m_replacements[step.place()] += step.isReplaced(step.node()) ? 1 : 0;
        }
        const auto versioning = step.parameters().versions;
        Verdict verdict;
        step.forEachWritten<Keep>([&](const Keep& write) {
            auto& before = known[write.key];
            if (!verdict && !covers(write.versions, before, versioning)) {
                verdict = fmt::format("{} drops a version of {} that nothing has replaced",
                                      nameOf(step.node()), write.key);
            }
            before = write.versions;
        });
        step.forEachWritten<Issue>([&](const Issue&) {
            step.forEachSent<StoreVersions>([&](NodeId to, const StoreVersions& store) {
                verdict = verdict ? verdict : checkNewVersion(step, to, store);
            });
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_known, m_replacements); }

private:
    Verdict checkNewVersion(const Step& step, NodeId to, const StoreVersions& store)
    {
        const auto* replica = step.machineOf(to);
        if (replica == nullptr || store.versions.empty()) {
            return std::nullopt;
        }
        const auto& fresh = store.versions.front();
        // An old version's context that contains the new dot is a violation only after this node
        // has lost a disk. Otherwise a client must have invented that context.
        const auto hides = [&](const Version& old) {
            return old.dot == fresh.dot
                ? old.request != fresh.request
                : m_replacements[step.place()] != 0 && old.context.contains(fresh.dot);
        };
        if (std::ranges::none_of(replica->versionsOf(store.key), hides)) {
            return std::nullopt;
        }
        return fmt::format(
            "{} uses number {} for a second write of {}, which {} will drop as known",
            nameOf(step.node()), fresh.dot.number, store.key, nameOf(to));
    }

    PerPlace<Versions> m_known;
    /// For each node, how often it has booted on a replaced disk that had not caught up.
    PerPlace<std::uint32_t> m_replacements;
};

/// Checks that a hint is removed only when its owner has the versions on disk.
class HintsReachTheirOwner
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.hasStrategy(Strategy::Quorum)) {
            return std::nullopt;
        }
        auto& known = m_known[step.place()];
        if (step.restarted()) {
            known = step.machine().hints();
        }
        const auto versioning = step.parameters().versions;
        Verdict verdict;
        step.forEachWritten<Hold>([&](const Hold& write) {
            const auto* disk = step.diskOf(write.hint.owner);
            const auto home =
                disk != nullptr ? disk->versions.find(write.hint.key) : Versions::const_iterator();
            const bool has = disk != nullptr && home != disk->versions.end();
            for (const auto& version : known[write.hint]) {
                const bool held = covers(write.versions, {version}, versioning);
                if (!verdict && !held && !step.isReplaced(write.hint.owner)
                    && !(has && covers(home->second, {version}, versioning))) {
                    verdict =
                        fmt::format("{} lets go of a hint about {} that {} has not got",
                                    nameOf(step.node()), write.hint.key, nameOf(write.hint.owner));
                }
            }
            known[write.hint] = write.versions;
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_known); }

private:
    PerPlace<Hints> m_known;
};

} // namespace

void addQuorumInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<LatestWriteIsSeen>(list, "the latest write is seen",
                                    "With R + W > N and no sloppy quorum, a read returns the last "
                                    "acknowledged write or a newer one.",
                                    "Gifford 1979; DeCandia et al. 2007, section 4.5");
    addInvariant<NothingIsDropped>(list, "nothing is dropped",
                                   "A replica drops a version only for a newer one, so replicas "
                                   "that received the same writes are equal.",
                                   "DeCandia et al. 2007, section 4.4; Shapiro et al. 2011");
    addInvariant<HintsReachTheirOwner>(
        list, "hints come home",
        "A node keeps a hint until the replica that it is meant for has the write on disk.",
        "DeCandia et al. 2007, section 4.6");
}

} // namespace lightcone::protocols::replication
