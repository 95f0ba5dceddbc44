#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/actions/source_text.h"
#include "engine/faults/network/conditions.h"
#include "engine/faults/network/link_model.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The actions that a scenario or a user performs on a cluster, as they are written. Verbs whose
/// arguments have the same form share a struct.
namespace lightcone::faults::actions {

class WordReader;

/// The kind of an action. Each verb except Other has a row in verbs.cpp, in the same order.
enum class Verb : std::uint8_t {
    Other,
    Crash,
    Restart,
    Start,
    Pause,
    Resume,
    Isolate,
    Cut,
    Heal, ///< heals one link, all links of a node, or all links
    Close,
    Partition,
    ChangeLink,
    ResetLink,
    ChangeNetwork,
    ResetNetwork,
    DeliverMessage,
    DropMessage,
    DuplicateMessage,
    DelayMessage,
    HoldMessage, ///< keeps a message in flight until it is delivered or dropped manually
    Pick, ///< makes a message or a timer the next event, at its due time
    FireTimer,
    AddRule,
    RemoveRule,
    SetClock,
    SetDisk,
    ReplaceDisk,
    SaveDisk,
    RestoreDisk,
    Request,
    Load, ///< starts or stops a load
    Reseed,
    SetCpu,
    ResetClock, ///< sets no value other than `skew=+0s` and `drift=1`
    ResetDisk,
    ResetCpu,
    End, ///< ends one fault, and leaves the faults that overlap it
};

struct NodeAction
{
    Verb verb;
    NodeReference node;
    friend bool operator==(const NodeAction&, const NodeAction&) = default;
};

/// An action on the link between two nodes. With only `from`, the action affects all links of that
/// node. With neither end, it affects all links.
struct LinkAction
{
    Verb verb;
    std::optional<NodeReference> from{};
    std::optional<NodeReference> to{};
    bool oneWay = false;
    friend bool operator==(const LinkAction&, const LinkAction&) = default;
};

/// Nodes of different groups cannot reach each other. Members that are not named form one more
/// group.
struct Partition
{
    std::vector<std::vector<NodeReference>> groups;
    friend bool operator==(const Partition&, const Partition&) = default;
};

/// Changes how a link treats messages. With only `from`, the action affects all links of that node,
/// and with neither end the whole network. Empty `settings` reset the links.
struct ConfigureLink
{
    std::optional<NodeReference> from{};
    std::optional<NodeReference> to{};
    bool oneWay = false;
    std::vector<Setting> settings{};
    friend bool operator==(const ConfigureLink&, const ConfigureLink&) = default;
};

/// Identifies a message in flight by its type and ends. Unlike an event number, this name stays
/// valid when other lines of the scenario change.
struct MessageName
{
    std::string type;
    NodeReference from;
    NodeReference to;
    std::uint32_t number = 1; ///< which of the matching messages, oldest first
    friend bool operator==(const MessageName&, const MessageName&) = default;
};

struct MessageAction
{
    Verb verb;
    EventId message{};
    Duration by{}; ///< for Verb::DelayMessage
    std::optional<MessageName> name{}; ///< instead of `message`
    friend bool operator==(const MessageAction&, const MessageAction&) = default;
};

/// Fires a timer now or, if `picked` is set by manual stepping, as the next event. Three timer
/// names are special: "disk" is the current sync, "retry" is a client's timeout, and "arrival" is
/// the next operation of an open loop.
struct TimerAction
{
    NodeReference node;
    std::string timer;
    std::uint64_t about = 0;
    bool picked = false;
    SourcePosition timerPosition{};
    friend bool operator==(const TimerAction& a, const TimerAction& b)
    {
        return a.node == b.node && a.timer == b.timer && a.about == b.about && a.picked == b.picked;
    }
};

struct AddRule
{
    network::RuleAction verb;
    Duration by{}; ///< for Delay
    std::string type; ///< a message type; "any" for all
    std::optional<NodeReference> from{};
    std::optional<NodeReference> to{};
    std::optional<std::uint32_t> times{};
    std::optional<double> chance{};
    std::string name{}; ///< the name for RemoveRule; empty: the run assigns a number
    SourcePosition typePosition{};
    friend bool operator==(const AddRule& a, const AddRule& b)
    {
        return a.verb == b.verb && a.by == b.by && a.type == b.type && a.from == b.from
            && a.to == b.to && a.times == b.times && a.chance == b.chance && a.name == b.name;
    }
};

/// Removes a rule by its name or its number, counted from 1. An empty name removes all rules.
/// Messages that a removed rule held are released.
struct RemoveRule
{
    std::string name{};
    friend bool operator==(const RemoveRule&, const RemoveRule&) = default;
};

/// A form that sets a condition of one node, such as `clock n1 skew=+50ms`. One source file parses,
/// prints and narrates the form, and other code treats all such forms alike. conditionText()
/// returns the words after the node.
template <class Form>
concept NodeConditionForm = requires(const Form& act) { act.conditionText(); };

struct SetClock
{
    NodeReference node;
    std::optional<Duration> skew{};
    std::optional<double> drift{}; ///< seconds of the node's clock per second

