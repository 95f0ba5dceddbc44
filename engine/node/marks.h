#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <type_traits>
#include <vector>

/// *Marks* are annotations with which a step records what its node waits for and what it believes,
/// so that Lightcone can explain latencies and failures. Marks are stored beside the events, and
/// change neither a run nor its hash. See resources/manual/reference/marks.md.
namespace lightcone::node {

/// What a mark is about: a request, a piece of work such as {"transaction", 17}, or a belief such
/// as {"down", backend.value}. A subject means the same on every node.
struct Subject
{
    std::string_view name{}; ///< empty for a request
    std::uint64_t number = 0;

    constexpr Subject() = default;
    constexpr Subject(std::string_view itsName, std::uint64_t itsNumber)
        : name(itsName)
        , number(itsNumber)
    {
    }
    constexpr Subject(RequestId request) // NOLINT(google-explicit-constructor)
        : number(std::uint64_t{request.client.value} << 32 | request.sequence)
    {
    }
};

/// The kind of a mark, named after the Marker function that makes it. Files store these numbers.
enum class MarkKind : std::uint8_t {
    Waits,
    Hears,
    WaitsBehind,
    ContinuesAs,
    Sleeps,
    BacksOff,
    Works,
    Ends,
    GivesUp,
    Misses,
    Learns,
    Infers,
    BeginsRound,
    CountsReply,
    WinsRound,
    AbandonsRound,
    DiscountsReply,
};

constexpr bool isAboutRound(MarkKind kind)
{
    return kind >= MarkKind::BeginsRound;
}

struct Mark
{
    MarkKind kind = MarkKind::Ends;
    Subject subject{};
    std::string_view what{}; ///< the name of a WaitCard
    Subject other{};
    std::span<const NodeId> peers{};
    std::size_t needed = 0;
    Duration silence{};
};

/// A number or a node that fills a placeholder in a rule's sentence (RuleCard::told).
struct RuleValue
{
    std::int64_t number = 0;
    bool isNode = false;

    template <std::integral Number>
    explicit constexpr RuleValue(Number value)
        : number(static_cast<std::int64_t>(value))
    {
    }
    explicit constexpr RuleValue(NodeId node)
        : number(node.value)
        , isNode(true)
    {
    }
};

/// Receives the marks of one step. A sink must copy the data that a mark points to.
class MarkSink
{
public:
    MarkSink() = default;
    MarkSink(const MarkSink&) = delete;
    MarkSink& operator=(const MarkSink&) = delete;
    virtual ~MarkSink() = default;

    virtual void add(const Mark&) = 0;
    virtual void addRule(std::string_view /*name*/, std::span<const RuleValue>) { }
};

/// The functions with which a protocol adds marks. They do nothing in a run that is not recorded.
///
/// On each node, a subject has one wait at a time. A new wait replaces the old one; ends(),
/// givesUp() and a crash end the wait. The node's response to a request ends that request's wait.
class Marker
{
public:
    explicit Marker(MarkSink* sink)
        : m_sink(sink)
    {
    }

    /// Returns true if marks are recorded. Check this before computing anything that only a mark
    /// needs.
    [[nodiscard]] bool isMarking() const { return m_sink != nullptr; }

    /// Marks that the step follows the named rule of the card's algorithm. Up to three numbers or
    /// nodes fill the placeholders in the rule's sentence.
    template <class... Values>
        requires(sizeof...(Values) <= 3)
    void applies(std::string_view rule, Values... values)
    {
        if (isMarking()) [[unlikely]] {
            const std::array<RuleValue, sizeof...(Values)> all{RuleValue(values)...};
            m_sink->addRule(rule, all);
        }
    }

    /// Marks that the subject waits for `needed` of the peers. `what` names a WaitCard. Pass
    /// `theirs` if the peers mark their own part of the work under a different subject.
    template <class Nodes>
    void waits(Subject subject, std::string_view what, const Nodes& peers, std::size_t needed,
               Subject theirs = {})
    {
        if (isMarking()) {
            markWith(peers, {MarkKind::Waits, subject, what, theirs, {}, needed});
        }
    }

    void waits(Subject subject, std::string_view what, NodeId peer, Subject theirs = {})
    {
        waits(subject, what, std::span<const NodeId>(&peer, 1), 1, theirs);
    }

    /// Marks that one of the awaited peers has done its part. The wait for the others continues.
    void hears(Subject subject, NodeId peer)
    {
        if (isMarking()) {
            m_sink->add({MarkKind::Hears, subject, {}, {}, {&peer, 1}});
        }
    }

    /// Marks that the subject waits for another subject on this node, such as a lock's holder, the
    /// head of a queue or a leader.
    void waitsBehind(Subject subject, std::string_view what, Subject other)
    {
        mark(MarkKind::WaitsBehind, subject, what, other);
    }

