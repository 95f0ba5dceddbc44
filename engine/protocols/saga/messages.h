#pragma once

#include "engine/protocols/saga/state.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// The messages between the nodes of a saga, the requests of clients, and the writes to disk.
namespace lightcone::protocols::saga {

/// Orchestrated: asks a service to execute a step. All sagas with numbers less than `below` have
/// ended everywhere.
struct Execute
{
    SagaId saga = 0;
    std::string step{};
    std::string type{};
    std::uint32_t tryNumber = 1;
    Values values{};
    SagaId below = 0;
};
BOOST_DESCRIBE_STRUCT(Execute, (), (saga, step, type, tryNumber, values, below))

/// Orchestrated: asks a service to compensate a step, or to ensure that the step never runs. If
/// `byHand` is true, an operator has compensated the step manually, so its compensation does not
/// run.
struct Compensate
{
    SagaId saga = 0;
    std::string step{};
    std::string type{};
    std::uint32_t tryNumber = 1;
    Values values{};
    bool byHand = false;
    SagaId below = 0;
};
BOOST_DESCRIBE_STRUCT(Compensate, (), (saga, step, type, tryNumber, values, byHand, below))

/// Asks a service to ensure that a step never runs, unless it has already run. In a choreographed
/// saga, the previous step's service sends this event after its retries have timed out.
struct Withdraw
{
    SagaId saga = 0;
    std::string step{};
    std::string type{};
    Values values{};
    SagaId below = 0;
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Withdraw, (), (saga, step, type, values, below, post))

/// Reports that the step is complete. In a choreographed saga, this event starts the next step.
struct Done
{
    SagaId saga = 0;
    std::string step{};
    std::string type{};
    Values values{};
    SagaId below = 0;
    std::uint64_t post = 0; ///< choreographed: the event's number, which Heard acknowledges
};
BOOST_DESCRIBE_STRUCT(Done, (), (saga, step, type, values, below, post))

enum class Verdict : std::uint8_t {
    Declined, ///< a permanent refusal
    Failed, ///< a temporary failure
    Busy, ///< another saga has a semantic lock
};
BOOST_DESCRIBE_ENUM(Verdict, Declined, Failed, Busy)

/// Reports that the step was not executed. In a choreographed saga it never will be, and the
/// earlier services compensate their steps.
struct Failed
{
    SagaId saga = 0;
    std::string step{};
    std::string type{};
    Verdict verdict = Verdict::Failed;
    std::string reason{};
    std::uint32_t tryNumber = 1;
    SagaId below = 0;
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Failed, (), (saga, step, type, verdict, reason, tryNumber, below, post))

/// Reports that the step is compensated, or has never run and never will.
struct Undone
{
    SagaId saga = 0;
    std::string step{};
    std::string type{};
    bool ran = true;
    SagaId below = 0;
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Undone, (), (saga, step, type, ran, below, post))

/// Reports that this attempt at a compensation has failed.
struct CompensationFailed
{
    SagaId saga = 0;
    std::string step{};
    std::string reason{};
    std::uint32_t tryNumber = 1;
};
BOOST_DESCRIBE_STRUCT(CompensationFailed, (), (saga, step, reason, tryNumber))

/// Announces that the saga has passed its point of no return, so its changes are permanent.
struct Confirm
{
    SagaId saga = 0;
    SagaId below = 0;
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Confirm, (), (saga, below, post))

struct Confirmed
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Confirmed, (), (saga))

/// Choreographed: the last step's service tells the first step's service that the saga is complete.
struct Over
{
    SagaId saga = 0;
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Over, (), (saga, post))

/// Choreographed: acknowledges an event, once the event's effect is on disk.
struct Heard
{
    SagaId saga = 0;
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Heard, (), (saga, post))

using Message = std::variant<Execute, Compensate, Withdraw, Done, Failed, Undone,
                             CompensationFailed, Confirm, Confirmed, Over, Heard>;

