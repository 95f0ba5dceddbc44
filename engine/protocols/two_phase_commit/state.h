#pragma once

#include "engine/core/time.h"
#include "engine/protocols/two_phase_commit/durable.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The types that make up a node's state.
namespace lightcone::protocols::two_phase_commit {

/// What a node is doing in a transaction. A node with several transactions shows the most important
/// phase.
enum class Phase : std::uint8_t {
    Idle,
    Working, ///< reads and writes under locks; may still abort unilaterally
    Blocked, ///< participant: waits for a lock
    Collecting, ///< coordinator: has asked for votes
    InDoubt, ///< participant: has voted yes and does not know the decision; holds its locks
    PreCommitting, ///< coordinator of a three-phase commit: all voted yes, and PreCommit was sent
    PreCommitted, ///< participant: knows that all voted yes
    Terminating, ///< participant: decides in place of the coordinator
    Recovering, ///< coordinator: has lost the outcome in a crash, and asks for it
    Committing, ///< coordinator: has decided; some participants have not acknowledged
    Aborting,
};
BOOST_DESCRIBE_ENUM(Phase, Idle, Working, Blocked, Collecting, InDoubt, PreCommitting, PreCommitted,
                    Terminating, Recovering, Committing, Aborting)

/// The stage of a coordinator's newest transaction.
enum class Stage : std::uint8_t { Work, Vote, Decide, Acknowledge };
BOOST_DESCRIBE_ENUM(Stage, Work, Vote, Decide, Acknowledge)

enum class Mark : std::uint8_t { Ahead, Now, Done, Undone };
BOOST_DESCRIBE_ENUM(Mark, Ahead, Now, Done, Undone)

struct Milestone
{
    Stage stage = Stage::Work;
    Mark mark = Mark::Ahead;
};
BOOST_DESCRIBE_STRUCT(Milestone, (), (stage, mark))

/// A lock that a transaction holds or waits for.
struct Lock
{
    TransactionId transaction = 0;
    std::string key{};
    bool exclusive = false;
    bool waits = false;
    TransactionId age = 0;
    Instant since{};
};
BOOST_DESCRIBE_STRUCT(Lock, (), (transaction, key, exclusive, waits, age, since))

/// A participant's part of a transaction.
struct Branch
{
    TransactionId age = 0;
    Phase phase = Phase::Working;
    Instant since{}; ///< when the branch entered this phase
    std::uint32_t step = 0; ///< the newest step that was requested
    bool worked = false; ///< true if `step` is complete
    Operations pending{}; ///< the operations of `step`, while it waits for locks
    Values answer{}; ///< the values that `step` has read
    boost::container::flat_set<std::string> reads{};
    Values writes{}; ///< the pending changes
    /// The keys whose numbers must not fall below 0.
    boost::container::flat_set<std::string> taken{};
    std::string objection{}; ///< a reason to vote no, whatever happens next; may be empty
    NodeSet participants{}; ///< empty until this participant votes yes
    bool recovered = false; ///< true if the participant has crashed since it voted
    /// An operator's decision; the participant still asks for the real decision.
    std::optional<Outcome> heuristic{};
};
BOOST_DESCRIBE_STRUCT(Branch, (),
                      (age, phase, since, step, worked, pending, answer, reads, writes, taken,
                       objection, participants, recovered, heuristic))

/// What a coordinator knows about one participant's part.
struct Part
{
    /// The participant's boot in which the work runs; 0 before its first response.
    std::uint64_t boot = 0;
    bool writes = false;
    Ballot vote = Ballot::None;
    bool ready = false; ///< true if the participant has acknowledged PreCommit
    /// True if the participant has the decision on disk, or does not need it.
    bool acknowledged = false;
};
BOOST_DESCRIBE_STRUCT(Part, (), (boot, writes, vote, ready, acknowledged))

/// A transaction as its coordinator sees it.
struct Transaction
{
    RequestId request{};
    TransactionId age = 0;
    std::uint32_t restarts = 0;
    Operations operations{};
    std::uint32_t step = 0;
    std::uint32_t done = 0; ///< the number of operations in earlier steps
    Phase phase = Phase::Working;
    Instant since{};
    PerNode<Part> parts{};
    Values values{}; ///< the values that were read
    Reason reason = Reason::None;
};
BOOST_DESCRIBE_STRUCT(Transaction, (),
                      (request, age, restarts, operations, step, done, phase, since, parts, values,
                       reason))

/// A transaction that a lock conflict has aborted, and that will be retried.
struct Rerun
{
    RequestId request{};
    TransactionId age = 0;
    std::uint32_t restarts = 0;
    Operations operations{};
    Reason reason = Reason::None;
};
BOOST_DESCRIBE_STRUCT(Rerun, (), (request, age, restarts, operations, reason))

/// The state of the termination protocol of a three-phase commit, on the participant that acts as
/// the new coordinator.
struct Termination
{
    std::uint64_t round = 0;
    PerNode<Standing> reports{};
    bool preCommits = false; ///< true after PreCommit was sent to the uncertain nodes
};
BOOST_DESCRIBE_STRUCT(Termination, (), (round, reports, preCommits))

constexpr auto tones(Tag<Phase>)
{
    using describe::EnumeratorTone;
    return std::array{
        EnumeratorTone{"Idle", Tone::Calm},         EnumeratorTone{"Working", Tone::Busy},
        EnumeratorTone{"Blocked", Tone::Busy},      EnumeratorTone{"Collecting", Tone::Strong},
        EnumeratorTone{"InDoubt", Tone::Bad},       EnumeratorTone{"PreCommitting", Tone::Strong},
        EnumeratorTone{"PreCommitted", Tone::Busy}, EnumeratorTone{"Terminating", Tone::Strong},
        EnumeratorTone{"Recovering", Tone::Bad},    EnumeratorTone{"Committing", Tone::Good},
        EnumeratorTone{"Aborting", Tone::Neutral}};
}

constexpr auto tones(Tag<Mark>)
{
    using describe::EnumeratorTone;
    return std::array{EnumeratorTone{"Now", Tone::Busy}, EnumeratorTone{"Done", Tone::Good},
                      EnumeratorTone{"Undone", Tone::Bad}};
}

constexpr auto facets(Tag<Lock>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"key", Facet::Key},
                      FieldFacet{"age", Facet::Detail}, FieldFacet{"since", Facet::Detail}};
}

} // namespace lightcone::protocols::two_phase_commit
