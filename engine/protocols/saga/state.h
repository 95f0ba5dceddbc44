#pragma once

#include "engine/core/flat_set.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/facet.h"
#include "engine/protocols/saga/script.h"

#include <boost/container/flat_map.hpp>
#include <boost/container/flat_set.hpp>
#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

/// The types that make up a node's state.
namespace lightcone::protocols::saga {

/// From 1; each origin (a node that starts sagas) counts in steps of the number of origins.
using SagaId = std::uint64_t;
using SagaSet = boost::container::flat_set<SagaId>;
using NodeSet = FlatSet<NodeId>;
/// Each value is an integer or the name of a number.
using Values = std::map<std::string, std::string, std::less<>>;
using Data = std::map<std::string, Amount, std::less<>>;

using describe::EnumeratorTone;
using describe::Facet;
using describe::FieldFacet;
using describe::Tag;
using describe::Tone;

/// What a node is doing.
enum class Role : std::uint8_t {
    Idle, ///< no saga is running here
    Running, ///< an orchestrator whose saga goes forward
    Compensating, ///< an orchestrator whose saga is being compensated
    Holding, ///< a service with changes that may still be compensated
    Retrying, ///< a service that retries an action itself
    Parked, ///< a compensation keeps failing and needs an operator
};
BOOST_DESCRIBE_ENUM(Role, Idle, Running, Compensating, Holding, Retrying, Parked)
constexpr auto tones(Tag<Role>)
{
    return std::array{
        EnumeratorTone{"Idle", Tone::Calm},         EnumeratorTone{"Running", Tone::Strong},
        EnumeratorTone{"Compensating", Tone::Busy}, EnumeratorTone{"Holding", Tone::Busy},
        EnumeratorTone{"Retrying", Tone::Busy},     EnumeratorTone{"Parked", Tone::Bad}};
}

enum class SagaState : std::uint8_t { Running, Compensating, Parked, Completed, Compensated };
BOOST_DESCRIBE_ENUM(SagaState, Running, Compensating, Parked, Completed, Compensated)
constexpr auto tones(Tag<SagaState>)
{
    return std::array{EnumeratorTone{"Running", Tone::Strong},
                      EnumeratorTone{"Compensating", Tone::Busy},
                      EnumeratorTone{"Parked", Tone::Bad}, EnumeratorTone{"Completed", Tone::Good},
                      EnumeratorTone{"Compensated", Tone::Calm}};
}

enum class StepState : std::uint8_t {
    Ahead,
    Asked, ///< the step's action was requested
    Done,
    Refused, ///< the step was not executed and never will be
    Undoing, ///< the step's compensation or withdrawal was requested
    Undone,
    Parked,
};
BOOST_DESCRIBE_ENUM(StepState, Ahead, Asked, Done, Refused, Undoing, Undone, Parked)
constexpr auto tones(Tag<StepState>)
{
    return std::array{EnumeratorTone{"Ahead", Tone::Neutral},  EnumeratorTone{"Asked", Tone::Busy},
                      EnumeratorTone{"Done", Tone::Good},      EnumeratorTone{"Refused", Tone::Bad},
                      EnumeratorTone{"Undoing", Tone::Strong}, EnumeratorTone{"Undone", Tone::Calm},
                      EnumeratorTone{"Parked", Tone::Bad}};
}

/// One step in the progress display.
struct StepMark
{
    StepState state = StepState::Ahead;
    std::string step{};
    friend bool operator==(const StepMark&, const StepMark&) = default;
};
BOOST_DESCRIBE_STRUCT(StepMark, (), (state, step))

/// The state of one saga on the node that started it: the orchestrator, or in a choreography the
/// first step's service.
struct Run
{
    SagaId saga = 0;
    std::string type{}; ///< the saga's name in the script
    SagaState state = SagaState::Running;
    std::vector<StepMark> steps{};
    std::uint32_t at = 0; ///< the step that is being executed or compensated
    RequestId request{}; ///< the client request that gets the result
    Values values{}; ///< the saga's arguments, and the values that its steps have read
    std::string reason{}; ///< why the saga is compensated or parked
    bool byHand = false; ///< true if an operator has compensated the parked step manually
    bool settled = false; ///< true once no service needs a Confirm for this saga any more
    std::uint32_t tries = 0; ///< the attempts at the current step so far
    std::uint32_t failedTry = 0; ///< the newest attempt that is known to have failed
    std::uint32_t failures = 0; ///< failures of this compensation since an operator last resumed it
    NodeSet unsettled{}; ///< the services that have not acknowledged Confirm