/// Choreographed: an event in the outbox, which is sent repeatedly until it is acknowledged.
using Event = std::variant<Withdraw, Done, Failed, Undone, Confirm, Over>;
struct Post
{
    std::uint64_t number = 0;
    NodeId to{};
    Event event{};
    std::uint32_t tries = 0;
};
BOOST_DESCRIBE_STRUCT(Post, (), (number, to, event, tries))

/// Starts the named saga with these arguments. An empty name means the script's first saga.
struct Start
{
    std::string saga{};
    Values arguments{};
};
BOOST_DESCRIBE_STRUCT(Start, (), (saga, arguments))

/// Reads one number of a service, even if a saga is changing it.
struct Get
{
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(Get, (), (key))

/// Compensates a saga that has not passed its point of no return.
struct Cancel
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Cancel, (), (saga))

/// Retries a parked compensation, after an operator has removed the cause of its failures.
struct Resume
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Resume, (), (saga))

/// Reports that an operator has compensated a parked step manually. The saga continues with the
/// next compensation.
struct Settle
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Settle, (), (saga))

/// Asks what the receiver knows about a saga.
struct Status
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Status, (), (saga))

using Request = std::variant<Start, Get, Cancel, Resume, Settle, Status>;

/// The reply to Start: the saga has completed, is compensated, or is parked.
struct Ended
{
    SagaState state = SagaState::Completed;
    SagaId saga = 0;
    std::optional<std::string> reason{}; ///< why the saga was compensated or parked
};
BOOST_DESCRIBE_STRUCT(Ended, (), (state, saga, reason))

struct Number
{
    Amount value = 0;
    bool pending = false; ///< true if a saga has changed the number and may still compensate that
};
BOOST_DESCRIBE_STRUCT(Number, (), (value, pending))

/// The reply to Status: what one node knows about a saga. `state` is nullopt unless the node has
/// the saga in its log.
struct Known
{
    std::optional<SagaState> state{};
    SagaId saga = 0;
    std::vector<StepMark> steps{};
};
BOOST_DESCRIBE_STRUCT(Known, (), (state, saga, steps))

struct Accepted
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Accepted, (), (saga))

using Reply = std::variant<Ended, Number, Known, Accepted>;

// The saga log: written by an orchestrator, or by the service of a choreographed saga's first step.

struct SagaBegins
{
    Run run{};
};
BOOST_DESCRIBE_STRUCT(SagaBegins, (), (run))

struct StepLogged
{
    SagaId saga = 0;
    std::uint32_t step = 0;
    StepState state = StepState::Done;
    Values values{}; ///< the values that the step has read
};
BOOST_DESCRIBE_STRUCT(StepLogged, (), (saga, step, state, values))

/// Logs the decision to compensate the saga, starting with the step before `end`. If `unsure` is
/// true, that step may or may not have run.
struct SagaTurns
{
    SagaId saga = 0;
    std::uint32_t end = 0;
    bool unsure = false;
    std::string reason{};
};
BOOST_DESCRIBE_STRUCT(SagaTurns, (), (saga, end, unsure, reason))

struct SagaParks
{
    SagaId saga = 0;
    std::uint32_t step = 0;
    std::uint32_t tries = 0;
    std::string reason{};
};
BOOST_DESCRIBE_STRUCT(SagaParks, (), (saga, step, tries, reason))

struct SagaResumes
{
    SagaId saga = 0;
    bool byHand = false;
};
BOOST_DESCRIBE_STRUCT(SagaResumes, (), (saga, byHand))

struct SagaEnds
{
    SagaId saga = 0;
    SagaState state = SagaState::Completed;
    std::string reason{};
};
BOOST_DESCRIBE_STRUCT(SagaEnds, (), (saga, state, reason))

struct SagaSettled
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(SagaSettled, (), (saga))

// The records that a service writes.

