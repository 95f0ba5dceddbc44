#include "engine/render/timeline/fault_labels.h"

#include "engine/faults/actions/verbs.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/overview_frame.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <map>

namespace lightcone::render {

namespace {

using faults::actions::Fault;
using faults::actions::Verb;

/// Returns a member's short name, or else the name as written.
std::string targetName(const OverviewFrame& frame, const faults::actions::NodeReference& target)
{
    const auto written = toText(target);
    const auto member = trace::memberNamed(frame.index.trace().about(), written);
    return member ? frame.about.nameOf(member) : written;
}

FaultLabels labelsOfCutLink(const Vocabulary& words, const std::string& from, const std::string& to,
                            bool isOneWay, bool isConnection)
{
    // A connection is lost even if only one direction drops packets, so its label has no arrow.
    const auto link = from + (isOneWay && !isConnection ? "→" : "–") + to;
    return isConnection
        ? FaultLabels{fillPlaceholders(words.translate("the connection {} is lost"), {link}), link}
        : FaultLabels{fillPlaceholders(words.translate("the link {} is cut"), {link}),
                      words.translate("links cut")};
}

FaultLabels labelsOfCutCount(const Vocabulary& words, std::size_t count)
{
    return {fillPlaceholders(words.translate("{} links are cut"), {withThousandsSeparators(count)}),
            words.translate("links cut")};
}

FaultLabels labelsOfSides(const OverviewFrame& frame, const CutLinks& cuts)
{
    const auto& words = frame.vocabulary;
    const auto smallest = std::ranges::min_element(cuts.sides, {}, &std::vector<NodeId>::size);
    if (cuts.sides.size() == 2 && smallest->size() == 1) {
        return {fillPlaceholders(words.translate("{} is cut off"),
                                 {namesInRow(frame.about, *smallest)}),
                words.translate("partition")};
    }
    if (cuts.sides.size() == 2) {
        const auto names = smallest->size() <= 6
            ? namesInRow(frame.about, *smallest)
            : fillPlaceholders(words.translate("{} nodes"),
                               {withThousandsSeparators(smallest->size())});
        return {fillPlaceholders(words.translate("{} are cut off"), {names}),
                words.translate("partition")};
    }
    FaultLabels texts;
    for (const std::size_t maxNamed : {std::size_t{6}, smallest->size(), std::size_t{0}}) {
        auto& text = texts.emplace_back();
        for (const auto& side : cuts.sides) {
            text += text.empty() ? "" : " | ";
            text += side.size() <= std::clamp<std::size_t>(maxNamed, 1, 6)
                ? namesInRow(frame.about, side)
                : fillPlaceholders(words.translate("{} nodes"),
                                   {withThousandsSeparators(side.size())});
        }
    }
    texts.push_back(words.translate("partition"));
    return texts;
}

/// Returns the cut links at the moment when these faults begin. Returns nullptr if other faults
/// also cut links at that moment.
const CutLinks* cutsMadeBy(const OverviewFrame& frame, std::span<const Fault* const> together)
{
    // On a real system, the links are cut a moment after the action.
    const auto at = frame.index.trace()[frame.index.effectOf(together.front()->id())].at;
    const auto& states = frame.index.cutStates();
    const auto state = std::ranges::lower_bound(states, at, {}, &TimeSpan::from);
    return state != states.end() && state->from == at && together.front()->first().to != at
            && frame.index.faultSeries().cutCountAt(at) == together.size()
        ? &frame.index.cutsOf(static_cast<std::size_t>(state - states.begin()))
        : nullptr;
}

/// Returns the members on each side of the partition, in the order of CutLinks::sides.
std::vector<std::vector<NodeId>> sidesOfPartition(const OverviewFrame& frame,
                                                  const faults::actions::Partition& partition)
{
    const auto& about = frame.index.trace().about();
    std::map<NodeId, std::size_t> groupOf; // 0 for the members that are not named
    for (std::size_t i = 0; i < partition.groups.size(); ++i) {
        for (const auto& target : partition.groups[i]) {
            const auto name = toText(target);
            const auto* region = findRegion(about.regions, name);
            for (const auto node :
                 region != nullptr ? region->nodes : std::vector{trace::memberNamed(about, name)}) {
                groupOf[node] = i + 1;
            }
        }
    }
    std::vector<std::vector<NodeId>> sides(partition.groups.size() + 1);
    for (const auto member : frame.index.members()) {
        sides[groupOf[member]].push_back(member);
    }
    std::erase_if(sides, [](const auto& side) { return side.empty(); });
    std::ranges::sort(sides);
    return sides;
}

FaultLabels labelsOfCuts(const OverviewFrame& frame, std::span<const Fault* const> together)
{
    const auto& words = frame.vocabulary;
    const auto& first = together.front()->first();
    const bool isConnection = frame.index.trace()[first.start].kind == trace::Kind::Note;
    const auto* cuts = cutsMadeBy(frame, together);
    const auto* isolation = std::get_if<faults::actions::NodeAction>(&first.act);
    if (isolation != nullptr && together.size() == 1
        && (first.nodes.size() == 1 || cuts == nullptr)) {
        return {fillPlaceholders(words.translate("{} is cut off"),
                                 {targetName(frame, isolation->node)}),
                words.translate("partition")};
    }
    if (const auto* partition = std::get_if<faults::actions::Partition>(&first.act)) {
        if (const CutLinks own{sidesOfPartition(frame, *partition)}; own.sides.size() > 1) {
            return labelsOfSides(frame, own);
        }
    }
    if (cuts != nullptr) {
        return !cuts->sides.empty() ? labelsOfSides(frame, *cuts)
            : cuts->count > 1
            ? labelsOfCutCount(words, cuts->count)
            : labelsOfCutLink(words, frame.about.nameOf(cuts->from), frame.about.nameOf(cuts->to),
                              cuts->isOneWay, isConnection);
    }
    if (together.size() > 1) {
        return labelsOfCutCount(words, together.size());
    }
    const auto* link = std::get_if<faults::actions::LinkAction>(&first.act);
    if (link != nullptr && link->from && link->to) {
        return labelsOfCutLink(words, targetName(frame, *link->from), targetName(frame, *link->to),
                               link->oneWay, isConnection);
    }
    return {toText(first.act), words.translate("partition")};
}

FaultLabels labelsOfAbsences(const OverviewFrame& frame, std::span<const Fault* const> together)
{
    std::vector<NodeId> nodes;
    for (const auto* fault : together) {
        nodes.insert(nodes.end(), fault->first().nodes.begin(), fault->first().nodes.end());
    }
    std::ranges::sort(nodes);
    const bool isPause = together.front()->kind() == Verb::Pause;
    const bool isSilent = trace::isSilence(frame.index.trace(), together.front()->id());
    const auto* singular = isPause ? "{} is paused"
        : isSilent                 ? "{} is unresponsive"
                                   : "{} is down";
    const auto* plural = isPause ? "{} are paused"
        : isSilent               ? "{} are unresponsive"
                                 : "{} are down";
    const bool one = nodes.size() == 1;
    const auto pattern = frame.vocabulary.translate(one ? singular : plural);
    const auto names = namesInRow(frame.about, nodes);
    const auto count = fillPlaceholders(frame.vocabulary.translate("{} nodes"),
                                        {withThousandsSeparators(nodes.size())});
    return {fillPlaceholders(pattern, {names}), one ? names : fillPlaceholders(pattern, {count})};
}

std::string labelOfLinkChange(const OverviewFrame& frame,
                              const faults::actions::ConfigureLink& change,
                              const trace::Event& effect)
{
    const auto& words = frame.vocabulary;
    const auto links = !change.from ? words.translate("network")
        : !change.to
        ? fillPlaceholders(words.translate("links of {}"), {targetName(frame, *change.from)})
        : targetName(frame, *change.from) + (change.oneWay ? "→" : "–")
            + targetName(frame, *change.to);
    // The event lists all settings of the link, including those that other faults have changed. If
    // other faults are active, show only this fault's settings.
    const bool showsEvent = effect.kind == trace::Kind::Link
        && (change.settings.empty() || frame.index.faultSeries().linkChangeCountAt(effect.at) <= 1);
    return links + ": "
        + (showsEvent ? trace::conditionText(effect) : faults::actions::toText(change.settings));
}

/// Returns true if a disk fault has crashed its node. A full disk crashes the node at its next
/// write, and the fault then lasts until the restart.
bool hasStoppedItsNode(const OverviewIndex& index, const faults::actions::FaultOccurrence& fault)
{
    return verbOf(fault.act) == Verb::SetDisk && fault.nodes.size() == 1
        && std::ranges::any_of(index.absencesOf(fault.nodes.front(), trace::Life::Crashed),
                               [&](const TimeSpan& down) {
                                   return down.event > fault.start
                                       && down.from < fault.to.value_or(Instant::max())
                                       && index.trace()[down.event].detail
                                       == static_cast<int>(trace::CrashReason::DiskFull);
                               });
}

} // namespace

bool canShareLabel(Verb verb)
{
    return verb == Verb::Crash || verb == Verb::Pause || verb == Verb::Cut;
}

FaultLabels labelsOfFaults(const OverviewFrame& frame, std::span<const Fault* const> together)
{
    const auto& first = together.front()->first();
    const auto verb = together.front()->kind();
    // A repeated fault that targets a role, such as the leader, can hit a different node each time.
    if (std::ranges::any_of(together.front()->occurrences,
                            [&](const auto& each) { return each.nodes != first.nodes; })) {
        const std::string word(cardOf(verb).word);
        return {word + ": " + namesInRow(frame.about, allNodesOf(*together.front())), word};
    }
    if (verb == Verb::Crash || verb == Verb::Pause) {
        return labelsOfAbsences(frame, together);
    }
    if (cutsLinks(verb)) {
        return labelsOfCuts(frame, together);
    }
    const auto& effect = frame.index.trace()[frame.index.effectOf(first.start)];
    const bool lasts = roleOf(verb) == faults::actions::VerbRole::StartsFault;
    std::string text;
    if (const auto* change = std::get_if<faults::actions::ConfigureLink>(&first.act)) {
        text = labelOfLinkChange(frame, *change, effect);
    } else if (const auto* request = std::get_if<faults::actions::Request>(&first.act)) {
        text = namesInRow(frame.about, first.nodes) + (first.nodes.empty() ? "" : " · ")
            + request->body.text;
    } else if (lasts && effect.kind == trace::Kind::Rule) {
        text = landmarkLabel(frame.about, effect, 1, frame.vocabulary);
    } else if (lasts && trace::setsNodeCondition(effect.kind)) {
        text = namesInRow(frame.about, first.nodes) + " · "
            + landmarkLabel(frame.about, effect, 1, frame.vocabulary);
        if (hasStoppedItsNode(frame.index, first)) {
            text = fillPlaceholders(frame.vocabulary.translate("{}, then down"), {text});
        }
    } else {
        return {toText(first.act), std::string(cardOf(verb).word)};
    }
    return {text, shortForm(text)};
}

} // namespace lightcone::render