    [[nodiscard]] bool isOpen() const
    {
        return state != SagaState::Completed && state != SagaState::Compensated;
    }
};
BOOST_DESCRIBE_STRUCT(Run, (),
                      (saga, type, state, steps, at, request, values, reason, byHand, settled,
                       tries, failedTry, failures, unsettled))
constexpr auto facets(Tag<Run>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch},     FieldFacet{"steps", Facet::Progress},
                      FieldFacet{"request", Facet::Detail}, FieldFacet{"values", Facet::Detail},
                      FieldFacet{"tries", Facet::Detail},   FieldFacet{"failures", Facet::Detail},
                      FieldFacet{"settled", Facet::Detail}, FieldFacet{"failedTry", Facet::Detail},
                      FieldFacet{"byHand", Facet::Detail},  FieldFacet{"unsettled", Facet::Detail}};
}

/// One read or change of a number by a step.
struct Touch
{
    std::string key;
    std::uint64_t version = 0; ///< the number's version after this access
    Amount value = 0;
    bool changed = false;
    bool seen = false; ///< true if the saga knows this value, because it has read or overwritten it
    /// For a dirty read, the saga that may still compensate the value; otherwise 0.
    SagaId dirty = 0;
    friend bool operator==(const Touch&, const Touch&) = default;
};
BOOST_DESCRIBE_STRUCT(Touch, (), (key, version, value, changed, seen, dirty))

/// An entry of a version file, which lists a number's changes so that they can be replayed.
struct Mark
{
    SagaId saga = 0;
    std::uint32_t step = 0;
    bool overwrites = false; ///< true if `amount` replaces the number, false if it is added
    Amount amount = 0;
    friend bool operator==(const Mark&, const Mark&) = default;
};
BOOST_DESCRIBE_STRUCT(Mark, (), (saga, step, overwrites, amount))

/// A service's record of one of its numbers.
struct Record
{
    std::uint64_t version = 0; ///< increases with each change
    SagaId writer = 0; ///< the saga that changed the number last
    SagaSet pending{}; ///< the sagas that may still compensate their changes to the number
    Amount base = 0; ///< the value before the first entry of `file`
    std::vector<Mark> file{}; ///< the version file, sorted by saga and step; only with versionFile
    friend bool operator==(const Record&, const Record&) = default;
};
BOOST_DESCRIBE_STRUCT(Record, (), (version, writer, pending, base, file))
using Records = std::map<std::string, Record, std::less<>>;

/// A number's new value and record after a local transaction.
struct Change
{
    std::string key;
    Amount value = 0;
    Record record{};
};
BOOST_DESCRIBE_STRUCT(Change, (), (key, value, record))
constexpr auto facets(Tag<Change>)
{
    return std::array{FieldFacet{"key", Facet::Key}, FieldFacet{"value", Facet::Content},
                      FieldFacet{"record", Facet::Detail}};
}

enum class EntryState : std::uint8_t {
    Done,
    Refused, ///< the step was declined
    Undone,
    Withdrawn, ///< a tombstone: the step was cancelled before it ran, and will never run
    Parked, ///< choreographed: the step's compensation keeps failing
};
BOOST_DESCRIBE_ENUM(EntryState, Done, Refused, Undone, Withdrawn, Parked)

/// A service's record of one step of one saga. It lets a repeated request get the same response
/// without a second execution.
struct Entry
{
    SagaId saga = 0;
    std::uint32_t step = 0;
    EntryState state = EntryState::Done;
    std::string type{};
    std::string reason{};
    Values values{}; ///< the arguments of the action and the values that it has read
    std::vector<Touch> touches{};
    std::uint32_t tries = 0; ///< attempts of a parked compensation
};
BOOST_DESCRIBE_STRUCT(Entry, (), (saga, step, state, type, reason, values, touches, tries))
constexpr auto facets(Tag<Entry>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}, FieldFacet{"type", Facet::Detail},
                      FieldFacet{"values", Facet::Detail}, FieldFacet{"touches", Facet::Detail},
                      FieldFacet{"tries", Facet::Detail}};
}

/// Choreographed: an action or compensation that a service is still trying. A crash may safely lose
/// it, because the requesting node repeats its event until the attempt is complete.
struct Attempt
{
    SagaId saga = 0;
    std::uint32_t step = 0;
    bool undo = false;
    std::string type{};
    Values values{};
    std::uint32_t tries = 0;
    std::uint32_t failures = 0;
    /// The node that gets the acknowledgement; empty for a saga's first step and for an operator's
    /// request.
    NodeId from{};
    std::uint64_t post = 0;
};
BOOST_DESCRIBE_STRUCT(Attempt, (), (saga, step, undo, type, values, tries, failures, from, post))
constexpr auto facets(Tag<Attempt>)
{
    return std::array{FieldFacet{"saga", Facet::Epoch}, FieldFacet{"values", Facet::Detail},
                      FieldFacet{"type", Facet::Detail}};
}

/// An operator's request that was accepted. A retry gets the same reply and changes nothing,
/// because another step of the saga may be parked by then.
struct AcceptedRequest
{
    RequestId request{};
    SagaId saga = 0;
};
BOOST_DESCRIBE_STRUCT(AcceptedRequest, (), (request, saga))

} // namespace lightcone::protocols::saga