enum class Effect : std::uint8_t {
    None, ///< no data changes, but the service remembers the step
    Action,
    Undo,
    ByHand, ///< an operator has compensated the action manually
};
BOOST_DESCRIBE_ENUM(Effect, None, Action, Undo, ByHand)

/// One local transaction: the result of a step, the numbers that it changed, and the events for
/// other services (Microservices Patterns §3.3.7: the transactional outbox).
struct Commit
{
    Effect effect = Effect::None;
    Entry entry{};
    std::vector<Change> changes{};
    std::vector<Post> posts{};
    std::uint32_t origin = 0; ///< the index of the node that started the saga, among the origins
    std::uint32_t origins = 1;
    SagaId below = 0; ///< that origin's sagas below this number have ended everywhere
};
BOOST_DESCRIBE_STRUCT(Commit, (), (effect, entry, changes, posts, origin, origins, below))

/// Records that a saga's changes are permanent.
struct Settles
{
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(Settles, (), (saga))

/// Choreographed: adds events to the outbox, and removes the events that no longer need to be sent.
struct Posts
{
    std::vector<Post> added{};
    std::vector<std::uint64_t> heard{};
};
BOOST_DESCRIBE_STRUCT(Posts, (), (added, heard))

using Write = std::variant<SagaBegins, StepLogged, SagaTurns, SagaParks, SagaResumes, SagaEnds,
                           SagaSettled, Commit, Settles, Posts>;

constexpr Tone tone(Tag<Execute>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Compensate>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Withdraw>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Done>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Failed>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Undone>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<CompensationFailed>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Confirm>)
{
    return Tone::Neutral;
}
constexpr Tone tone(Tag<Confirmed>)
{
    return Tone::Neutral;
}
constexpr Tone tone(Tag<Over>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Heard>)
{
    return Tone::Neutral;
}

constexpr auto facets(Tag<Execute>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},    FieldFacet{"step", Facet::Content},
                      FieldFacet{"type", Facet::Detail},   FieldFacet{"tryNumber", Facet::Detail},
                      FieldFacet{"values", Facet::Detail}, FieldFacet{"below", Facet::Detail}};
}
constexpr auto facets(Tag<Compensate>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},    FieldFacet{"step", Facet::Content},
                      FieldFacet{"type", Facet::Detail},   FieldFacet{"tryNumber", Facet::Detail},
                      FieldFacet{"values", Facet::Detail}, FieldFacet{"below", Facet::Detail}};
}
constexpr auto facets(Tag<Withdraw>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},   FieldFacet{"step", Facet::Content},
                      FieldFacet{"type", Facet::Detail},  FieldFacet{"values", Facet::Detail},
                      FieldFacet{"below", Facet::Detail}, FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<Done>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},   FieldFacet{"step", Facet::Content},
                      FieldFacet{"type", Facet::Detail},  FieldFacet{"values", Facet::Detail},
                      FieldFacet{"below", Facet::Detail}, FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<Failed>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},   FieldFacet{"step", Facet::Content},
                      FieldFacet{"type", Facet::Detail},  FieldFacet{"tryNumber", Facet::Detail},
                      FieldFacet{"below", Facet::Detail}, FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<Undone>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},   FieldFacet{"step", Facet::Content},
                      FieldFacet{"type", Facet::Detail},  FieldFacet{"ran", Facet::Detail},
                      FieldFacet{"below", Facet::Detail}, FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<CompensationFailed>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}, FieldFacet{"step", Facet::Content},
                      FieldFacet{"tryNumber", Facet::Detail}};
}
constexpr auto facets(Tag<Confirm>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}, FieldFacet{"below", Facet::Detail},
                      FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<Confirmed>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}};
}
constexpr auto facets(Tag<Over>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}, FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<Heard>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}, FieldFacet{"post", Facet::Detail}};
}
constexpr auto facets(Tag<Get>)
{
    return std::array{FieldFacet{"key", Facet::Key}};
}

} // namespace lightcone::protocols::saga
