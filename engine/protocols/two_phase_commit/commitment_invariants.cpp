#include "engine/protocols/two_phase_commit/ledger.h"

#include <algorithm>

// This file checks AC1 to AC5 of Bernstein et al., §7.3, which define atomic commitment.
namespace lightcone::protocols::two_phase_commit {
namespace {

std::string wordOf(Outcome outcome)
{
    return describe::nameOf(outcome);
}

/// Tracks each node's decisions. A decision that a crash undid before it was durable does not
/// count, because no other node has learned of it.
class DurableDecisions
{
public:
    struct Decision
    {
        Outcome outcome = Outcome::Aborted;
        bool isOperators = false;
    };

    /// Calls decided(transaction, before, now, all) for each new decision of this step. `before` is
    /// the node's own earlier decision, if it had one. `all` holds the earlier decisions of all
    /// nodes.
    template <class Function>
    void observe(const Step& step, Function decided)
    {
        m_all.forgetOld(step);
        if (step.restarted()) {
            rollBackToDisk(step);
        }
        step.forEachDecision([&](TransactionId id, Outcome outcome, bool isOperators) {
            auto& all = m_all[id];
            const auto own = all.find(step.node());
            const auto before = own != all.end() ? std::optional(own->second) : std::nullopt;
            if (before && before->isOperators) {
                // An operator's heuristic decision stays in effect on this node. Learning the real
                // decision later is not a second decision.
                return;
            }
            const Decision now{outcome, isOperators};
            decided(id, before, now, all);
            all[step.node()] = now;
        });
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_all); }

private:
    void rollBackToDisk(const Step& step)
    {
        for (auto& [id, all] : m_all) {
            const auto own = all.find(step.node());
            if (own == all.end() || own->second.isOperators) {
                continue;
            }
            const auto pact = step.disk().pacts.find(id);
            const bool decided = pact != step.disk().pacts.end() && pact->second.outcome;
            const bool kept =
                step.machine().isCoordinator() ? decided : !step.disk().prepared.contains(id);
            if (!kept) {
                all.erase(own);
            }
        }
    }

    RecentTransactions<PerNode<Decision>> m_all;
};

class OneDecision
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        m_decisions.observe(
            step, [&](TransactionId id, const auto&, const auto& now, const auto& all) {
                for (const auto& [node, other] : all) {
                    if (node != step.node() && other.outcome != now.outcome && !verdict) {
                        verdict = fmt::format("transaction {} is {} at {}{} and {} at {}{}", id,
                                              wordOf(other.outcome), step.nameOf(node),
                                              other.isOperators ? " (by an operator)" : "",
                                              wordOf(now.outcome), step.name(),
                                              now.isOperators ? " (by an operator)" : "");
                    }
                }
            });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_decisions); }

private:
    DurableDecisions m_decisions;
};

class NoReversal
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        m_decisions.observe(
            step, [&](TransactionId id, const auto& before, const auto& now, const auto&) {
                if (before && before->outcome != now.outcome && !verdict) {
                    verdict =
                        fmt::format("{} has decided that transaction {} is {}, and now that it "
                                    "is {}",
                                    step.name(), id, wordOf(before->outcome), wordOf(now.outcome));
                }
            });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_decisions); }

private:
    DurableDecisions m_decisions;
};

/// Checks AC3. Only a participant's first vote counts: a node that has lost a read-only vote in a
/// crash may vote no when it is asked again.
class CommitNeedsAllVotes
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there()) {
            return verdict;
        }
        step.forEachSent<Prepare>([&](NodeId to, const Prepare& prepare) {
            m_votes[prepare.transaction].emplace(to, Ballot::None);
        });
        recordVote<VoteYes>(step, Ballot::Yes);
        recordVote<VoteNo>(step, Ballot::No);
        recordVote<VoteReadOnly>(step, Ballot::ReadOnly);
        step.forEachDecision([&](TransactionId id, Outcome outcome, bool isOperators) {
            const auto* votes = m_votes.find(id);
            if (outcome == Outcome::Aborted || isOperators || votes == nullptr) {
                return;
            }
            for (const auto& [node, vote] : *votes) {
                // The checker has not seen yes votes from before its first observation. A prepare
                // record on the participant's disk stands in for such a vote.
                const auto* disk = step.diskOf(node);
                const bool isPrepared = disk != nullptr && disk->prepared.contains(id);
                const bool lacks = vote == Ballot::None && !isPrepared;
                if ((lacks || vote == Ballot::No) && !verdict) {
                    verdict = fmt::format("{} commits transaction {}, and {} has {}", step.name(),
                                          id, step.nameOf(node),
                                          vote == Ballot::No ? "voted no" : "not voted");
                }
            }
        });
        m_votes.forgetOld(step);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_votes); }

