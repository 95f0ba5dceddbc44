#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/value.h"
#include "engine/node/pictures.h"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace lightcone::node {

/// How a view arranges the nodes of a protocol.
enum class Layout : std::uint8_t {
    Ring, ///< a circle of equal nodes
    Tiers, ///< columns from left to right by Member::tier (clients, balancers, backends; a chain)
};

/// An end of a range: a number, a duration, or the name of another parameter, whose value is the
/// end. monostate: the range has no such end.
using RangeEnd = std::variant<std::monostate, std::int64_t, double, Duration, std::string>;

/// The values that a number or a duration may have. The ends belong to the range.
struct Range
{
    RangeEnd from{};
    RangeEnd to{};
};

struct ParameterCard
{
    std::string name{};
    std::string text{}; ///< one sentence, with the unit
    describe::Value byDefault{}; ///< includes its shape; filled in from Parameters
    std::string live{}; ///< a better value for real nodes, if there is one
    Range range{}; ///< checked before members() is called

    /// It only brings back the steps of an earlier release, so forms and manuals leave it out.
    /// Files do not store this.
    bool forOldSteps = false;
};

/// A setting that experiments offer first. Any other parameter can be varied by itself.
struct VariableCard
{
    std::string name; ///< in a `vary` line
    std::string words; ///< "election time-out"
    std::string measure; ///< what it changes most: "p99"
    /// The first gets the value, and the others keep their ratio to it. Empty: only `name`.
    std::vector<std::string> parameters{};
    std::string when{}; ///< about the parameters, as in Pictures
};

struct RequestCard
{
    std::string name{}; ///< as in a scenario: "put"
    std::string text{};
    std::string sample{}; ///< "put x 1"
    describe::Value byDefault{}; ///< a record with default values for the fields; filled in
    bool readOnly = false;

    /// It changes the cluster, or overrules the protocol. Real nodes take it only from an operator;
    /// any simulated client may send it. Files do not store this.
    bool needsOperator = false;
};

struct InvariantCard
{
    std::string name; ///< "election safety"
    std::string text; ///< what always holds
    std::string source; ///< its source: "Ongaro and Ousterhout 2014, figure 3"

    /// The invariant could report a false violation if earlier steps are unknown. It is not judged
    /// after a gap in the run.
    bool needsWholeRun = false;
};

struct MistakeCard
{
    std::string name; ///< the value of `mistake`: "forgetsVote"
    std::string text;
    std::string caughtBy; ///< the name of the invariant that catches it

    // What the mistake needs to show itself. Files do not store this.
    std::string settings{}; ///< without these it cannot act: "strategy=quorum"
    std::string helpfulSettings{}; ///< with these a search finds it sooner: "preVote=false"
    std::vector<std::string> faults{}; ///< that a search does not try by default: "disks", "clocks"
    std::vector<std::string> requests{}; ///< the names of the requests to try; empty: all
};

/// An answer which promises that its request has no lasting effect, even if a copy arrives later.
struct NoEffectCard
{
    std::string reply; ///< its type: "Aborted"
    std::string when; ///< a condition about the reply, as in Pictures
    std::string heldBy; ///< the name of the invariant that holds the promise, or "linearizable"
};

struct RoleCard
{
    std::string name;
    std::string text;
};

/// A protocol's description of itself. It is pure data, and all that views, help texts and files
/// need.
struct Card
{
    std::string id; ///< "raft", the name of its folder
    std::string title; ///< "Raft"
    std::string family; ///< "Consensus", "Transactions", "Storage", "Traffic"
    std::string summary; ///< one sentence
    std::vector<std::string> sources;
    std::vector<RoleCard> roles;
    Layout layout = Layout::Ring;
    std::vector<ParameterCard> parameters;
    std::vector<RequestCard> requests;
    std::vector<InvariantCard> invariants;
    std::vector<MistakeCard> mistakes;
    std::vector<std::string> timers; ///< names, indexed by TimerId::kind
    describe::ShapePtr state;
    describe::ShapePtr message;
    describe::ShapePtr request;
    describe::ShapePtr reply;
    describe::ShapePtr write;

    /// Increase this with each change that can make a node take different steps. An explorer
    /// repeats the steps of real nodes, so both must have the same number. Shipped protocols
    /// get it from their rows in node/releases.cpp.
    std::uint32_t behaviour = 1;

    Pictures pictures{};
    std::vector<VariableCard> variables{}; ///< files do not store these
    std::vector<NoEffectCard> withoutEffect{}; ///< files do not store these
};

/// One node of a cluster.
struct Member
{
    NodeId id;
    std::string name; ///< "n1", "balancer"
    std::string role; ///< its fixed role, if the protocol assigns one: "coordinator"
    std::uint32_t tier = 0; ///< its column under Layout::Tiers
    bool takesRequests = true; ///< whether clients may ask it
    bool spare = false; ///< not started until a user starts it
};

} // namespace lightcone::node
