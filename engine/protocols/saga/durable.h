#pragma once

#include "engine/protocols/saga/messages.h"

#include <boost/describe/class.hpp>

namespace lightcone::protocols::saga {

/// A service's state: its numbers, its record of steps, and its outbox. A disk and a node change it
/// by the same rules.
struct ServiceStateRef
{
    Data& data;
    Records& records;
    std::vector<Entry>& entries; ///< by saga and step
    std::vector<Post>& outbox; ///< by number
    std::uint64_t& transactions;

    void commit(const Commit& write) const;

    /// The saga's changes become permanent.
    void makePermanent(SagaId saga) const;

    void clearPending(const Entry& undone) const;
    void updateOutbox(const Posts& write) const;

    /// Removes the sagas of `origin` with numbers below `below`, which have ended on all nodes.
    /// `origins` is the number of origins.
    void prune(std::uint32_t origin, std::uint32_t origins, SagaId below) const;
};

/// nullptr where there is none.
const Entry* findEntry(const std::vector<Entry>& entries, SagaId saga, std::uint32_t step);
const Run* findRun(const std::vector<Run>& runs, SagaId saga);
Run* findRun(std::vector<Run>& runs, SagaId saga);

// Applies an entry of the saga log, in memory and on disk.
void applyLogEntry(Run& run, const StepLogged& write);
void applyLogEntry(Run& run, const SagaTurns& write);
void applyLogEntry(Run& run, const SagaParks& write);
void applyLogEntry(Run& run, const SagaResumes& write);
void applyLogEntry(Run& run, const SagaEnds& write);
void applyLogEntry(Run& run, const SagaSettled& write);

/// Adds a saga. Finished sagas of the same client need no answer any more and are removed.
void addRun(std::vector<Run>& runs, const Run& run);

/// What survives a crash: the saga log (Garcia-Molina and Salem 1987, §4), the services' numbers,
/// and the records that make their steps idempotent.
struct Durable
{
    SagaId newest = 0;
    std::vector<Run> runs{};
    Data data{}; ///< numbers that have changed since the start
    Records records{};
    std::vector<Entry> entries{};
    std::vector<Post> outbox{};
    std::uint64_t posts = 0; ///< the number of the newest
    std::uint64_t transactions = 0; ///< the number of local transactions so far
    std::vector<SagaId> below{}; ///< by origin: sagas below are over everywhere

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
