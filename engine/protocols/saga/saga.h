#pragma once

#include "engine/kv/repeats.h"
#include "engine/node/hosted.h"
#include "engine/protocols/saga/durable.h"
#include "engine/protocols/saga/marks.h"
#include "engine/protocols/saga/plan.h"
#include "engine/protocols/saga/transaction.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::protocols::saga {

/// A timer's `about` is the saga's number, except for Retry and Resend.
enum class Timer : std::uint8_t {
    Answer, ///< a step or a compensation has got no response in time
    BackOff, ///< the pause before the next attempt is over
    Confirm, ///< some services have not confirmed that the changes are permanent
    /// Choreographed: a service retries; `about` is the saga's number × 64 + the step's index.
    Retry,
    Resend, ///< choreographed: an event is not acknowledged; `about` is the event's number
};
BOOST_DESCRIBE_ENUM(Timer, Answer, BackOff, Confirm, Retry, Resend)

/// A step that a service must execute or compensate.
struct StepCall
{
    SagaId saga = 0;
    const SagaPlan* plan = nullptr;
    std::uint32_t step = 0;
    std::uint32_t tryNumber = 1;
    const Values* values = nullptr;
    SagaId below = 0;

    [[nodiscard]] const StepPlan& stepPlan() const { return plan->steps[step]; }
};

/// The result of executing or compensating a step, before that result is on disk.
struct Outcome
{
    enum class Kind : std::uint8_t {
        Done,
        Refused, ///< a permanent refusal
        Failed, ///< a temporary failure
        Busy, ///< another saga has a semantic lock
        PastPivot, ///< the step is the pivot and has run, so it cannot be compensated
    };
    Kind kind = Kind::Done;
    bool ran = true; ///< for a compensation: true if the step had run
    bool isOnRequest = false; ///< true if a client has asked for this failure
    std::string reason{};
    std::optional<Commit> commit{}; ///< nullopt if there is nothing new to write
    std::vector<std::string> remarks{};
    AnomalyCounts anomalies{};
    Values values{}; ///< the action's arguments, and the values that it has read
};

/// A process of a saga: the orchestrator, or a service that owns numbers (named values, such as
/// `seats`). Sections refer to Chris Richardson, Microservices Patterns (2018), unless they name
/// Garcia-Molina and Salem, Sagas (1987). Each part of the protocol has its own source file:
/// orchestrator (forward), recovery (backward), service, choreography, requests.
class Saga
{
public:
    using Message = saga::Message;
    using Request = saga::Request;
    using Reply = saga::Reply;
    using Write = saga::Write;
    using Timer = saga::Timer;
    using Parameters = saga::Parameters;
    using Durable = saga::Durable;
    using Out = node::Out<Saga>;
    using Moment = node::Moment;

    explicit Saga(node::Seat<Saga> seat);

    static node::Card card();
    static Result<std::vector<node::Member>> members(const Parameters& parameters);
    static std::vector<std::unique_ptr<node::Invariant>> invariants(const node::SetupPtr& setup);

    void onStart(const Moment& moment, const Durable& disk, Out& out);
    void onMessage(const Moment& moment, NodeId from, const Message& message, Out& out);
    void onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out);
    void onRequest(const Moment& moment, RequestId id, const Request& request, Out& out);

    [[nodiscard]] NodeId self() const { return m_seat.self; }
    [[nodiscard]] const Parameters& parameters() const { return m_seat.parameters(); }
    [[nodiscard]] const Plan& plan() const { return *m_plan; }
    [[nodiscard]] Role role() const { return m_role; }
    [[nodiscard]] const std::string& alarm() const { return m_alarm; }
    [[nodiscard]] const std::vector<StepMark>& progress() const { return m_progress; }
    [[nodiscard]] const NodeSet& waitingFor() const { return m_waitingFor; }
    [[nodiscard]] const std::set<std::string>& pending() const { return m_pending; }
    [[nodiscard]] const Data& data() const { return m_data; }
    [[nodiscard]] const std::vector<Run>& runs() const { return m_runs; }
    [[nodiscard]] const Run* run(SagaId saga) const { return findRun(m_runs, saga); }
    [[nodiscard]] const std::vector<Entry>& entries() const { return m_entries; }
    [[nodiscard]] const Entry* entry(SagaId saga, std::uint32_t step) const
    {
        return findEntry(m_entries, saga, step);
    }
    [[nodiscard]] const Records& records() const { return m_records; }
    [[nodiscard]] const std::vector<Post>& outbox() const { return m_outbox; }
    [[nodiscard]] const std::vector<Attempt>& attempts() const { return m_attempts; }
    [[nodiscard]] std::uint64_t posts() const { return m_posts; }
    [[nodiscard]] std::uint64_t transactions() const { return m_transactions; }
    [[nodiscard]] std::uint32_t lostUpdates() const { return m_lostUpdates; }
    [[nodiscard]] std::uint32_t dirtyReads() const { return m_dirtyReads; }
    [[nodiscard]] std::uint32_t fuzzyReads() const { return m_fuzzyReads; }

    /// Returns the number below which all sagas of the same origin as `saga` have ended everywhere,
    /// as far as this node knows.
    [[nodiscard]] SagaId finishedBelow(SagaId saga) const;

