#include "engine/session/editing/fault_form_kinds.h"

#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"

#include <algorithm>

namespace lightcone::session {
namespace {

std::vector<FaultKind> simulatorFaultKinds()
{
    using enum FaultTargetShape;
    constexpr auto chanceHint = "A probability such as 20 % or 0.2";
    constexpr auto slowdownHint = "A factor such as 10, or a duration such as 5 ms";
    return {
        {"Crash", NodeOrRegion, "crash {target}"},
        {.label = "Killed process",
         .shape = Node,
         .line = "crash {target}",
         .closesConnections = true},
        {"Process pause", NodeOrRegion, "pause {target}"},
        {"Isolation", NodeOrRegion, "isolate {target}"},
        {"Network partition", Group, "partition {target}"},
        {"Cut link", Link, "cut {target}"},
        {"Link latency", Links, "{target} latency={strength}", "Latency", "50 ms",
         "A duration such as 50 ms, or a range such as 10ms..80ms"},
        {"Packet loss", Links, "{target} loss={strength}", "Probability", "20 %", chanceHint},
        {"Bandwidth limit", Links, "{target} bandwidth={strength}", "Bandwidth", "100 kB/s",
         "A rate such as 100 kB/s or 10 Mbit/s"},
        {"Packet duplication", Links, "{target} duplicate={strength}", "Probability", "20 %",
         chanceHint},
        {"Packet reordering", Links, "{target} reorder={strength}", "Probability", "20 %",
         chanceHint},
        {"Combined link fault", Links, "{target} {settings}", "Settings", "latency=50ms loss=20%",
         "Any of latency, loss, bandwidth, duplicate, reorder and reorderBy"},
        {"Closed connections", Connections, "close {target}"},
        {"Slow disk", Node, "disk {target} slow={strength}", "Slowdown", "10", slowdownHint},
        {"Full disk", Node, "disk {target} full"},
        {"Forgetful disk", Node, "disk {target} forgets={strength}", "Lost writes", "2",
         "How many of the newest writes a crash loses"},
        {"Replaced disk", Node, "disk {target} replace"},
        {"Slow CPU", Node, "cpu {target} slow={strength}", "Slowdown", "5 ms", slowdownHint},
        {"Clock skew", Node, "clock {target} skew={strength}", "Offset", "+200 ms",
         "A duration such as +200 ms or -1 s"},
        {"Clock drift", Node, "clock {target} drift={strength}", "Clock rate", "1.05",
         "A factor; 1.05 is 5 % too fast"},
        {"Clock skew and drift", Node, "clock {target} {settings}", "Settings",
         "skew=+200ms drift=1.05"},
        {"Dropped messages", Messages, "rule drop {target} chance {strength}", "Probability",
         "100 %", chanceHint},
        {"Delayed messages", Messages, "rule delay {strength} {target}", "Delay", "100 ms"},
        {"Duplicated messages", Messages, "rule duplicate {target} chance {strength}",
         "Probability", "100 %", chanceHint},
        {"Held messages", Messages, "rule hold {target}"},
    };
}

/// Returns the terms of a card's condition that do not depend on the node's state.
std::vector<std::string> fixedTermsOf(std::string_view condition)
{
    std::vector<std::string> terms;
    while (!condition.empty()) {
        const auto term = trace::takeUpTo(condition, " and ");
        if (term.starts_with("member=") || term.starts_with("member!=")
            || term.starts_with("parameters.") || term.starts_with("!parameters.")) {
            terms.emplace_back(term);
        }
    }
    return terms;
}

/// Returns true if the request starts a fault. For example, `slow 10` does if the protocol's card
/// lists `slow 1` as a repair.
bool hasCardRepair(const node::Card& card, std::string_view request)
{
    return std::ranges::any_of(card.pictures.episodes, [&](const node::EpisodeCard& row) {
        const auto repair = trace::fieldPathOf(row, "repair");
        return !repair.empty() && repair != request
            && repair.substr(0, repair.find(' ')) == request.substr(0, request.find(' '));
    });
}

} // namespace

std::vector<FaultKind> faultKindsOf(const trace::RunInfo& about)
{
    auto kinds = simulatorFaultKinds();
    for (const auto& offer : about.card.pictures.offers) {
        if (!offer.to.empty() || !hasCardRepair(about.card, offer.request)) {
            continue;
        }
        std::string_view argument = offer.request;
        const std::string name(trace::takeUpTo(argument, " "));
        const auto request = std::ranges::find(about.card.requests, name, &node::RequestCard::name);
        kinds.push_back({offer.words, FaultTargetShape::Node,
                         "request " + name + " {settings} to {target}", "Strength",
                         std::string(argument),
                         request != about.card.requests.end() ? request->text : "", false, true,
                         fixedTermsOf(offer.when)});
    }
    return kinds;
}

} // namespace lightcone::session
