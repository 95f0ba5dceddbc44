#pragma once

#include "engine/core/flat_set.h"
#include "engine/core/time.h"
#include "engine/real/systems/etcd/messages.h"

#include <boost/describe/enum.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::systems::etcd {

/// The settings of the cluster line.
struct Parameters
{
    std::uint32_t nodes = 3;
    bool preVote = true;
    Duration heartbeat = std::chrono::milliseconds(100);
    Duration electionTimeout = std::chrono::seconds(1);
    std::uint32_t snapshotThreshold = 10'000;
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (nodes, preVote, heartbeat, electionTimeout, snapshotThreshold))

enum class Role : std::uint8_t { Follower, PreCandidate, Candidate, Leader, Learner };
BOOST_DESCRIBE_ENUM(Role, Follower, PreCandidate, Candidate, Leader, Learner)

constexpr auto tones(describe::Tag<Role>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{
        EnumeratorTone{"Follower", Tone::Calm}, EnumeratorTone{"PreCandidate", Tone::Busy},
        EnumeratorTone{"Candidate", Tone::Busy}, EnumeratorTone{"Leader", Tone::Strong},
        EnumeratorTone{"Learner", Tone::Neutral}};
}

using Store = std::map<std::string, std::string>;

/// The state of a member, with the field names of Lightcone's Raft.
struct State
{
    Role role = Role::Follower;
    Term term = 0;
    NodeId votedFor{};
    NodeId leader{};
    Index commitIndex = 0;
    Index lastApplied = 0;
    std::map<NodeId, Index> nextIndex{}; ///< only for a leader
    std::map<NodeId, Index> matchIndex{};
    /// The entries that any member has committed and this member has not applied.
    std::uint64_t lag = 0;
    std::string alarms{}; ///< "NOSPACE CORRUPT"
    std::optional<std::uint64_t> dbSize{}; ///< in bytes
    std::vector<std::string> members{};
    std::uint32_t quorum = 0;
    std::string version{};
    /// What the member refuses to report: "alarms", "members", "alarms and members"
    std::string withheld{};

    // These fields come only from messages, so they are empty for a watched cluster.
    FlatSet<NodeId> votes{};
    std::vector<Entry> log{}; ///< the newest entries
    Index logStart = 1;

    std::optional<Store> store{}; ///< the oldest keys; only in clusters that Lightcone started
};
BOOST_DESCRIBE_STRUCT(State, (),
                      (role, term, votedFor, votes, log, commitIndex, lastApplied, leader,
                       nextIndex, matchIndex, quorum, store, logStart, lag, alarms, dbSize, members,
                       version, withheld))

constexpr auto facets(describe::Tag<State>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{FieldFacet{"role", Facet::Role},
                      FieldFacet{"term", Facet::Epoch},
                      FieldFacet{"votedFor", Facet::Peer},
                      FieldFacet{"votes", Facet::Votes},
                      FieldFacet{"log", Facet::Log},
                      FieldFacet{"commitIndex", Facet::Committed},
                      FieldFacet{"lastApplied", Facet::Applied},
                      FieldFacet{"quorum", Facet::Quorum},
                      FieldFacet{"store", Facet::Store},
                      FieldFacet{"logStart", Facet::LogStart},
                      FieldFacet{"lag", Facet::Level},
                      FieldFacet{"alarms", Facet::Badge},
                      FieldFacet{"withheld", Facet::Badge},
                      FieldFacet{"dbSize", Facet::Level},
                      FieldFacet{"members", Facet::Detail},
                      FieldFacet{"version", Facet::Detail}};
}

} // namespace lightcone::real::systems::etcd