    static SetClock parse(WordReader&);
    [[nodiscard]] Verb kind() const;
    [[nodiscard]] std::string conditionText() const;
    [[nodiscard]] std::string narration() const;
    friend bool operator==(const SetClock&, const SetClock&) = default;
};

enum class DiskState : std::uint8_t { Ok, Full, Slow, Forgets, Replaced, Saved, Restored };
struct SetDisk
{
    NodeReference node;
    DiskState state = DiskState::Ok;
    double factor = 1; ///< for Slow
    Duration latency{}; ///< for Slow: if not zero, it replaces the factor
    std::uint32_t writes = 0; ///< for Forgets: how many of the newest writes a crash loses

    static SetDisk parse(WordReader&);
    [[nodiscard]] Verb kind() const;
    [[nodiscard]] std::string conditionText() const;
    [[nodiscard]] std::string narration() const;
    friend bool operator==(const SetDisk&, const SetDisk&) = default;
};

struct SetCpu
{
    NodeReference node;
    network::CpuCondition condition{};

    static SetCpu parse(WordReader&);
    [[nodiscard]] Verb kind() const;
    [[nodiscard]] std::string conditionText() const;
    [[nodiscard]] std::string narration() const;
    friend bool operator==(const SetCpu&, const SetCpu&) = default;
};

struct Request
{
    SourceText body; ///< "put x 1"
    std::optional<NodeReference> from{};
    std::optional<NodeReference> to{};
    friend bool operator==(const Request&, const Request&) = default;
};

/// Starts or stops a load: clients that send requests repeatedly.
struct Load
{
    bool stop = false;
    std::vector<Setting> settings{};
    friend bool operator==(const Load&, const Load&) = default;
};

/// Makes a simulation draw all further random numbers from another seed.
struct Reseed
{
    std::uint64_t seed = 0;
    friend bool operator==(const Reseed&, const Reseed&) = default;
};

/// The forms of the actions that can start a lasting fault.
using LastingAct = std::variant<NodeAction, LinkAction, Partition, ConfigureLink, AddRule, SetClock,
                                SetDisk, SetCpu>;

/// Ends the oldest active fault with this line. For example, `end network latency=20ms` leaves an
/// overlapping `network loss=30%` active, whereas `network reset` ends both.
struct EndFault
{
    LastingAct fault;
    std::uint32_t number = 1; ///< which of several equal faults, oldest first
    friend bool operator==(const EndFault&, const EndFault&) = default;
};

using Act =
    std::variant<NodeAction, LinkAction, Partition, ConfigureLink, MessageAction, TimerAction,
                 AddRule, RemoveRule, SetClock, SetDisk, Request, Load, Reseed, SetCpu, EndFault>;

/// How a fault repeats, as in `cut n1 n2 for 300ms every 1s times 12`.
struct Repetition
{
    Duration period{}; ///< from one start to the next
    std::uint32_t times = 1; ///< includes the first occurrence
    friend bool operator==(const Repetition&, const Repetition&) = default;
};

constexpr std::uint32_t maxRepetitions = 10'000;

/// Returns the action that started the fault.
Act faultOf(const EndFault&);

Verb verbOf(const Act&);

/// Parses the action's settings into a LinkChange. An error names the invalid setting.
Result<network::LinkChange> changeOf(const ConfigureLink&);

/// Parses a line that toText() has written. Any input is safe. Returns nullopt if the line is not
/// an action.
std::optional<Act> parseAct(std::string_view line);

/// Returns the action's canonical text: parseAct(toText(x)) == x.
std::string toText(const Act&);
std::string toText(const NodeReference&);
std::string toText(const Repetition&); ///< "every 1s times 12"

/// Formats settings as in a line: "strategy=quorum versions=lastWriterWins".
std::string toText(const std::vector<Setting>&);

} // namespace lightcone::faults::actions
