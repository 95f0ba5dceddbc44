#include "engine/protocols/two_phase_commit/ledger.h"

#include <algorithm>

// These invariants check that each log record is written before the messages that depend on it are
// sent, and is kept until no node needs it.
namespace lightcone::protocols::two_phase_commit {
namespace {

/// Checks that a yes vote is durable. A message is sent only after all earlier forced writes are on
/// disk. So the check only needs to see that the participant has forced the prepare record since
/// its last boot, or already has the record on disk.
class YesIsDurable
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        const auto [place, isNew] = m_forced.try_emplace(step.node());
        auto& forced = place->second;
        if (step.restarted()) {
            forced = {};
        } else if (isNew) {
            initFromState(step, forced);
        }
        step.forEachWritten<PrepareRecord>([&](const PrepareRecord& record, node::Sync sync) {
            if (sync == node::Sync::Forced) {
                forced[record.transaction] = true;
            }
        });
        step.forEachSent<VoteYes>([&](NodeId, const VoteYes& vote) {
            const auto id = vote.transaction;
            if (forced.find(id) == nullptr && !step.disk().prepared.contains(id) && !verdict) {
                verdict = fmt::format("{} votes yes on transaction {} before its prepare record is "
                                      "on disk",
                                      step.name(), id);
            }
        });
        forced.forgetOld(step);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_forced); }

private:
    /// Records the yes votes from before the first observation.
    static void initFromState(const Step& step, RecentTransactions<bool>& forced)
    {
        for (const auto& [id, branch] : step.machine().branches()) {
            if (!branch.participants.empty()) {
                forced[id] = true;
            }
        }
    }

    PerNode<RecentTransactions<bool>> m_forced;
};

class LoggedBeforeSent
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        const auto [place, isNew] = m_known.try_emplace(step.node());
        auto& known = place->second;
        if (step.restarted()) {
            known = {};
        } else if (isNew) {
            initFromState(step, known);
        }
        known.forgetOld(step);
        const bool coordinates = step.machine().isCoordinator();
        step.forEachWritten<DecisionRecord>([&](const DecisionRecord& record, node::Sync sync) {
            if (record.outcome == Outcome::Committed) {
                known[record.transaction] = sync;
            }
        });
        step.forEachWritten<CommitRecord>([&](const CommitRecord& record) {
            // A participant may pass on a commit without forcing its own record, because the node
            // from which it learned the commit already has one.
            known[record.transaction] = node::Sync::Forced;
        });
        step.forEachWritten<EndRecord>([&](const EndRecord& record) {
            // Under presumed commit, the coordinator may respond with Commit once it has written
            // the end record, although that record is not forced. Even for an aborted transaction
            // this is harmless: only a late AskDecision can still arrive, from a participant that
            // has already acknowledged the abort.
            if (step.machine().parameters().variant == Variant::PresumedCommit
                && known.find(record.transaction) == nullptr) {
                known[record.transaction] = node::Sync::Forced;
            }
        });
        step.forEachSent<Commit>([&](NodeId, const Commit& commit) {
            const auto id = commit.transaction;
            const auto* sync = known.find(id);
            const bool presumes = coordinates && sync == nullptr
                && step.machine().parameters().variant == Variant::PresumedCommit
                && !step.disk().pacts.contains(id);
            const bool forced = sync != nullptr && *sync == node::Sync::Forced;
            if (!forced && !presumes && !isOnDisk(step, id) && !verdict) {
                verdict = fmt::format(
                    "{} tells that transaction {} is committed before that is on its disk",
                    step.name(), id);
            }
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_known); }

private:
    /// Records the commits from before the first observation.
    static void initFromState(const Step& step, RecentTransactions<node::Sync>& known)
    {
        for (const auto& [id, transaction] : step.machine().transactions()) {
            if (transaction.phase == Phase::Committing) {
                known[id] = node::Sync::Forced;
            }
        }
        for (const auto& [id, outcome] : step.machine().outcomes()) {
            if (outcome == Outcome::Committed) {
                known[id] = node::Sync::Forced;
            }
        }
    }

    static bool isOnDisk(const Step& step, TransactionId id)
    {
        const auto& disk = step.disk();
        const auto pact = disk.pacts.find(id);
        const auto outcome = disk.outcomes.find(id);
        return (pact != disk.pacts.end() && pact->second.outcome == Outcome::Committed)
            || (outcome != disk.outcomes.end() && outcome->second == Outcome::Committed);
    }

    PerNode<RecentTransactions<node::Sync>> m_known;
};

/// Checks that a coordinator does not forget a transaction too early. It presumes the outcome of a
/// forgotten transaction (R*, PA and PC), so it must remember any other outcome while a participant
/// is in doubt.
class NothingForgottenTooEarly
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there() || !step.machine().isCoordinator()) {
            return verdict;
        }
        step.forEachWritten<DecisionRecord>([&](const DecisionRecord& record) {
            m_decided[record.transaction] = {record.outcome, record.participants};
        });
        m_decided.forgetOld(step);
        const bool presumesCommit = step.machine().parameters().variant == Variant::PresumedCommit;
        const auto presumed = presumesCommit ? Outcome::Committed : Outcome::Aborted;
        step.forEachWritten<EndRecord>([&](const EndRecord& end) {
            const auto* decided = m_decided.find(end.transaction);
            if (decided == nullptr || decided->outcome == presumed) {
                return;
            }
            for (const auto node : decided->participants) {
                const auto* disk = step.diskOf(node);
                if (disk != nullptr && disk->prepared.contains(end.transaction) && !verdict) {
                    verdict = fmt::format("{} forgets transaction {}, which is {}, while {} is "
                                          "still in doubt",
                                          step.name(), end.transaction,
                                          describe::nameOf(decided->outcome), step.nameOf(node));
                }
            }
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_decided); }