private:
    template <class Vote>
    void recordVote(const Step& step, Ballot ballot)
    {
        step.forEachSent<Vote>([&](NodeId, const Vote& vote) {
            auto& known = m_votes[vote.transaction][step.node()];
            known = known == Ballot::None ? ballot : known;
        });
    }

    RecentTransactions<PerNode<Ballot>> m_votes;
};

/// Checks AC4, the converse of AC3: each abort must have a reason (a failure or a no vote) that
/// really occurred.
class AbortNeedsAReason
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
            for (auto& [id, known] : m_known) {
                const auto coordinator = step.machine().placement().coordinatorOf(id);
                known.recovered = known.recovered || coordinator == step.node();
            }
        }
        step.forEachSent<Work>([&](NodeId, const Work& work) {
            auto& known = m_known[work.transaction];
            known.begun = known.begun ? known.begun : step.at();
        });
        noteTimeouts(step);
        step.forEachSent<VoteNo>(
            [&](NodeId, const VoteNo& vote) { m_known[vote.transaction].votedNo = true; });
        step.forEachSent<WorkFailed>(
            [&](NodeId, const WorkFailed& failed) { m_known[failed.transaction].failed = true; });
        step.forEachSent<Abort>([&](NodeId, const Abort& abort) {
            auto& known = m_known[abort.transaction];
            known.decided = known.decided || !step.machine().isCoordinator();
        });
        step.forEachReply<Aborted>([&](RequestId, const Aborted& reply) {
            const auto* known = m_known.find(reply.transaction);
            if (known != nullptr && known->begun && !reasonOccurred(step, *known, reply.reason)
                && !verdict) {
                verdict =
                    fmt::format("{} aborts transaction {} ({}), and nothing of the kind has "
                                "happened",
                                step.name(), reply.transaction, describe::nameOf(reply.reason));
            }
        });
        m_known.forgetOld(step);
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_known); }

private:
    struct AbortEvidence
    {
        std::optional<Instant> begun{};
        bool votedNo = false;
        bool failed = false; ///< true if a participant has sent WorkFailed
        bool recovered = false; ///< true if the coordinator has crashed
        bool decided = false; ///< true if participants aborted without the coordinator
        bool hasShortTimer = false; ///< true if a timer was armed for less than its timeout
        bool timedOut = false;
    };

    /// Returns the timeout of a coordinator's Work or Votes timer, and nullopt for other timers.
    static std::optional<Duration> timeoutOf(const Step& step, node::TimerId id)
    {
        const auto timer = describe::enumeratorAt<Timer>(id.kind);
        const auto& parameters = step.machine().parameters();
        if (timer == Timer::Work) {
            return parameters.workTimeout;
        }
        return timer == Timer::Votes ? std::optional(parameters.voteTimeout) : std::nullopt;
    }

    /// Records which timeouts have expired. The checker follows the timers rather than the elapsed
    /// time, because a timer runs on the coordinator's own clock, which may be fast.
    void noteTimeouts(const Step& step)
    {
        if (const auto timer = step.timer(); timer && timeoutOf(step, *timer)) {
            auto& known = m_known[timer->about];
            known.timedOut = !known.hasShortTimer;
        }
        for (const auto& effect : step.effects()) {
            const auto* arm = std::get_if<node::Arm>(&effect);
            if (arm != nullptr && arm->after < timeoutOf(step, arm->timer).value_or(arm->after)) {
                m_known[arm->timer.about].hasShortTimer = true;
            }
        }
    }

    static bool reasonOccurred(const Step& step, const AbortEvidence& evidence, Reason reason)
    {
        const auto& parameters = step.machine().parameters();
        const auto timeout = std::min(parameters.voteTimeout, parameters.workTimeout);
        switch (reason) {
        case Reason::None:
            return false;
        case Reason::VotedNo:
            return evidence.votedNo;
        case Reason::Died:
        case Reason::LockTimeout:
        case Reason::Restarted:
            return evidence.failed;
        case Reason::Silence:
            return evidence.failed || evidence.timedOut
                || (evidence.begun && step.at() >= *evidence.begun + timeout);
        case Reason::Recovered:
            return evidence.recovered || evidence.decided;
        }
        return false;
    }

    RecentTransactions<AbortEvidence> m_known;
};

