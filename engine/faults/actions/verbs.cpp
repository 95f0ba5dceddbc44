#include "engine/faults/actions/verbs.h"

#include "engine/core/check.h"
#include "engine/faults/actions/forms.h"

#include <algorithm>

namespace lightcone::faults::actions {

namespace {

VerbCard onlySimulated(VerbCard card, const char* reason)
{
    card.notOnRealNodes = card.notInPrograms = card.notInSystems = reason;
    return card;
}

} // namespace

std::span<const VerbCard> verbCards()
{
    using enum VerbRole;
    constexpr auto ownDevices =
        "a program has its own timers, clock and disk, which cannot be changed";
    constexpr auto noBackups =
        "only a simulation can save and restore disks: continue as a simulation to try it";
    static const std::vector<VerbCard> cards{
        {Verb::Crash,
         "crash",
         StartsFault,
         Verb::Restart,
         forms::parseNodeAction,
         {"{} crashes."},
         "Crash {node}",
         {{MenuSection::NodeBar, "Crash"}, {MenuSection::Life, "Crash {node}"}}},
        {Verb::Restart,
         "restart",
         EndsFault,
         {},
         forms::parseNodeAction,
         {"{} comes back, with what is on its disk."},
         "Restart {node}",
         {{MenuSection::NodeBar, "Restart"}, {MenuSection::Life, "Restart {node}"}}},
        {Verb::Start,
         "start",
         Control,
         {},
         forms::parseNodeAction,
         {"{} starts."},
         {},
         {{MenuSection::NodeBar, "Start"}, {MenuSection::Life, "Start {node}"}},
         {},
         nullptr,
         "all programs start with the run: expected restart",
         "all members start with the run: expected restart"},
        {Verb::Pause,
         "pause",
         StartsFault,
         Verb::Resume,
         forms::parseNodeAction,
         {"{} is paused."},
         "Pause {node}",
         {{MenuSection::NodeBar, "Pause"}, {MenuSection::Life, "Pause {node}"}}},
        {Verb::Resume,
         "resume",
         EndsFault,
         {},
         forms::parseNodeAction,
         {"{} goes on."},
         "Resume {node}",
         {{MenuSection::NodeBar, "Resume"}, {MenuSection::Life, "Resume {node}"}}},
        {Verb::Isolate,
         "isolate",
         StartsFault,
         Verb::Heal,
         forms::parseNodeAction,
         {"No other node can reach {}, and it reaches none."},
         "Isolate {node}",
         {{MenuSection::Node, "Isolate from all nodes"}}},
        {Verb::Cut,
         "cut",
         StartsFault,
         Verb::Heal,
         forms::parseLinkAction,
         {{}, "{} and {} do not reach each other any more.", "{} does not reach {} any more."},
         "Cut the link: {nodes}"},
        {Verb::Heal,
         "heal",
         EndsFault,
         {},
         forms::parseAnyLinksAction,
         {"The links of {} are healed.", "The link between {} and {} is healed.",
          "The link from {} to {} is healed."},
         "Heal: {nodes}",
         {{MenuSection::Node, "Heal all its links"}}},
        {.verb = Verb::Close,
         .word = "close",
         .role = MomentaryFault,
         .read = forms::parseLinkOrNodeAction,
         .narrated = {"All connections of {} close.", "The connections between {} and {} close.",
                      "The connection from {} to {} closes."},
         .titles = {"{actor} closed connections", "{actor} closed connections of {node}",
                    "{actor} closed a connection between {node}"},
         .notOnRealNodes = "a real connection cannot be closed from here: cut the link, or "
                           "continue as a simulation",
         .notInPrograms = "programs have no connections that could close: expected cut"},
        {Verb::Partition,
         "partition",
         StartsFault,
         Verb::Heal,
         forms::parsePartition,
         {},
         "Split the network: {sides}"},
        {.verb = Verb::ChangeLink,
         .word = "link",
         .role = StartsFault,
         .inverse = Verb::ResetLink,
         .read = forms::parseLinkSettings,
         .entries = {{MenuSection::Link, "Slow: 50 ms", "latency=50ms", "Slow: 50 ms"},
                     {MenuSection::Link, "20 % packet loss", "loss=20%", "20 % packet loss"},
                     {MenuSection::Link, "Reset", "reset", "Reset"}}},
        {Verb::ResetLink, "link", EndsFault},
        {Verb::ChangeNetwork, "network", StartsFault, Verb::ResetNetwork, forms::parseLinkSettings},
        {Verb::ResetNetwork, "network", EndsFault},
        {Verb::DeliverMessage,
         "deliver",
         Control,
         {},
         forms::parseMessageAction,
         {},
         {},
         {{MenuSection::Message, "Deliver now", {}, "Deliver now"}}},
        {Verb::DropMessage,
         "drop",
         MomentaryFault,
         {},
         forms::parseMessageAction,
         {"{} is lost."},
         {},
         {{MenuSection::Message, "Drop", {}, "Drop"}},
         {"{actor} dropped a message"}},
        {Verb::DuplicateMessage,
         "duplicate",
         MomentaryFault,
         {},
         forms::parseMessageAction,
         {"{} is doubled."},
         {},
         {{MenuSection::Message, "Duplicate", {}, "Duplicate"}},
         {"{actor} duplicated a message"}},
        {Verb::DelayMessage,
         "delay",
         MomentaryFault,
         {},
         forms::parseMessageAction,
         {"{} is late by {}."},
         {},
         {{MenuSection::Message, "Delay by 10 ms", "10ms", "Delay by 10 ms"},
          {MenuSection::Message, "Delay by 100 ms", "100ms", "Delay by 100 ms"}},
         {"{actor} delayed a message"}},
        onlySimulated({Verb::HoldMessage,
                       "hold",
                       MomentaryFault,
                       {},
                       forms::parseMessageAction,
                       {"{} is held back."},
                       {},
                       {{MenuSection::Message, "Hold", {}, "Hold"}},
                       {"{actor} held back a message"}},
                      "only a simulation can hold a single message: use 'rule hold' instead"),
        {Verb::Pick, "pick", Control, {}, forms::parsePickOrFire},
        {.verb = Verb::FireTimer,
         .word = "fire",
         .role = Control,
         .read = forms::parsePickOrFire,
         .notInPrograms = ownDevices,
         .notInSystems = ownDevices},
        {Verb::AddRule, "rule", StartsFault, Verb::RemoveRule, forms::parseAddRule},
        {Verb::RemoveRule, "unrule", EndsFault, {}, forms::parseRemoveRule},
        {.verb = Verb::SetClock,
         .word = "clock",
         .role = StartsFault,
         .inverse = Verb::ResetClock,
         .read = forms::parseNodeCondition<SetClock>,
         .entries = {{MenuSection::Clock, "100 ms ahead", "skew=+100ms"},
                     {MenuSection::Clock, "100 ms behind", "skew=-100ms"},
                     {MenuSection::Clock, "10 % fast", "drift=1.1"},
                     {MenuSection::Clock, "Reset the clock", "skew=+0ms drift=1"}},
         .notInPrograms = ownDevices,
         .notInSystems = ownDevices},
        {.verb = Verb::SetDisk,
         .word = "disk",
         .role = StartsFault,
         .inverse = Verb::ResetDisk,
         .read = forms::parseNodeCondition<SetDisk>,
         .entries = {{MenuSection::Disk, "Ten times slower", "slow=10"},
                     {MenuSection::Disk, "Full", "full"},
                     {MenuSection::Disk, "Lose the last write in a crash", "forgets=1"},
                     {MenuSection::Disk, "Replace with an empty disk", "replace"},
                     {MenuSection::Disk, "Save a copy", "save"},
                     {MenuSection::Disk, "Restore the saved copy", "restore"},
                     {MenuSection::Disk, "Repair", "ok"}},
         .notInPrograms = ownDevices,
         .notInSystems = ownDevices},
        {.verb = Verb::ReplaceDisk,
         .word = "disk",
         .role = MomentaryFault,
         .titles = {"{actor} replaced a disk", "{actor} replaced the disk of {node}"},
         .notOnRealNodes = "only 'lightcone-node replace' replaces the disk of a real node: "
                           "continue as a simulation to try it"},
        {.verb = Verb::SaveDisk, .word = "disk", .role = Control, .notOnRealNodes = noBackups},
        {.verb = Verb::RestoreDisk,
         .word = "disk",
         .role = MomentaryFault,
         .titles = {"{actor} restored an older disk", "{actor} restored an older disk of {node}"},
         .notOnRealNodes = noBackups},
        {Verb::Request, "request", Traffic, {}, forms::parseRequest, {}, "Send “{request}”"},
        {Verb::Load, "load", Traffic, {}, forms::parseLoad, {}, "Set the traffic: {load}"},
        onlySimulated({Verb::Reseed, "reseed", Control, {}, forms::parseReseed},
                      "only a simulation can be reseeded"),
        onlySimulated({.verb = Verb::SetCpu,
                       .word = "cpu",
                       .role = StartsFault,
                       .inverse = Verb::ResetCpu,
                       .read = forms::parseNodeCondition<SetCpu>,
                       .entries = {{MenuSection::Cpu, "1 ms per step", "slow=1ms"},
                                   {MenuSection::Cpu, "10 ms per step", "slow=10ms"},
                                   {MenuSection::Cpu, "Reset", "ok"}}},
                      "only a simulation can slow down a CPU"),
        // ResetClock is its own inverse, because `clock n1 drift=1 for 1s` is a valid line whose
        // end also resets the skew.
        {Verb::ResetClock, "clock", EndsFault, Verb::ResetClock},
        {Verb::ResetDisk, "disk", EndsFault},
        {Verb::ResetCpu, "cpu", EndsFault},
        {.verb = Verb::End,
         .word = "end",
         .role = EndsFault,
         .read = forms::parseEndFault,
         .notOnRealNodes = "real nodes cannot end one of several faults: expected its repair, such "
                           "as heal or network reset"},
    };
    return cards;
}

const VerbCard& cardOf(Verb verb)
{
    const auto cards = verbCards();
    const auto row = static_cast<std::size_t>(verb) - 1;
    check(row < cards.size() && cards[row].verb == verb, "a verb that has its row");
    return cards[row];
}

VerbRole roleOf(Verb verb)
{
    return verb == Verb::Other ? VerbRole::Control : cardOf(verb).role;
}

const VerbCard* findVerb(std::string_view word)
{
    const auto cards = verbCards();
    const auto found = std::ranges::find(cards, word, &VerbCard::word);
    return found != cards.end() ? &*found : nullptr;
}

const char* whyUnsupported(const Act& act, Driver driver)
{
    const auto reason = driver == Driver::RealNodes ? &VerbCard::notOnRealNodes
        : driver == Driver::Programs                ? &VerbCard::notInPrograms
                                                    : &VerbCard::notInSystems;
    const auto& card = cardOf(verbOf(act));
    if (card.*reason != nullptr) {
        return card.*reason;
    }
    const auto* end = std::get_if<EndFault>(&act);
    return end != nullptr ? whyUnsupported(faultOf(*end), driver) : findVerb(card.word)->*reason;
}

std::vector<std::string> verbWords()
{
    std::vector<std::string> words;
    for (const auto& card : verbCards()) {
        if (card.read != nullptr) {
            words.emplace_back(card.word);
        }
    }
    return words;
}

VerbAndArguments splitVerb(std::string_view line)
{
    const auto word = line.substr(0, line.find(' '));
    return {word, line.substr(std::min(word.size() + 1, line.size()))};
}

std::string lineOf(Verb verb, std::string_view arguments)
{
    return std::string(cardOf(verb).word).append(" ").append(arguments);
}

} // namespace lightcone::faults::actions
