#pragma once

#include "engine/protocols/saga/messages.h"

#include <boost/describe/class.hpp>

namespace lightcone::protocols::saga {

/// References to a service's state: its numbers, its records of steps, and its outbox. The disk and
/// the node both change that state through this type, so they follow the same rules.
struct ServiceStateRef
{
    Data& data;
    Records& records;
    std::vector<Entry>& entries; ///< sorted by saga and step
    std::vector<Post>& outbox; ///< sorted by number
    std::uint64_t& transactions;

    void commit(const Commit& write) const;

    /// Makes the saga's changes permanent: they can no longer be compensated.
    void makePermanent(SagaId saga) const;

    void clearPending(const Entry& undone) const;
    void updateOutbox(const Posts& write) const;

    /// Removes the sagas of `origin` with numbers less than `below`, which have ended on all nodes.
    /// An origin is a node that starts sagas, and `origins` is the number of such nodes.
    void prune(std::uint32_t origin, std::uint32_t origins, SagaId below) const;
};

/// These functions return nullptr if there is no such entry or saga.
const Entry* findEntry(const std::vector<Entry>& entries, SagaId saga, std::uint32_t step);
const Run* findRun(const std::vector<Run>& runs, SagaId saga);
Run* findRun(std::vector<Run>& runs, SagaId saga);

// These functions apply an entry of the saga log, in memory and on disk.
void applyLogEntry(Run& run, const StepLogged& write);
void applyLogEntry(Run& run, const SagaTurns& write);
void applyLogEntry(Run& run, const SagaParks& write);
void applyLogEntry(Run& run, const SagaResumes& write);
void applyLogEntry(Run& run, const SagaEnds& write);
void applyLogEntry(Run& run, const SagaSettled& write);

/// Adds a saga. Removes the finished sagas of the same client, which no longer waits for their
/// replies.
void addRun(std::vector<Run>& runs, const Run& run);

/// The state that survives a crash: the saga log (Garcia-Molina and Salem 1987, §4), the services'
/// numbers, and the records that make their steps idempotent.
struct Durable
{
    SagaId newest = 0;
    std::vector<Run> runs{};
    Data data{}; ///< the numbers that have changed since the first boot
    Records records{};
    std::vector<Entry> entries{};
    std::vector<Post> outbox{};
    std::uint64_t posts = 0; ///< the number of the newest outbox event
    std::uint64_t transactions = 0; ///< the number of local transactions so far
    /// For each origin, the number below which sagas have ended everywhere.
    std::vector<SagaId> below{};

    void apply(const Write& write);
};
BOOST_DESCRIBE_STRUCT(Durable, (),
                      (newest, runs, data, records, entries, outbox, posts, transactions, below))
constexpr auto facets(Tag<Durable>)
{
    return std::array{FieldFacet{"newest", Facet::Epoch}, FieldFacet{"records", Facet::Detail},
                      FieldFacet{"entries", Facet::Detail}, FieldFacet{"below", Facet::Detail}};
}

} // namespace lightcone::protocols::saga