private:
    struct LoggedDecision
    {
        Outcome outcome = Outcome::Aborted;
        NodeSet participants{};
    };

    RecentTransactions<LoggedDecision> m_decided;
};

/// Checks that a transaction which was reported to a client as committed can be committed
/// everywhere, and is never undone.
class AcknowledgedSurvives
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        m_all.forgetOld(step);
        const bool isAlone = node::seesOnlyOneNode(observation);
        if (step.restarted()) {
            if (isAlone) {
                afterGap();
            }
            verdict = checkRestart(step);
        }
        step.forEachWritten<PrepareRecord>([&](const PrepareRecord& record) {
            m_all[record.transaction].writers.insert(step.node());
        });
        step.forEachReply<Committed>([&](RequestId request, const Committed& reply) {
            const auto& sessions = step.machine().sessions();
            const auto session = sessions.find(request.client);
            if (session != sessions.end() && session->second.sequence > request.sequence) {
                return; // The client has sent a newer request and ignores this reply.
            }
            auto& known = m_all[reply.transaction];
            known.acknowledged = request;
            for (const auto node : known.writers) {
                const auto* disk = step.diskOf(node);
                if (disk != nullptr && !isOnDisk(*disk, step, reply.transaction) && !verdict) {
                    verdict = fmt::format("{} acknowledges transaction {}, and {} has nothing of "
                                          "it on its disk",
                                          step.name(), reply.transaction, step.nameOf(node));
                }
            }
        });
        step.forEachDecision([&](TransactionId id, Outcome outcome, bool isOperators) {
            auto* known = m_all.find(id);
            if (known == nullptr) {
                return;
            }
            known->isFinal = known->isFinal
                || (outcome == Outcome::Committed && !isOperators
                    && !step.machine().isCoordinator());
            const bool learns = step.disk().heuristics.contains(id);
            if (known->acknowledged && (known->isFinal || !isAlone) && outcome == Outcome::Aborted
                && !learns && !verdict) {
                verdict = fmt::format("{} aborts transaction {}, which was acknowledged as "
                                      "committed",
                                      step.name(), id);
            }
        });
        return verdict;
    }

    /// Forgets the commits that no participant has learned of. This is called after a gap in the
    /// observation, during which a crash may have discarded the coordinator's replies to the
    /// clients.
    void afterGap()
    {
        for (auto& [id, known] : m_all) {
            if (!known.isFinal) {
                known = {};
            }
        }
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_all); }

private:
    struct CommitStatus
    {
        NodeSet writers{};
        RequestId acknowledged{}; ///< the request that got the reply Committed; empty until then
        /// True once a participant has learned of the commit. The flag matters only if the checker
        /// has missed steps, or sees only one node.
        bool isFinal = false;

        void addTo(Hasher& hasher) const { node::addFingerprint(hasher, writers, acknowledged); }
    };

    static bool isOnDisk(const Durable& disk, const Step& step, TransactionId id)
    {
        const auto coordinator = step.machine().placement().coordinatorOf(id);
        const auto outcome = disk.outcomes.find(id);
        const auto below = disk.below.find(coordinator);
        return disk.prepared.contains(id) || disk.heuristics.contains(id)
            || (outcome != disk.outcomes.end() && outcome->second == Outcome::Committed)
            || (below != disk.below.end() && id < below->second);
    }

    Verdict checkRestart(const Step& step)
    {
        for (auto& [id, known] : m_all) {
            if (step.machine().placement().coordinatorOf(id) == step.node()) {
                // If the session is not on disk, the reply was still waiting for that write when
                // the coordinator crashed. The client never got that reply.
                const auto session = step.disk().sessions.find(known.acknowledged.client);
                const bool left = session != step.disk().sessions.end()
                    && session->second.sequence >= known.acknowledged.sequence;
                known.acknowledged = left ? known.acknowledged : RequestId{};
            }
            if (known.acknowledged && known.writers.contains(step.node())
                && !isOnDisk(step.disk(), step, id)) {
                return fmt::format("{} comes back without transaction {}, which was acknowledged "
                                   "as committed",
                                   step.name(), id);
            }
        }
        return std::nullopt;
    }

    RecentTransactions<CommitStatus> m_all;
};

} // namespace

void addDurabilityInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<YesIsDurable>(list, "a yes vote is durable",
                               "A participant votes yes only when its prepare record is on disk.",
                               "Mohan, Lindsay, Obermarck 1986, §2");
    addInvariant<LoggedBeforeSent>(
        list, "a decision is logged before it is told",
        "A node announces a commit only after the decision is on its own disk. With "
        "variant=presumedCommit, a coordinator also presumes it for a transaction without a "
        "record.",
        "Mohan, Lindsay, Obermarck 1986, §2; Bernstein, Hadzilacos, Goodman 1987, §7.4");
    addInvariant<NothingForgottenTooEarly>(
        list, "nothing is forgotten too early",
        "A coordinator forgets a decision only when no participant is in doubt, or when it would "
        "presume the same decision.",
        "Mohan, Lindsay, Obermarck 1986, PA and PC");
    addInvariant<AcknowledgedSurvives>(
        list, "acknowledged commits survive",
        "If a commit is reported to a client, all participants that voted yes have the transaction "
        "on disk, and none rolls it back.",
        "Gray 1978; Bernstein, Hadzilacos, Goodman 1987, §7.3, AC2");
}

} // namespace lightcone::protocols::two_phase_commit