/// Checks the part of AC5 that can be observed step by step: a participant in doubt keeps asking
/// for the decision. The rest of AC5, that all nodes decide once all faults are repaired, is tested
/// with random runs.
class InDoubtKeepsAsking
{
public:
    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        Verdict verdict;
        if (!step.there() || step.machine().isCoordinator()) {
            return verdict;
        }
        auto& place = m_times[step.node()];
        const auto& parameters = step.machine().parameters();
        // Cap the time since the node's last step, because the node may have been paused.
        const auto gap = std::min(step.at() - place.last, parameters.inquiry / 4);
        place.last = step.at();
        if (step.restarted()) {
            place.waits.clear();
        }
        std::erase_if(place.waits, [&](const auto& each) {
            return !step.machine().branches().contains(each.first);
        });
        for (const auto& [id, branch] : step.machine().branches()) {
            // Do not count the time while the inquiry timer is overdue. Such a timer only waits for
            // a slow CPU.
            const auto due = place.inquiries.find(id);
            const bool isQueued = due != place.inquiries.end() && due->second < step.at();
            if (!branch.participants.empty() && !isQueued) {
                place.waits[id] += gap;
            }
        }
        trackInquiries(step, place.inquiries);
        const auto asks = [&](NodeId, const auto& message) {
            place.waits.erase(message.transaction);
        };
        step.forEachSent<AskDecision>(asks);
        step.forEachSent<AskState>(asks);
        step.forEachSent<StateReport>(asks);
        const auto size = static_cast<std::int64_t>(parameters.participants);
        const auto longest = 4 * (parameters.inquiry + 3 * size * parameters.voteTimeout);
        for (const auto& [id, waited] : place.waits) {
            if (waited > longest && !verdict) {
                verdict = fmt::format("{} is in doubt about transaction {}, and has not asked for "
                                      "{}",
                                      step.name(), id, toText(waited));
            }
        }
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_times); }

private:
    struct DoubtTimes
    {
        Instant last{};
        PerTransaction<Duration> waits{};
        PerTransaction<Instant> inquiries{}; ///< when the armed inquiry timers are due
    };

    static void trackInquiries(const Step& step, PerTransaction<Instant>& inquiries)
    {
        const auto kind = describe::indexOf(Timer::Inquiry);
        if (step.restarted()) {
            inquiries.clear();
        } else if (step.timer() && step.timer()->kind == kind) {
            inquiries.erase(step.timer()->about);
        }
        for (const auto& effect : step.effects()) {
            const auto* arm = std::get_if<node::Arm>(&effect);
            const auto* disarm = std::get_if<node::Disarm>(&effect);
            if (arm != nullptr && arm->timer.kind == kind) {
                inquiries[arm->timer.about] = step.at() + arm->after;
            } else if (disarm != nullptr && disarm->timer.kind == kind) {
                inquiries.erase(disarm->timer.about);
            }
        }
    }

    PerNode<DoubtTimes> m_times;
};

} // namespace

void addCommitmentInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<OneDecision>(list, "AC1: one decision",
                              "No two nodes decide a transaction differently.",
                              "Bernstein, Hadzilacos, Goodman 1987, §7.3, AC1");
    addInvariant<NoReversal>(list, "AC2: no reversal", "A node never reverses its decision.",
                             "Bernstein, Hadzilacos, Goodman 1987, §7.3, AC2");
    addInvariant<CommitNeedsAllVotes>(
        list, "AC3: commit needs all votes",
        "A commit needs a yes from every participant or, with readOnlyVotes, a read-only vote.",
        "Bernstein, Hadzilacos, Goodman 1987, §7.3, AC3");
    addInvariant<AbortNeedsAReason>(list, "AC4: abort needs a reason",
                                    "A transaction aborts only after a failure or a no vote.",
                                    "Bernstein, Hadzilacos, Goodman 1987, §7.3, AC4");
    addInvariant<InDoubtKeepsAsking>(list, "AC5: doubt asks",
                                     "A participant in doubt keeps asking for the decision.",
                                     "Bernstein, Hadzilacos, Goodman 1987, §7.3, AC5");
}

} // namespace lightcone::protocols::two_phase_commit
