#include "views/common/run/stepping/choice_list.h"

#include "engine/render/algorithm/rule_template.h"
#include "engine/render/drawing/label.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::common::run {
namespace {

enum class ChoiceSection : std::uint8_t {
    Node,
    Messages,
    Heartbeats,
    Timers,
    Requests,
    Lost,
    Waiting
};

ChoiceSection sectionOf(const session::Choice& choice)
{
    using Kind = session::Choice::Kind;
    if (choice.blocker != session::Choice::Blocker::None) {
        return choice.isLost() ? ChoiceSection::Lost : ChoiceSection::Waiting;
    }
    switch (choice.kind) {
    case Kind::Boot:
    case Kind::Sync:
        return ChoiceSection::Node;
    case Kind::Message:
        return choice.isRoutine ? ChoiceSection::Heartbeats : ChoiceSection::Messages;
    case Kind::Request:
        return ChoiceSection::Requests;
    default:
        return ChoiceSection::Timers;
    }
}

} // namespace

QString ChoiceList::labelOf(const session::Choice& choice, const render::Vocabulary& vocabulary)
{
    using Kind = session::Choice::Kind;
    switch (choice.kind) {
    case Kind::Boot:
        return tr("start");
    case Kind::Sync:
        return tr("disk sync");
    case Kind::Timer:
        return tr("%1 timer").arg(q(vocabulary.displayName(choice.name)));
    case Kind::ClientTimeout:
        return tr("client timer");
    case Kind::Arrival:
        return tr("next request of the load");
    default:
        return q(choice.name);
    }
}

QString ChoiceList::remarkOf(session::Choice::Blocker blocker, const QString& node)
{
    using Blocker = session::Choice::Blocker;
    switch (blocker) {
    case Blocker::Held:
        return tr("held");
    case Blocker::LinkCut:
        return tr("link cut");
    case Blocker::ReceiverDown:
        return tr("%1 is down").arg(node);
    case Blocker::Paused:
        return tr("%1 is paused").arg(node);
    default:
        return {};
    }
}

ChoiceEntry ChoiceList::entryOf(session::Choice choice, const trace::Trace& trace,
                                const render::Vocabulary& vocabulary)
{
    const auto name = [&](NodeId node) {
        return node ? q(render::displayNameOf(trace.about(), node, vocabulary)) : QString();
    };
    const bool isRequest = choice.kind == session::Choice::Kind::Request;
    ChoiceEntry entry{.lines = {choice.line},
                      .label = labelOf(choice, vocabulary),
                      .route = name(choice.node),
                      .remark = remarkOf(choice.blocker, name(choice.node)),
                      .color = isRequest ? render::ColorRole::Text : render::ColorRole::Cursor};
    if (choice.message) {
        entry.route = QStringLiteral("%1 → %2").arg(name(choice.from), name(choice.node));
    }
    if (choice.message && choice.message.value <= trace.size()) {
        const auto label = render::labelOf(trace, choice.message, vocabulary);
        const auto& payload = trace[choice.message].payload;
        // A lesson can hide the labels of messages.
        entry.label = q(label.text.empty() && payload ? std::string(payload->name()) : label.text);
        entry.color = choice.isRoutine ? render::ColorRole::Muted : label.color;
    }
    entry.choice = std::move(choice);
    return entry;
}

std::vector<ChoiceEntry> ChoiceList::entriesOf(std::vector<session::Choice> choices,
                                               const trace::Trace& trace,
                                               const render::Vocabulary& vocabulary)
{
    std::ranges::stable_sort(choices, {}, sectionOf);
    std::vector<ChoiceEntry> entries;
    for (auto first = choices.begin(); first != choices.end();) {
        const auto section = sectionOf(*first);
        const auto end = std::find_if(first, choices.end(), [section](const auto& each) {
            return sectionOf(each) != section;
        });
        const auto count = static_cast<int>(end - first);
        std::optional<std::size_t> group;
        if (count > 1 && (section == ChoiceSection::Heartbeats || section == ChoiceSection::Lost)) {
            group = entries.size();
            entries.push_back({.choice = *first,
                               .label = section == ChoiceSection::Lost
                                   ? tr("%n messages that would be lost", nullptr, count)
                                   : tr("%n routine messages", nullptr, count),
                               .color = render::ColorRole::Muted,
                               .isGroup = true});
        }
        for (; first != end; ++first) {
            if (group) {
                entries[*group].lines.push_back(first->line);
            }
            entries.push_back(entryOf(*first, trace, vocabulary));
            entries.back().group = group;
        }
    }
    return entries;
}

std::vector<render::PendingMark> ChoiceList::marksOf(const std::vector<ChoiceEntry>& entries,
                                                     std::size_t selected)
{
    std::vector<render::PendingMark> marks;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const auto& entry = entries[i];
        if (entry.isGroup) {
            continue;
        }
        const auto label = entry.choice.blocker == session::Choice::Blocker::Held
            ? entry.remark + QStringLiteral(" · ") + entry.label
            : entry.label;
        const bool isTimer = entry.choice.kind == session::Choice::Kind::Timer
            || entry.choice.kind == session::Choice::Kind::ClientTimeout;
        marks.push_back({.index = i,
                         .node = entry.choice.node,
                         .message = entry.choice.message,
                         .label = label.toStdString(),
                         .icon = isTimer ? std::optional(render::IconKind::Clock) : std::nullopt,
                         .color = entry.choice.isLost() ? render::ColorRole::Muted : entry.color,
                         .isFaint = entry.choice.isRoutine || !entry.remark.isEmpty(),
                         .isSelected = i == selected || entry.group == selected});
    }
    // Where a lane is short of space, heartbeats give way.
    std::ranges::stable_sort(marks, {}, &render::PendingMark::isFaint);
    return marks;
}

} // namespace lightcone::common::run
