#pragma once

#include "engine/protocols/two_phase_commit/transaction.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <string>
#include <variant>

/// The messages between coordinators, participants and clients. The names are those of R* (Mohan,
/// Lindsay, Obermarck 1986) and of Bernstein, Hadzilacos, Goodman 1987, chapter 7.
namespace lightcone::protocols::two_phase_commit {

/// Asks a participant to execute operations as part of the transaction, and to keep the locks.
struct Work
{
    TransactionId transaction = 0;
    TransactionId age = 0; ///< the number of the transaction's first attempt; lower means older
    std::uint32_t step = 0; ///< the transaction's step, from 1
    std::uint64_t boot = 0; ///< the participant's boot in which the work began; 0 for any boot
    /// The sender has finished and forgotten all its transactions below this number.
    TransactionId oldest = 0;
    Operations operations{};
};
BOOST_DESCRIBE_STRUCT(Work, (), (transaction, age, step, boot, oldest, operations))

struct Worked
{
    TransactionId transaction = 0;
    std::uint32_t step = 0;
    std::uint64_t boot = 0;
    Values values{}; ///< the values that were read
};
BOOST_DESCRIBE_STRUCT(Worked, (), (transaction, step, boot, values))

/// Reports that the participant has aborted its part.
struct WorkFailed
{
    TransactionId transaction = 0;
    Reason reason = Reason::None;
};
BOOST_DESCRIBE_STRUCT(WorkFailed, (), (transaction, reason))

/// Asks for a vote (VOTE-REQ of Bernstein et al.).
struct Prepare
{
    TransactionId transaction = 0;
    std::uint64_t boot = 0; ///< the participant's boot in which the work was done
    NodeSet participants{}; ///< the participants that must receive the decision
    TransactionId oldest = 0;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (transaction, boot, participants, oldest))

struct VoteYes
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(VoteYes, (), (transaction))

struct VoteNo
{
    TransactionId transaction = 0;
    std::string why{};
};
BOOST_DESCRIBE_STRUCT(VoteNo, (), (transaction, why))

/// The participant has changed nothing and takes no further part (R*, PA).
struct VoteReadOnly
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(VoteReadOnly, (), (transaction))

/// All participants have voted yes (Skeen 1981; Bernstein et al., §7.5).
struct PreCommit
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(PreCommit, (), (transaction))

struct PreCommitted
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(PreCommitted, (), (transaction))

struct Commit
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction))

struct Abort
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Abort, (), (transaction))

/// Acknowledges that the decision is on the participant's disk.
struct Ack
{
    TransactionId transaction = 0;
    bool damaged = false; ///< true if an operator had forced the opposite outcome there
};
BOOST_DESCRIBE_STRUCT(Ack, (), (transaction, damaged))

/// Asks for the decision (DECISION-REQ of Bernstein et al.).
struct AskDecision
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(AskDecision, (), (transaction))

/// The response to AskDecision from a node that does not know the decision either.
struct Uncertain
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Uncertain, (), (transaction))

/// Asks for a process's state in the termination protocol (STATE-REQ of Bernstein et al., §7.5).
struct AskState
{
    TransactionId transaction = 0;
    std::uint64_t round = 0; ///< the sender's round of the termination protocol
    /// True if the sender has crashed since it voted; it then decides only with responses from all.
    bool recovered = false;
};
BOOST_DESCRIBE_STRUCT(AskState, (), (transaction, round, recovered))

/// The state that a process reports in the termination protocol of three-phase commit. A process
/// that has crashed since it voted no longer counts as operational, because it has forgotten
/// whether it could commit.
enum class Standing : std::uint8_t { Unknown, Uncertain, Committable, Recovered };
BOOST_DESCRIBE_ENUM(Standing, Unknown, Uncertain, Committable, Recovered)

struct StateReport
{
    TransactionId transaction = 0;
    std::uint64_t round = 0;
    Standing standing = Standing::Unknown;
};
BOOST_DESCRIBE_STRUCT(StateReport, (), (transaction, round, standing))

using Message =
    std::variant<Work, Worked, WorkFailed, Prepare, VoteYes, VoteNo, VoteReadOnly, PreCommit,
                 PreCommitted, Commit, Abort, Ack, AskDecision, Uncertain, AskState, StateReport>;

/// Executes several reads and writes as one transaction.
struct Transact
{
    Operations operations{};
};
BOOST_DESCRIBE_STRUCT(Transact, (), (operations))

/// Subtracts from one number and adds to another, or does neither.
struct Transfer
{
    std::string from{};
    std::string to{};
    std::uint64_t amount = 1;
};
BOOST_DESCRIBE_STRUCT(Transfer, (), (from, to, amount))

/// An operator's heuristic decision: forces an outcome on a participant in doubt, without knowing
/// the real decision.
struct Heuristic
{
    TransactionId transaction = 0; ///< 0 for the first transaction that is in doubt there
    Outcome outcome = Outcome::Aborted;
};
BOOST_DESCRIBE_STRUCT(Heuristic, (), (transaction, outcome))

using Request = std::variant<Transact, Transfer, Read, Write, Heuristic>;

struct Committed
{
    TransactionId transaction = 0;
    Values values{}; ///< the values that were read; absent keys are left out
};
BOOST_DESCRIBE_STRUCT(Committed, (), (transaction, values))

struct Aborted
{
    TransactionId transaction = 0;
    Reason reason = Reason::None;
};
BOOST_DESCRIBE_STRUCT(Aborted, (), (transaction, reason))

/// The reply to Heuristic: the operator's decision was executed.
struct Resolved
{
    TransactionId transaction = 0;
    Outcome outcome = Outcome::Aborted;
};
BOOST_DESCRIBE_STRUCT(Resolved, (), (transaction, outcome))

using Reply = std::variant<Committed, Aborted, Resolved>;

using describe::Facet;
using describe::FieldFacet;
using describe::Tag;
using describe::Tone;

constexpr Tone tone(Tag<Work>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Worked>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<WorkFailed>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Prepare>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<VoteYes>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<VoteNo>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<VoteReadOnly>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<PreCommit>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<PreCommitted>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<Commit>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Abort>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Ack>)
{
    return Tone::Neutral;
}
constexpr Tone tone(Tag<AskDecision>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Uncertain>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<AskState>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<StateReport>)
{
    return Tone::Calm;
}

constexpr auto facets(Tag<Work>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"age", Facet::Detail},
                      FieldFacet{"step", Facet::Detail}, FieldFacet{"boot", Facet::Detail},
                      FieldFacet{"oldest", Facet::Detail}};
}
constexpr auto facets(Tag<Worked>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"step", Facet::Detail},
                      FieldFacet{"boot", Facet::Detail}};
}
constexpr auto facets(Tag<WorkFailed>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Prepare>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"boot", Facet::Detail},
                      FieldFacet{"participants", Facet::Detail},
                      FieldFacet{"oldest", Facet::Detail}};
}
constexpr auto facets(Tag<VoteYes>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<VoteNo>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<VoteReadOnly>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<PreCommit>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<PreCommitted>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Commit>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Abort>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Ack>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<AskDecision>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Uncertain>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<AskState>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<StateReport>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<Transfer>)
{
    return std::array{FieldFacet{"from", Facet::Key}, FieldFacet{"to", Facet::Key},
                      FieldFacet{"amount", Facet::Content}};
}
constexpr auto facets(Tag<Committed>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Aborted>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<Resolved>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}

} // namespace lightcone::protocols::two_phase_commit
