#include "engine/protocols/two_phase_commit/ledger.h"

#include <algorithm>

// This file checks that a client can rely on a reply: a request that was reported as aborted never
// commits.
namespace lightcone::protocols::two_phase_commit {
namespace {

class AbortIsFinal
{
public:
    static constexpr bool needsWholeRun = true;

    Verdict observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.there() || !step.machine().isCoordinator()) {
            return std::nullopt;
        }
        followDisk(step);
        Verdict verdict;
        step.forEachWritten<DecisionRecord>([&](const DecisionRecord& record) {
            if (record.outcome != Outcome::Committed) {
                return;
            }
            const auto sent = std::ranges::find(m_sent, record.request, &AbortResponse::request);
            if (sent != m_sent.end()) {
                verdict = fmt::format("{} commits a request as transaction {}, and has answered it "
                                      "with the abort of transaction {}",
                                      step.name(), record.transaction, sent->transaction);
            }
        });
        step.forEachReply<Aborted>([&](RequestId request, const Aborted& reply) {
            noteAnswer(step, {request, reply.transaction});
        });
        return verdict;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_waiting, m_sent); }

private:
    struct AbortResponse
    {
        RequestId request{};
        TransactionId transaction = 0;
    };

    void noteAnswer(const Step& step, const AbortResponse& answer)
    {
        const auto has = [&](const std::vector<AbortResponse>& answers) {
            return std::ranges::contains(answers, answer.transaction, &AbortResponse::transaction);
        };
        if (has(m_waiting) || has(m_sent)) {
            return;
        }
        bool waits = false;
        step.forEachWritten<DecisionRecord>([&](const DecisionRecord& record) {
            waits = waits || record.transaction == answer.transaction;
        });
        remember(waits ? m_waiting : m_sent, answer);
    }

    /// Moves each reply from m_waiting to m_sent once its decision record is durable, because the
    /// node sends the reply at that moment. Drops the reply if the node has crashed before then.
    void followDisk(const Step& step)
    {
        std::erase_if(m_waiting, [&](const AbortResponse& answer) {
            if (step.machine().placement().coordinatorOf(answer.transaction) != step.node()) {
                return false;
            }
            const bool isSent = isDurable(step.disk(), answer);
            if (isSent) {
                remember(m_sent, answer);
            }
            return isSent || step.restarted();
        });
    }

    static bool isDurable(const Durable& disk, const AbortResponse& answer)
    {
        const auto session = disk.sessions.find(answer.request.client);
        const auto pact = disk.pacts.find(answer.transaction);
        return (session != disk.sessions.end()
                && session->second.sequence >= answer.request.sequence)
            || (pact != disk.pacts.end() && pact->second.outcome);
    }

    static void remember(std::vector<AbortResponse>& answers, const AbortResponse& answer)
    {
        // The limit keeps the cost of a step from growing during a long run.
        constexpr std::size_t maxAnswers = 512;
        if (answers.size() == maxAnswers) {
            answers.erase(answers.begin());
        }
        answers.push_back(answer);
    }

    std::vector<AbortResponse> m_waiting; ///< replies that wait for their record to be durable
    std::vector<AbortResponse> m_sent;
};

} // namespace

void addAnswerInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<AbortIsFinal>(list, "an abort is final",
                               "A request that was reported as aborted never commits, however late "
                               "a duplicate arrives. This needs logsAborts.",
                               "Lightcone's addition");
}

} // namespace lightcone::protocols::two_phase_commit