    /// Marks that the subject continues under the name `other`, as when a request becomes a
    /// transaction.
    void continuesAs(Subject subject, Subject other)
    {
        mark(MarkKind::ContinuesAs, subject, {}, other);
    }

    /// Marks that the subject continues as `other`, a piece of work that nodes pass on to each
    /// other. Among the open waits of `other` on all nodes, the newest one counts.
    void follows(Subject subject, Subject other)
    {
        if (isMarking()) {
            m_sink->add({MarkKind::ContinuesAs, subject, {}, other, {}, 1}); // on any one node
        }
    }

    /// Marks that the subject waits for a timer, although nothing has failed.
    void sleeps(Subject subject, std::string_view what) { mark(MarkKind::Sleeps, subject, what); }

    /// Marks that the subject waits for its next attempt. The pause is attributed to the cause of
    /// the failed attempt.
    void backsOff(Subject subject, std::string_view what)
    {
        mark(MarkKind::BacksOff, subject, what);
    }

    /// Marks that the node itself is busy with the subject.
    void works(Subject subject, std::string_view what) { mark(MarkKind::Works, subject, what); }

    /// Marks that the subject's wait is over, or that the belief no longer holds.
    void ends(Subject subject) { mark(MarkKind::Ends, subject); }

    // The following functions record a reason: why work fails, or why the node holds a belief.

    /// Marks that the subject's wait has failed, which also ends the wait.
    void givesUp(Subject subject) { mark(MarkKind::GivesUp, subject); }

    /// Records as the reason that the node has heard from fewer than `needed` of the peers for the
    /// duration `silence`.
    template <class Nodes>
    void misses(Subject subject, std::string_view what, const Nodes& peers, std::size_t needed,
                Duration silence)
    {
        if (isMarking()) {
            markWith(peers, {MarkKind::Misses, subject, what, {}, {}, needed, silence});
        }
    }

    void misses(Subject subject, std::string_view what, NodeId peer, Duration silence)
    {
        misses(subject, what, std::span<const NodeId>(&peer, 1), 1, silence);
    }

    /// Records the step's trigger as the reason: the crash before a restart, an operator's request,
    /// or the reason that the message's sender had marked for this subject (or for `theirs`, if
    /// given).
    void learns(Subject subject, std::string_view what, Subject theirs = {})
    {
        mark(MarkKind::Learns, subject, what, theirs);
    }

    /// Records another subject of this node as the reason. Several calls in one step form a joint
    /// reason. Without `other`, the reason is the node's own decision.
    void infers(Subject subject, std::string_view what, Subject other = {})
    {
        mark(MarkKind::Infers, subject, what, other);
    }

    // The following functions record a *round*: one attempt to get replies from several peers. A
    // round's subject has the name of a RoundCard and a number, as in {"votes", term}.

    /// Marks that the round needs `quorum` of the voters. If this node is a voter, it counts at
    /// once. Pass a quorum of 0 if no number describes the quorum, as in a grid.
    template <class Nodes>
    void beginsRound(Subject round, const Nodes& voters, std::size_t quorum)
    {
        if (isMarking()) {
            markWith(voters, {MarkKind::BeginsRound, round, {}, {}, {}, quorum});
        }
    }

    /// Marks that the peer's reply counts for the round. Mark the deciding reply too.
    void countsReply(Subject round, NodeId peer)
    {
        if (isMarking()) {
            m_sink->add({MarkKind::CountsReply, round, {}, {}, {&peer, 1}});
        }
    }

    /// Marks that the voter does not count until the next countsReply(), for example because its
    /// disk was replaced. Pass this node if its own vote waits for its disk.
    void discountsReply(Subject round, NodeId voter)
    {
        if (isMarking()) {
            m_sink->add({MarkKind::DiscountsReply, round, {}, {}, {&voter, 1}});
        }
    }

    void winsRound(Subject round) { mark(MarkKind::WinsRound, round); }

    /// Marks that the node no longer waits for the round, if the round is still open.
    void abandonsRound(Subject round) { mark(MarkKind::AbandonsRound, round); }

private:
    void mark(MarkKind kind, Subject subject, std::string_view what = {}, Subject other = {})
    {
        if (isMarking()) {
            m_sink->add({kind, subject, what, other});
        }
    }

    template <class Nodes>
    void markWith(const Nodes& peers, Mark made)
    {
        if constexpr (std::is_convertible_v<const Nodes&, std::span<const NodeId>>) {
            made.peers = peers;
            m_sink->add(made);
        } else {
            markWith(std::vector<NodeId>(peers.begin(), peers.end()), made);
        }
    }

    MarkSink* m_sink;
};

} // namespace lightcone::node
