#pragma once

#include "engine/kv/entries.h"
#include "engine/protocols/two_phase_commit/messages.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <variant>

/// The records of the write-ahead log, and the state that they produce. The variant decides which
/// records are forced (R*, §2, PA and PC).
namespace lightcone::protocols::two_phase_commit {

/// Records a participant's boot: the boot's number and, at the first boot, the initial data.
struct StartRecord
{
    std::uint64_t boot = 0;
    Values values{};
};
BOOST_DESCRIBE_STRUCT(StartRecord, (), (boot, values))

/// Reserves transaction numbers. A coordinator writes another such record before it uses a number
/// above `upTo`, so that it never uses a number twice.
struct NumbersRecord
{
    TransactionId upTo = 0;
};
BOOST_DESCRIBE_STRUCT(NumbersRecord, (), (upTo))

/// Stores a participant's pending changes, so that it can still either commit or abort after a
/// crash.
struct PrepareRecord
{
    TransactionId transaction = 0;
    NodeSet participants{};
    Values writes{};
};
BOOST_DESCRIBE_STRUCT(PrepareRecord, (), (transaction, participants, writes))

struct CommitRecord
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(CommitRecord, (), (transaction))

struct AbortRecord
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(AbortRecord, (), (transaction))

/// Stores an operator's heuristic decision for this participant.
struct HeuristicRecord
{
    TransactionId transaction = 0;
    Outcome outcome = Outcome::Aborted;
};
BOOST_DESCRIBE_STRUCT(HeuristicRecord, (), (transaction, outcome))

/// Lets a participant drop the outcomes of one coordinator's transactions with numbers less than
/// `below`.
struct ForgetRecord
{
    NodeId coordinator{};
    TransactionId below = 0;
    std::uint32_t coordinators = 1; ///< the number of coordinators, because a transaction's number
                                    ///< determines its coordinator
};
BOOST_DESCRIBE_STRUCT(ForgetRecord, (), (coordinator, below, coordinators))

/// Records that a coordinator is about to ask for votes (R*, PC: the collecting record; Bernstein
/// et al., §7.5: start-3PC).
struct CollectingRecord
{
    TransactionId transaction = 0;
    NodeSet participants{};
    RequestId request{};
    Values values{};
};
BOOST_DESCRIBE_STRUCT(CollectingRecord, (), (transaction, participants, request, values))

/// A coordinator's commit or abort record. `participants` must acknowledge the decision; if there
/// are none, the transaction is forgotten at once. `request` and `values` hold the reply to the
/// client.
struct DecisionRecord
{
    TransactionId transaction = 0;
    Outcome outcome = Outcome::Aborted;
    NodeSet participants{};
    RequestId request{};
    Values values{};
};
BOOST_DESCRIBE_STRUCT(DecisionRecord, (), (transaction, outcome, participants, request, values))

/// Returns the `values` for a DecisionRecord whose abort is the final reply to its request.
Values finalAbort(Reason reason);

/// Records that all participants know the decision, so the coordinator may forget the transaction.
struct EndRecord
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(EndRecord, (), (transaction))

using Record =
    std::variant<StartRecord, NumbersRecord, PrepareRecord, CommitRecord, AbortRecord,
                 HeuristicRecord, ForgetRecord, CollectingRecord, DecisionRecord, EndRecord>;

/// A participant's part of a transaction, after the participant has voted yes.
struct PreparedPart
{
    NodeSet participants{};
    Values writes{};
};
BOOST_DESCRIBE_STRUCT(PreparedPart, (), (participants, writes))

/// A coordinator's durable record of a transaction, kept until all participants know the outcome.
struct Pact
{
    std::optional<Outcome> outcome{}; ///< nullopt while votes are being collected
    NodeSet participants{};
    RequestId request{};
    Values values{};
};
BOOST_DESCRIBE_STRUCT(Pact, (), (outcome, participants, request, values))

/// A client's newest transaction and its outcome. A commit survives a crash, and with logsAborts so
/// does a final abort. An abort without a reason stands for a refusal, which always survives.
struct Session
{
    std::uint32_t sequence = 0;
    TransactionId transaction = 0;
    std::optional<Outcome> outcome{};
    Reason reason = Reason::None;
    Values values{};
};
BOOST_DESCRIBE_STRUCT(Session, (), (sequence, transaction, outcome, reason, values))

/// The state that survives a crash: the result of applying all log records.
struct Durable
{
    std::uint64_t boot = 0;
    TransactionId numbers = 0; ///< a coordinator may have used transaction numbers up to this one
    kv::Entries store{};
    PerTransaction<PreparedPart> prepared{};
    /// operators' decisions whose real outcome is not known yet.
    PerTransaction<Outcome> heuristics{};
    PerTransaction<Outcome> outcomes{}; ///< the decisions that a participant knows
    PerTransaction<Outcome> damages{}; ///< operators' decisions that differ from the real outcome
    /// For each coordinator, the number below which outcomes are forgotten.
    PerNode<TransactionId> below{};
    PerTransaction<Pact> pacts{};
    PerNode<Session> sessions{};

    void apply(const Record& record);
};
BOOST_DESCRIBE_STRUCT(Durable, (),
                      (boot, numbers, store, prepared, heuristics, outcomes, damages, below, pacts,
                       sessions))

/// Applies a transaction's writes to the store.
void install(const Values& writes, kv::Entries& store);

constexpr auto facets(Tag<StartRecord>)
{
    return std::array{FieldFacet{"boot", Facet::Detail}};
}
constexpr auto facets(Tag<PrepareRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch},
                      FieldFacet{"participants", Facet::Detail}};
}
constexpr auto facets(Tag<CommitRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<AbortRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<HeuristicRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}
constexpr auto facets(Tag<CollectingRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"request", Facet::Detail},
                      FieldFacet{"values", Facet::Detail}};
}
constexpr auto facets(Tag<DecisionRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}, FieldFacet{"request", Facet::Detail},
                      FieldFacet{"values", Facet::Detail}};
}
constexpr auto facets(Tag<EndRecord>)
{
    return std::array{FieldFacet{"transaction", Facet::Epoch}};
}

} // namespace lightcone::protocols::two_phase_commit