private:
    // orchestrator.cpp: forward
    void beginSaga(const Moment&, RequestId, const SagaPlan&, Values, Out&);
    void runNextStep(const Moment&, Run&, Out&);
    void ask(const Moment&, Run&, Out&);
    void completeStep(const Moment&, Run&, const Values&, Out&);
    void retryOrCompensate(const Moment&, Run&, const std::string& reason, Out&);
    void withdrawPivot(const Moment&, Run&, const std::string& reason, Out&);
    void passPointOfNoReturn(const Moment&, Run&, Out&);
    void sendConfirms(const Moment&, const Run&, Out&, bool isRepeat = false);
    void awaitResponse(const Moment&, const Run&, Out&);
    [[nodiscard]] bool extendsTimeout(const Moment&, const Run&);
    [[nodiscard]] std::uint64_t unsettledRuns() const;

    // An orchestrator's keys in m_repeats. A service uses the numbers of its outbox events.
    static constexpr kv::Repeats::Key stepKey(SagaId saga) { return 2 * saga; }
    static constexpr kv::Repeats::Key confirmKey(SagaId saga) { return 2 * saga + 1; }
    void finishSaga(Run&, SagaState, Out&);
    void startBackOff(const Moment&, const Run&, Out&);
    void resumeAfterCrash(const Moment&, Out&);
    void settleEndedSagas(Out&);
    void onMessage(const Moment&, NodeId, const Done&, Out&);
    void onMessage(const Moment&, NodeId, const Failed&, Out&);
    void onMessage(const Moment&, NodeId, const Confirmed&, Out&);
    void onResponseTimeout(const Moment&, Run&, Out&);
    void onBackOffExpired(const Moment&, Run&, Out&);

    // recovery.cpp: backward
    void beginCompensation(const Moment&, Run&, std::uint32_t end, bool unsure,
                           const std::string& reason, Out&);
    void compensateNextStep(const Moment&, Run&, Out&);
    [[nodiscard]] std::optional<std::uint32_t> nextToCompensate(const Run&) const;
    void sendCompensate(const Moment&, Run&, Out&);
    void park(Run&, const std::string& reason, Out&);
    void onMessage(const Moment&, NodeId, const Undone&, Out&);
    void onMessage(const Moment&, NodeId, const CompensationFailed&, Out&);

    // service.cpp
    void onMessage(const Moment&, NodeId, const Execute&, Out&);
    void onMessage(const Moment&, NodeId, const Compensate&, Out&);
    void onMessage(const Moment&, NodeId, const Withdraw&, Out&);
    void onMessage(const Moment&, NodeId, const Confirm&, Out&);
    [[nodiscard]] std::optional<StepCall> callOf(SagaId, const std::string& type,
                                                 const std::string& step, const Values&,
                                                 std::uint32_t tryNumber, SagaId below) const;
    [[nodiscard]] Outcome executeStep(const Moment&, const StepCall&, Out&);
    [[nodiscard]] Outcome runAction(const Moment&, const StepCall&, Outcome outcome, Out&) const;
    [[nodiscard]] Outcome compensateStep(const Moment&, const StepCall&, bool byHand, Out&) const;
    [[nodiscard]] Outcome compensateUnexecuted(const StepCall&, Out&) const;
    [[nodiscard]] Outcome runCompensation(const StepCall&, const Entry&, Out&) const;
    [[nodiscard]] Commit commitOf(const StepCall&, Effect, EntryState) const;
    void commit(Outcome&, Out&);
    void noteDirtyReaders(const Commit&, Out&) const;

    // choreography.cpp
    void beginSaga(const Moment&, Run&, Out&);
    void startAttempt(const Moment&, const Attempt&, Out&);
    void tryExecute(const Moment&, Attempt, Out&);
    void tryCompensate(const Moment&, Attempt, bool byHand, Out&);
    void retryLater(const Moment&, const Attempt&, std::uint32_t count, Out&);
    void parkHere(const Attempt&, const StepCall&, const std::string& reason, Out&);
    void finishAttempt(const Moment&, const Attempt&, Outcome&, Out&);
    void publishDone(const StepCall&, const Values&, Commit&, Out&);
    void compensateRefused(const StepCall&, Outcome&, Out&) const;
    void publishBackward(const StepCall&, bool ran, Event, Commit&, Out&);
    [[nodiscard]] std::optional<std::uint32_t>
    nextCompensationAfter(const SagaPlan&, std::uint32_t step, bool ran) const;
    void endFailedSaga(SagaId, Out&);
    void addToOutbox(Commit&, NodeId to, Event);
    void sendEvents(const Moment&, const std::vector<Post>&, Out&, bool isRestart = false);
    void hear(NodeId to, SagaId, std::uint64_t post, Out&);
    void onEvent(const Moment&, NodeId, const Done&, Out&);
    void onEvent(const Moment&, NodeId, const Failed&, Out&);
    void onEvent(const Moment&, NodeId, const Undone&, Out&);
    void onEvent(const Moment&, NodeId, const Withdraw&, Out&);
    template <class SagaEvent>
    void compensateOnEvent(const Moment&, NodeId, const SagaEvent&, bool ran, Out&);
    void onMessage(const Moment&, NodeId, const Over&, Out&);
    void onMessage(const Moment&, NodeId, const Heard&, Out&);
    void onResend(const Moment&, std::uint64_t post, Out&);
    bool withdrawNext(const Moment&, const Post&, Out&);
    void onRetry(const Moment&, std::uint64_t about, Out&);
    [[nodiscard]] Attempt* findAttempt(SagaId, std::uint32_t step);
    [[nodiscard]] const Entry* parkedEntry(SagaId) const;
    [[nodiscard]] SagaId finishedBoundOf(SagaId) const;
    void pruneFinished(SagaId, SagaId below);
    [[nodiscard]] StepCall callOf(const Attempt&) const;
    void resumeChoreography(const Moment&, Out&);

    // overload.cpp
    void recordDuplicate(NodeId service, Out&);
    bool waitsForAbandoned(RequestId, const SagaPlan&, Out&) const;

    // requests.cpp
    void handleRequest(const Moment&, RequestId, const Start&, Out&);
    void handleRequest(const Moment&, RequestId, const Get&, Out&);
    void handleRequest(const Moment&, RequestId, const Cancel&, Out&);
    void handleRequest(const Moment&, RequestId, const Resume&, Out&);
    void handleRequest(const Moment&, RequestId, const Settle&, Out&);
    void handleRequest(const Moment&, RequestId, const Status&, Out&);
    void resolveParked(const Moment&, RequestId, SagaId, bool byHand, Out&);
    bool acceptedBefore(RequestId, Out&) const;
    void acceptRequest(RequestId, SagaId, Out&);
    [[nodiscard]] std::optional<std::string> applyDefaults(const SagaPlan&, Values&) const;
    static void replyToClient(const Run&, Out&);

    // marks.cpp
    void markRun(const Run&, Out&) const;
    void markStep(const StepCall&, const Outcome&, Out&) const;
    void markLocks(SagaId, Out&) const;
    void markRestart(Out&) const;
    void markPost(const Post&, bool isRestart, Out&) const;
    void markHeard(const Post&, Out&) const;

    // saga.cpp
    void updateSummary();
    void updateProgress();
    [[nodiscard]] std::vector<StepMark> stepStatesOf(SagaId) const;

    template <class T>
    void appendToSagaLog(Run& run, const T& write, node::Sync sync, Out& out)
    {
        applyLogEntry(run, write);
        m_focus = run.saga;
        if (!hasBug(Mistake::NoSagaLog)) {
            out.write(write, sync);
        }
    }

    [[nodiscard]] bool hasBug(Mistake mistake) const { return parameters().mistake == mistake; }
    [[nodiscard]] bool isOrchestrator() const
    {
        return m_plan->isOrchestrated() && self() == Plan::orchestrator;
    }
    [[nodiscard]] bool isService() const { return m_plan->serviceOf(self()) != nullptr; }
    [[nodiscard]] bool isOver(SagaId saga) const;
    [[nodiscard]] SagaId oldestUnfinished() const;
    [[nodiscard]] const SagaPlan& planOf(const Run& run) const
    {
        return *m_plan->script.find(run.type);
    }
    [[nodiscard]] const StepPlan& stepOf(const Run& run) const { return planOf(run).steps[run.at]; }
    [[nodiscard]] static Duration backOffDelay(const RetryPolicy&, std::uint32_t count, Dice&);
    [[nodiscard]] ServiceStateRef serviceState()
    {
        return {m_data, m_records, m_entries, m_outbox, m_transactions};
    }

    node::Seat<Saga> m_seat;
    std::shared_ptr<const Plan> m_plan;

    Role m_role = Role::Idle;
    SagaId m_saga = 0; ///< the newest saga that involves this node
    std::vector<StepMark> m_progress{}; ///< the steps of one saga, as far as this node knows them
    std::string m_alarm{};
    NodeSet m_waitingFor{};
    std::set<std::string> m_pending{}; ///< the numbers with changes that may still be compensated
    Data m_data{};
    std::vector<Run> m_runs{};
    /// Counted on this node since its last start, like the two counters below.
    std::uint32_t m_lostUpdates = 0;
    std::uint32_t m_dirtyReads = 0;
    std::uint32_t m_fuzzyReads = 0;
    std::vector<Post> m_outbox{};
    std::vector<Attempt> m_attempts{};
    std::vector<Entry> m_entries{};
    Records m_records{};
    SagaId m_newest = 0; ///< the newest saga that started here
    SagaId m_focus = 0; ///< the saga that m_progress shows
    std::uint64_t m_posts = 0;
    std::uint64_t m_transactions = 0;
    std::vector<SagaId> m_below{};
    std::deque<AcceptedRequest> m_accepted{}; ///< the newest request of each operator
    kv::Repeats m_repeats{};

    BOOST_DESCRIBE_CLASS(Saga, (), (), (),
                         (m_role, m_saga, m_progress, m_alarm, m_waitingFor, m_pending, m_data,
                          m_runs, m_lostUpdates, m_dirtyReads, m_fuzzyReads, m_outbox, m_attempts,
                          m_entries, m_records, m_newest, m_focus, m_posts, m_transactions, m_below,
                          m_accepted, m_repeats))
};

