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

/// What a scenario or a person does to a cluster, as it is written. Verbs whose arguments have the
/// same form share a struct.
namespace lightcone::faults::actions {

/// Each but Other has its row in verbs.cpp, in this order.
enum class Verb : std::uint8_t {
    Other,
    Crash,
    Restart,
    Start,
    Pause,
    Resume,
    Isolate,
    Cut,
    Heal, ///< one link, those of a node, or all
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
    Pick, ///< a message or a timer comes next, when it is due
    FireTimer,
    AddRule,
    RemoveRule,
    SetClock,
    SetDisk,
    ReplaceDisk,
    SaveDisk,
    RestoreDisk,
    Request,
    Load, ///< also its end
    Reseed,
    SetCpu,
};

struct NodeAction
{
    Verb verb;
    NodeReference node;
    friend bool operator==(const NodeAction&, const NodeAction&) = default;
};

/// For one node: all its links. Without ends: all links.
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

/// How one link treats messages; without ends, all links. Without settings the link is reset to the
/// plan.
struct ConfigureLink
{
    std::optional<NodeReference> from{};
    std::optional<NodeReference> to{};
    bool oneWay = false;
    std::vector<Setting> settings{};
    friend bool operator==(const ConfigureLink&, const ConfigureLink&) = default;
};

/// A message under way, by a name that stays valid when other lines change.
struct MessageName
{
    std::string type;
    NodeReference from;
    NodeReference to;
    std::uint32_t number = 1; ///< among those that fit, oldest first
    friend bool operator==(const MessageName&, const MessageName&) = default;
};

struct MessageAction
{
    Verb verb;
    EventId message{};
    Duration by{}; ///< for Delay
    std::optional<MessageName> name{}; ///< instead of `message`
    friend bool operator==(const MessageAction&, const MessageAction&) = default;
};

/// A timer fires now or, if picked by hand, next. "disk" stands for the current sync, "retry" for a
/// client's time-out, "arrival" for the next operation of an open loop.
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

/// Removes a rule by name or number, from 1; empty: all rules. Messages that it held are released.
struct RemoveRule
{
    std::string name{};
    friend bool operator==(const RemoveRule&, const RemoveRule&) = default;
};

struct SetClock
{
    NodeReference node;
    std::optional<Duration> skew{};
    std::optional<double> drift{}; ///< seconds of the node's clock per second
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
    friend bool operator==(const SetDisk&, const SetDisk&) = default;
};

struct SetCpu
{
    NodeReference node;
    network::CpuCondition condition{};
    friend bool operator==(const SetCpu&, const SetCpu&) = default;
};

struct Request
{
    SourceText body; ///< "put x 1"
    std::optional<NodeReference> from{};
    std::optional<NodeReference> to{};
    friend bool operator==(const Request&, const Request&) = default;
};

/// Clients that send requests repeatedly.
struct Load
{
    bool stop = false;
    std::vector<Setting> settings{};
    friend bool operator==(const Load&, const Load&) = default;
};

/// All further chance of a simulation comes from another seed.
struct Reseed
{
    std::uint64_t seed = 0;
    friend bool operator==(const Reseed&, const Reseed&) = default;
};

using Act =
    std::variant<NodeAction, LinkAction, Partition, ConfigureLink, MessageAction, TimerAction,
                 AddRule, RemoveRule, SetClock, SetDisk, Request, Load, Reseed, SetCpu>;

Verb verbOf(const Act&);

/// The error names the wrong setting.
Result<network::LinkChange> changeOf(const ConfigureLink&);

/// Reads a line that toText() has written. Any input is safe; nothing if it is no act.
std::optional<Act> parseAct(std::string_view line);

/// The canonical text: parseAct(toText(x)) == x.
std::string toText(const Act&);
std::string toText(const NodeReference&);

/// "strategy=quorum versions=lastWriterWins"
std::string toText(const std::vector<Setting>&);

} // namespace lightcone::faults::actions
