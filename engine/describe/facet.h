#pragma once

#include <cstdint>
#include <string_view>

namespace lightcone::describe {

/// The meaning of a field beyond its type, such as "this number is a term". Facets let a view show
/// a protocol that the view does not know. The views choose colours, icons and labels.
enum class Facet : std::uint8_t {
    None,
    Role, ///< an enum: the node's current role (leader, coordinator, …)
    Epoch, ///< a number that only grows and orders authority: term, ballot, view, epoch
    Peer, ///< the node that this one follows, voted for or depends on
    Votes, ///< the set of nodes that agreed, to be compared with Quorum
    Quorum, ///< how many votes are needed
    Log, ///< a list of entries, in order
    LogStart, ///< the index of the first entry in Log
    Committed, ///< the index up to which the log is committed
    Applied, ///< the index up to which the log was applied
    Level, ///< a gauge: queue length, lag, load
    Badge, ///< a short label on the node's card, hidden while it is empty, false or zero
    Progress, ///< a list of named steps that can be done and undone
    WaitingFor, ///< the nodes whose responses this node needs in order to continue
    Key, ///< in a command: the key that the command acts on
    Content, ///< in a command: a value
    Detail, ///< omitted from short texts
    /// A list of ranges that cover all keys. Each range has an owner (Peer), and may have a new
    /// owner (WaitingFor) and a share of the key space (Level).
    KeySpace,
    Share, ///< in a map by node: the node's share of the total, from 0 to 1
    Store, ///< a map by key: the node's data
    Order, ///< a list of nodes in the order of a chain
};

/// The connotation of an enumerator. A theme assigns colour and shape.
enum class Tone : std::uint8_t { Neutral, Calm, Strong, Busy, Good, Bad };

std::string_view toText(Facet);
std::string_view toText(Tone);

/// Assigns a facet to a field. Declare `constexpr auto facets(Tag<Vote>)` beside the described
/// struct, and return an array of FieldFacet. A name that is not a member is a compile error.
struct FieldFacet
{
    std::string_view field;
    Facet facet;
};

/// Assigns a tone to an enumerator. Declare `constexpr auto tones(Tag<Role>)` beside the described
/// enum, and return an array of EnumeratorTone. A name that is not an enumerator is a compile
/// error.
struct EnumeratorTone
{
    std::string_view enumerator;
    Tone tone;
};

/// The help text of a request type. To provide it, declare `constexpr CommandHelp help(Tag<Put>)`
/// beside the described struct. Protocols that share the type then share the text.
struct CommandHelp
{
    std::string_view text; ///< one sentence
    std::string_view sample; ///< as in a scenario: "put x 1"
    bool readOnly = false;
};

/// Passes a type to facets(), tones() and similar functions, which are found in the type's own
/// namespace.
template <class T>
struct Tag
{
};

} // namespace lightcone::describe