constexpr auto facets(Tag<Saga>)
{
    return std::array{FieldFacet{"role", Facet::Role},
                      FieldFacet{"saga", Facet::Epoch},
                      FieldFacet{"progress", Facet::Progress},
                      FieldFacet{"alarm", Facet::Badge},
                      FieldFacet{"waitingFor", Facet::WaitingFor},
                      FieldFacet{"pending", Facet::Badge},
                      FieldFacet{"data", Facet::Store},
                      FieldFacet{"attempts", Facet::Detail},
                      FieldFacet{"entries", Facet::Detail},
                      FieldFacet{"records", Facet::Detail},
                      FieldFacet{"newest", Facet::Detail},
                      FieldFacet{"focus", Facet::Detail},
                      FieldFacet{"posts", Facet::Detail},
                      FieldFacet{"transactions", Facet::Detail},
                      FieldFacet{"below", Facet::Detail},
                      FieldFacet{"accepted", Facet::Detail},
                      FieldFacet{"repeats", Facet::Detail}};
}

} // namespace lightcone::protocols::saga

// Instantiated once, in protocol.cpp, because the code generated from the field lists is large.
namespace lightcone::node {
extern template class TypedPayload<protocols::saga::Message>;
extern template class TypedPayload<protocols::saga::Request>;
extern template class TypedPayload<protocols::saga::Reply>;
extern template class TypedPayload<protocols::saga::Write>;
} // namespace lightcone::node
