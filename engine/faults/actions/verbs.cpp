#include "engine/faults/actions/verbs.h"

#include "engine/core/check.h"
#include "engine/faults/actions/forms.h"

#include <algorithm>

namespace lightcone::faults::actions {

std::span<const VerbCard> verbCards()
{
    static const std::vector<VerbCard> cards{
        {Verb::Crash,
         "crash",
         forms::onNode,
         {"{} crashes."},
         "Crash {node}",
         {{Menu::NodeBar, "Crash"}, {Menu::Life, "Crash {node}"}}},
        {Verb::Restart,
         "restart",
         forms::onNode,
         {"{} comes back, with what is on its disk."},
         "Restart {node}",
         {{Menu::NodeBar, "Restart"}, {Menu::Life, "Restart {node}"}}},
        {Verb::Start,
         "start",
         forms::onNode,
         {"{} starts."},
         {},
         {{Menu::NodeBar, "Start"}, {Menu::Life, "Start {node}"}},
         {},
         nullptr,
         "all programs start with the run: expected restart"},
        {Verb::Pause,
         "pause",
         forms::onNode,
         {"{} is paused."},
         "Pause {node}",
         {{Menu::NodeBar, "Pause"}, {Menu::Life, "Pause {node}"}}},
        {Verb::Resume,
         "resume",
         forms::onNode,
         {"{} goes on."},
         "Resume {node}",
         {{Menu::NodeBar, "Resume"}, {Menu::Life, "Resume {node}"}}},
        {Verb::Isolate,
         "isolate",
         forms::onNode,
         {"No other node can reach {}, and it reaches none."},
         "Isolate {node}",
         {{Menu::Node, "Isolate from all nodes"}}},
        {Verb::Cut,
         "cut",
         forms::onLink,
         {{}, "{} and {} do not reach each other any more.", "{} does not reach {} any more."},
         "Cut the link: {nodes}"},
        {Verb::Heal,
         "heal",
         forms::onAnyLinks,
         {"The links of {} are healed.", "The link between {} and {} is healed.",
          "The link from {} to {} is healed."},
         "Heal: {nodes}",
         {{Menu::Node, "Heal all its links"}}},
        {.verb = Verb::Close,
         .word = "close",
         .read = forms::onLinkOrNode,
         .narrated = {"All connections of {} close.", "The connections between {} and {} close.",
                      "The connection from {} to {} closes."},
         .titles = {"{actor} closed connections", "{actor} closed connections of {node}",
                    "{actor} closed a connection between {node}"},
         .notOnRealNodes = "a real connection cannot be closed from here: cut the link, or "
                           "continue as a simulation",
         .notInPrograms = "programs have no connections that could close: expected cut"},
        {Verb::Partition, "partition", forms::partition, {}, "Split the network: {sides}"},
        {.verb = Verb::ChangeLink,
         .word = "link",
         .read = forms::link,
         .entries = {{Menu::Link, "Slow: 50 ms", "latency=50ms", "Slow: 50 ms"},
                     {Menu::Link, "20 % packet loss", "loss=20%", "20 % packet loss"},
                     {Menu::Link, "Reset", "reset", "Reset"}}},
        {Verb::ResetLink, "link"},
        {Verb::ChangeNetwork, "network", forms::link},
        {Verb::ResetNetwork, "network"},
        {Verb::DeliverMessage,
         "deliver",
         forms::onMessage,
         {},
         {},
         {{Menu::Message, "Deliver now"}}},
        {Verb::DropMessage,
         "drop",
         forms::onMessage,
         {"{} is lost."},
         {},
         {{Menu::Message, "Drop", {}, "Drop the message"}},
         {"{actor} dropped a message"}},
        {Verb::DuplicateMessage,
         "duplicate",
         forms::onMessage,
         {"{} is doubled."},
         {},
         {{Menu::Message, "Duplicate"}},
         {"{actor} duplicated a message"}},
        {Verb::DelayMessage,
         "delay",
         forms::onMessage,
         {"{} is late by {}."},
         {},
         {{Menu::Message, "Delay by 10 ms", "10ms"}, {Menu::Message, "Delay by 100 ms", "100ms"}},
         {"{actor} delayed a message"}},
        {Verb::Pick, "pick", forms::pickOrFire},
        {Verb::FireTimer, "fire", forms::pickOrFire},
        {Verb::AddRule, "rule", forms::addRule},
        {Verb::RemoveRule, "unrule", forms::removeRule},
        {.verb = Verb::SetClock,
         .word = "clock",
         .read = forms::setClock,
         .entries = {{Menu::Clock, "100 ms ahead", "skew=+100ms"},
                     {Menu::Clock, "100 ms behind", "skew=-100ms"},
                     {Menu::Clock, "10 % fast", "drift=1.1"},
                     {Menu::Clock, "Reset the clock", "skew=+0ms drift=1"}}},
        {.verb = Verb::SetDisk,
         .word = "disk",
         .read = forms::setDisk,
         .entries = {{Menu::Disk, "Ten times slower", "slow=10"},
                     {Menu::Disk, "Full", "full"},
                     {Menu::Disk, "Lose the last write in a crash", "forgets=1"},
                     {Menu::Disk, "Replace with an empty disk", "replace"},
                     {Menu::Disk, "Save a copy", "save"},
                     {Menu::Disk, "Restore the saved copy", "restore"},
                     {Menu::Disk, "Repair", "ok"}}},
        {.verb = Verb::ReplaceDisk,
         .word = "disk",
         .titles = {"{actor} replaced a disk", "{actor} replaced the disk of {node}"}},
        {Verb::SaveDisk, "disk"},
        {.verb = Verb::RestoreDisk,
         .word = "disk",
         .titles = {"{actor} restored an older disk", "{actor} restored an older disk of {node}"}},
        {Verb::Request, "request", forms::request, {}, "Send “{request}”"},
        {Verb::Load, "load", forms::load, {}, "Set the traffic: {load}"},
        {Verb::Reseed, "reseed", forms::reseed},
        {.verb = Verb::SetCpu,
         .word = "cpu",
         .read = forms::setCpu,
         .entries = {{Menu::Cpu, "1 ms per step", "slow=1ms"},
                     {Menu::Cpu, "10 ms per step", "slow=10ms"},
                     {Menu::Cpu, "Reset", "ok"}}},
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

const VerbCard* findVerb(std::string_view word)
{
    const auto cards = verbCards();
    const auto found = std::ranges::find(cards, word, &VerbCard::word);
    return found != cards.end() ? &*found : nullptr;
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

SplitLine splitVerb(std::string_view line)
{
    const auto word = line.substr(0, line.find(' '));
    return {word, line.substr(std::min(word.size() + 1, line.size()))};
}

std::string lineOf(Verb verb, std::string_view arguments)
{
    return std::string(cardOf(verb).word).append(" ").append(arguments);
}

} // namespace lightcone::faults::actions
