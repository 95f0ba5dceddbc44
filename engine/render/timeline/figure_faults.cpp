#include "engine/render/timeline/figure_content.h"

#include <algorithm>
#include <set>

namespace lightcone::render {

using trace::Kind;

namespace {

using MemberLinks = std::set<std::pair<NodeId, NodeId>>;

/// Returns the sides of the partition that the cut links form, or none if they form no partition.
/// Without cut links, all members are on one side.
std::vector<std::vector<NodeId>> sidesOfCuts(const TimelineFrame& frame, const MemberLinks& cuts)
{
    std::vector<std::vector<NodeId>> sides;
    std::size_t members = 0;
    for (const auto& member : frame.about().members) {
        if (frame.yOf(member.id)) {
            const auto side = std::ranges::find_if(
                sides, [&](const auto& each) { return !cuts.contains({each.front(), member.id}); });
            (side != sides.end() ? *side : sides.emplace_back()).push_back(member.id);
            ++members;
        }
    }
    // In a partition, all links between two sides are cut, and no others.
    auto expected = members * members;
    std::map<NodeId, std::size_t> sideOf;
    for (std::size_t i = 0; i < sides.size(); ++i) {
        expected -= sides[i].size() * sides[i].size();
        for (const auto node : sides[i]) {
            sideOf[node] = i;
        }
    }
    const bool isPartition =
        cuts.size() == expected && std::ranges::all_of(cuts, [&](const auto& link) {
            return sideOf[link.first] != sideOf[link.second];
        });
    return isPartition ? sides : decltype(sides)();
}

std::string labelOfSides(const TimelineFrame& frame, const std::vector<std::vector<NodeId>>& sides)
{
    constexpr std::size_t maxNamed = 6;
    const auto& vocabulary = frame.options.vocabulary;
    if (sides.size() == 1) {
        return vocabulary.translate("the network heals");
    }
    const auto smallest = std::ranges::min_element(sides, {}, &std::vector<NodeId>::size);
    if (sides.size() == 2 && smallest->size() == 1) {
        return fillPlaceholders(vocabulary.translate("{} is cut off"),
                                {frame.about().nameOf(smallest->front())});
    }
    std::string text;
    for (const auto& side : sides) {
        text += text.empty() ? "" : " |";
        for (const auto node : side.size() <= maxNamed ? side : std::vector<NodeId>()) {
            text += " " + frame.about().nameOf(node);
        }
        text += side.size() > maxNamed ? " " + vocabulary.counted(side.size(), "1 node", "{} nodes")
                                       : "";
    }
    return vocabulary.translate("partition") + text;
}

/// Applies a cut or a repair to the links. Returns false for all other events.
bool applyToLinks(MemberLinks& cuts, const trace::Event& event, const TimelineFrame& frame)
{
    const auto isShownMember = [&](NodeId node) { return !isClient(node) && frame.yOf(node); };
    if ((event.kind != Kind::Cut && event.kind != Kind::Heal) || !isShownMember(event.node)
        || !isShownMember(event.peer)) {
        return false;
    }
    const auto apply = [&](NodeId from, NodeId to) {
        event.kind == Kind::Cut ? void(cuts.emplace(from, to)) : void(cuts.erase({from, to}));
    };
    apply(event.node, event.peer);
    if (static_cast<trace::Direction>(event.detail) == trace::Direction::Both) {
        apply(event.peer, event.node);
    }
    return true;
}

void blankOut(DiagramStep& step)
{
    step.icon.reset();
    step.texts.clear();
}

std::string labelOfCuts(const TimelineFrame& frame, const MemberLinks& cuts)
{
    if (const auto sides = sidesOfCuts(frame, cuts); !sides.empty()) {
        return labelOfSides(frame, sides);
    }
    const auto& vocabulary = frame.options.vocabulary;
    const auto isOneWay = [&](const auto& link) {
        return !cuts.contains({link.second, link.first});
    };
    const auto count = static_cast<std::uint64_t>(std::ranges::count_if(
        cuts, [&](const auto& link) { return link.first < link.second || isOneWay(link); }));
    if (count > 1) {
        return fillPlaceholders(vocabulary.translate("{} links are cut"),
                                {withThousandsSeparators(count)});
    }
    const auto& link = *cuts.begin();
    return fillPlaceholders(vocabulary.translate("the link {} is cut"),
                            {frame.about().nameOf(link.first) + (isOneWay(link) ? "→" : "–")
                             + frame.about().nameOf(link.second)});
}

} // namespace

void addEarlierCuts(MessageDiagram& diagram, const TimelineFrame& frame)
{
    if (diagram.steps.empty()) {
        return;
    }
    const auto first = diagram.steps.front().event;
    MemberLinks cuts;
    EventId newest;
    for (const auto number : frame.index.landmarks()) {
        if (number >= first.value) {
            break;
        }
        newest = applyToLinks(cuts, frame.trace[EventId(number)], frame) ? EventId(number) : newest;
    }
    if (cuts.empty() || !frame.shows(newest)) {
        return;
    }
    const HitTarget target{HitTarget::Kind::Fault, newest};
    diagram.steps.insert(diagram.steps.begin(),
                         {.event = first,
                          .at = frame.trace[first].at,
                          .hitTarget = target,
                          .texts = {{labelOfCuts(frame, cuts), target, StepText::Kind::Quote}},
                          .icon = IconKind::Cut,
                          .color = ColorRole::Bad});
    const auto shift = [](std::optional<std::size_t>& step) {
        if (step) {
            ++*step;
        }
    };
    for (auto& arrow : diagram.arrows) {
        shift(arrow.source);
        shift(arrow.target);
    }
    for (auto& round : diagram.rounds) {
        shift(round.step);
    }
}

void summarizeNetworkFaults(MessageDiagram& diagram, const TimelineFrame& frame)
{
    auto& steps = diagram.steps;
    const auto changesLinks = [&](const DiagramStep& step) {
        const auto kind = frame.trace[step.event].kind;
        return !step.lane && (kind == Kind::Cut || kind == Kind::Heal);
    };
    const auto& landmarks = frame.index.landmarks();
    auto landmark = landmarks.begin();
    MemberLinks cuts;
    for (auto step = steps.begin(); step != steps.end();) {
        if (!changesLinks(*step)) {
            if (frame.trace[step->event].kind == Kind::Rule) {
                blankOut(*step);
            }
            ++step;
            continue;
        }
        const auto next = std::find_if(step, steps.end(), [&](const DiagramStep& each) {
            return !changesLinks(each) || each.at != step->at;
        });
        const auto end = next != steps.end() ? next->event : EventId(frame.lastKnown.value + 1);
        std::size_t changed = 0;
        for (; landmark != landmarks.end() && *landmark < end.value
             && frame.trace[EventId(*landmark)].at <= step->at;
             ++landmark) {
            changed += applyToLinks(cuts, frame.trace[EventId(*landmark)], frame)
                    && *landmark >= step->event.value
                ? 1
                : 0;
        }
        // The label of a single link says more.
        if (const auto sides = sidesOfCuts(frame, cuts); changed > 1 && !sides.empty()) {
            step->texts = {{labelOfSides(frame, sides), step->hitTarget, StepText::Kind::Quote}};
            step->icon = sides.size() > 1 ? IconKind::Cut : IconKind::Heal;
            step->color = sides.size() > 1 ? ColorRole::Bad : ColorRole::Good;
            step->link.reset();
            std::for_each(std::next(step), next, blankOut);
        }
        step = next;
    }
}

} // namespace lightcone::render
