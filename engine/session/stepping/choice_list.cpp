#include "engine/session/stepping/choice_list.h"

#include "engine/analysis/rounds/round_messages.h"
#include "engine/faults/actions/verbs.h"
#include "engine/render/algorithm/rule_template.h"
#include "engine/render/diagram/round_labels.h"
#include "engine/render/drawing/label.h"
#include "engine/session/stepping/choice_names.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace lightcone::session {
namespace {

using render::ColorRole;

EventId originalMessageOf(const trace::Trace& trace, EventId message)
{
    while (trace[message].kind == trace::Kind::Duplicate && trace[message].cause) {
        message = trace[message].cause;
    }
    return message;
}

/// Groups the messages of the most recent events into rounds. Older messages belong to no round.
analysis::rounds::RoundMessages recentRoundsOf(const trace::Trace& trace, EventId last)
{
    constexpr std::uint64_t maxEvents = 2'000;
    std::vector<EventId> events;
    for (auto id = last.value - std::min(last.value, maxEvents) + 1; id <= last.value; ++id) {
        events.emplace_back(id);
    }
    return {trace, events, last, [&trace](EventId send) {
                return !isClient(trace[send].node) && !isClient(trace[send].peer)
                    && render::voiceOf(trace, send) != node::Voice::Routine;
            }};
}

class ChoiceListBuilder
{
public:
    ChoiceListBuilder(const BranchPoint& point, const render::Vocabulary& vocabulary)
        : m_trace(*point.trace)
        , m_vocabulary(vocabulary)
        , m_rounds(recentRoundsOf(m_trace, std::min(point.event, EventId(m_trace.size()))))
    {
        m_list.allowed = point.allowed;
    }

    ChoiceList build(std::vector<Choice> choices) &&
    {
        const auto soonest = std::ranges::find_if(choices, [this](const Choice& each) {
            return ChoiceGroup{keyOf(each).kind}.hasTimers();
        });
        const auto soonestTimer = soonest != choices.end() ? soonest->line : std::string();
        std::ranges::stable_sort(choices, {}, [](const Choice& each) {
            return std::pair(each.message,
                             each.kind == Choice::Kind::Request ? NodeId() : each.node);
        });
        for (const auto& [key, members] : groupsOf(choices)) {
            addGroup(key, members);
        }
        numberEntries();
        m_list.proposed = proposedEntry(soonestTimer);
        for (const auto& choice : choices) {
            if (choice.message && choice.blocker == Choice::Blocker::None && !m_list.allowed) {
                m_list.deliverLines.push_back(choice.line);
            }
        }
        return std::move(m_list);
    }

private:
    using Kind = ChoiceGroup::Kind;

    struct GroupKey
    {
        Kind kind{};
        std::optional<std::size_t> round{};
        Choice::Blocker blocker{};
        NodeId receiver{}; ///< set if the messages wait for that node
        friend bool operator==(const GroupKey&, const GroupKey&) = default;
    };
    using GroupedChoices = std::vector<std::pair<GroupKey, std::vector<Choice>>>;

    [[nodiscard]] bool isInTrace(const Choice& choice) const
    {
        return choice.message && choice.message.value <= m_trace.size();
    }

    [[nodiscard]] GroupKey keyOf(const Choice& choice) const
    {
        using Blocker = Choice::Blocker;
        if (choice.blocker != Blocker::None) {
            const bool waitsForNode =
                choice.blocker == Blocker::ReceiverDown || choice.blocker == Blocker::Paused;
            return {Kind::Blocked, {}, choice.blocker, waitsForNode ? choice.node : NodeId()};
        }
        switch (choice.kind) {
        case Choice::Kind::Boot:
        case Choice::Kind::Sync:
            return {Kind::Nodes};
        case Choice::Kind::Request:
            return {Kind::Requests};
        case Choice::Kind::Crash:
            return {Kind::Crashes};
        case Choice::Kind::Restart:
            return {Kind::Restarts};
        case Choice::Kind::Message:
            break;
        default:
            return {choice.isRoutine && !m_list.allowed ? Kind::RoutineTimers : Kind::Timers};
        }
        const auto served = isInTrace(choice)
            ? m_rounds.servedBy(originalMessageOf(m_trace, choice.message))
            : std::span<const std::size_t>();
        if (!served.empty()) {
            return {Kind::Messages, served.back()};
        }
        return {choice.isRoutine && !m_list.allowed ? Kind::Heartbeats : Kind::Messages};
    }

    /// Groups the choices, and sorts the groups by kind. Groups of the same kind stay in the order
    /// of their first choices.
    [[nodiscard]] GroupedChoices groupsOf(const std::vector<Choice>& choices) const
    {
        GroupedChoices groups;
        for (const auto& choice : choices) {
            const auto key = keyOf(choice);
            const auto found = std::ranges::find(groups, key, &GroupedChoices::value_type::first);
            (found != groups.end() ? *found : groups.emplace_back(key, std::vector<Choice>()))
                .second.push_back(choice);
        }
        std::ranges::stable_sort(groups, {}, [](const auto& each) { return each.first.kind; });
        return groups;
    }

    [[nodiscard]] std::string nameOf(NodeId node) const
    {
        return node ? render::displayNameOf(m_trace.about(), node, m_vocabulary) : std::string();
    }

    [[nodiscard]] std::string sentence(std::string_view pattern, const std::string& value) const
    {
        return render::fillNumbered(m_vocabulary.translate(pattern), {value});
    }

    [[nodiscard]] std::string labelOf(const Choice& choice) const
    {
        switch (choice.kind) {
        case Choice::Kind::Boot:
            return m_vocabulary.translate("start the node");
        case Choice::Kind::Sync:
            return labelOfTimer("disk", m_vocabulary);
        case Choice::Kind::Timer:
            return labelOfTimer(choice.name, m_vocabulary);
        case Choice::Kind::ClientTimeout:
            return labelOfTimer("retry", m_vocabulary);
        case Choice::Kind::Arrival:
            return labelOfTimer("arrival", m_vocabulary);
        case Choice::Kind::Crash:
        case Choice::Kind::Restart:
            return nameOfPuzzleChoice(m_trace, choice.line, m_vocabulary);
        default:
            return isInTrace(choice) ? labelOfMessage(m_trace, choice.message, m_vocabulary)
                                     : choice.name;
        }
    }

    [[nodiscard]] std::string remarkOf(const Choice& choice) const
    {
        switch (choice.blocker) {
        case Choice::Blocker::Held:
            return m_vocabulary.translate("held back");
        case Choice::Blocker::LinkCut:
            return m_vocabulary.translate("the link is cut");
        case Choice::Blocker::ReceiverDown:
            return sentence("{1} is down", nameOf(choice.node));
        case Choice::Blocker::Paused:
            return sentence("{1} is paused", nameOf(choice.node));
        default:
            return {};
        }
    }

    [[nodiscard]] ChoiceEntry entryOf(const Choice& choice) const
    {
        const bool isUsersAct = choice.kind >= Choice::Kind::Request;
        ChoiceEntry entry{.choice = choice,
                          .lines = {choice.line},
                          .label = labelOf(choice),
                          .route = nameOf(choice.node),
                          .remark = remarkOf(choice),
                          .color = isUsersAct ? ColorRole::Text : ColorRole::Cursor,
                          .group = m_list.groups.size()};
        if (choice.message) {
            entry.route = nameOf(choice.from) + " → " + entry.route;
        }
        if (isInTrace(choice)) {
            entry.color = choice.isRoutine
                ? ColorRole::Muted
                : render::labelOf(m_trace, choice.message, m_vocabulary).color;
        }
        entry.head = choice.kind == Choice::Kind::Request ? entry.label : entry.route;
        entry.detail = isUsersAct ? std::string() : entry.label;
        entry.sentence = nameOfChoice(m_trace, entry.lines, m_vocabulary);
        if (entry.sentence.empty()) {
            entry.sentence = isUsersAct ? entry.label : entry.route + ": " + entry.label;
        }
        return entry;
    }

    [[nodiscard]] std::string titleOfRound(std::size_t index) const
    {
        return render::roundTitleOf(m_trace, m_rounds.rounds()[index],
                                    m_rounds.firstRequestOf(index), m_vocabulary);
    }

    [[nodiscard]] std::string titleOf(const GroupKey& key, const ChoiceEntry& first) const
    {
        switch (key.kind) {
        case Kind::Messages: {
            const auto title = key.round ? titleOfRound(*key.round) : std::string();
            return title.empty() ? m_vocabulary.translate("Messages") : title;
        }
        case Kind::Timers:
            return m_vocabulary.translate("Timers");
        case Kind::RoutineTimers:
            return m_vocabulary.translate("Routine timers");
        case Kind::Heartbeats:
            return m_vocabulary.translate("Routine messages");
        case Kind::Requests:
            return m_vocabulary.translate("Send a request");
        case Kind::Restarts:
            return m_vocabulary.translate("Restart a node");
        case Kind::Crashes:
            return m_vocabulary.translate("Crash a node");
        case Kind::Blocked:
            return sentence("Waiting: {1}", first.remark);
        default:
            return {};
        }
    }

    /// Removes from the entries the details that the group's title already shows. If all timers
    /// have the same label, their name moves into the title.
    void shortenEntries(ChoiceGroup& group, std::vector<ChoiceEntry>& entries) const
    {
        const auto label = entries.front().label;
        const bool isUniform =
            std::ranges::count(entries, label, &ChoiceEntry::label) == std::ssize(entries);
        if (group.kind == Kind::Timers && isUniform) {
            const auto& name = entries.front().choice.name;
            group.title += ": " + (name.empty() ? label : m_vocabulary.displayName(name));
        }
        for (auto& entry : entries) {
            if (group.kind == Kind::Timers && isUniform) {
                entry.detail.clear();
            } else if (group.hasTimers() && !entry.choice.name.empty()) {
                entry.detail = m_vocabulary.displayName(entry.choice.name);
            } else if (group.kind == Kind::Messages && group.title.ends_with(entry.label)) {
                entry.detail.clear();
            }
        }
    }

    void addGroup(const GroupKey& key, const std::vector<Choice>& choices)
    {
        std::vector<ChoiceEntry> entries;
        ChoiceGroup group{key.kind};
        for (const auto& choice : choices) {
            entries.push_back(entryOf(choice));
            if (m_list.allowed) {
                continue;
            }
            if (choice.message) {
                group.dropLines.push_back(lineOf(faults::actions::Verb::DropMessage,
                                                 "#" + std::to_string(choice.message.value)));
            }
            if (choice.message && !choice.isLost() && entries.back().isPossible()) {
                group.deliverLines.push_back(choice.line);
            }
        }
        group.title = titleOf(key, entries.front());
        if (const auto request = key.round ? m_rounds.firstRequestOf(*key.round) : EventId()) {
            group.color = render::roundColorOf(m_trace, request).value_or(ColorRole::Calm);
        } else if (key.kind == Kind::Timers) {
            group.color = ColorRole::Cursor;
        }
        shortenEntries(group, entries);
        if (key.kind == Kind::Heartbeats && entries.size() > 1) {
            const auto label = sentence("{1} routine messages", std::to_string(entries.size()));
            for (auto& entry : entries) {
                entry.bundle = m_list.entries.size();
            }
            m_list.entries.push_back(
                {.choice = choices.front(),
                 .lines = group.deliverLines,
                 .label = label,
                 .sentence = nameOfChoice(m_trace, group.deliverLines, m_vocabulary),
                 .head = label,
                 .color = ColorRole::Muted,
                 .group = m_list.groups.size(),
                 .isBundle = true});
        }
        std::ranges::move(entries, std::back_inserter(m_list.entries));
        m_list.groups.push_back(std::move(group));
    }

    void numberEntries()
    {
        constexpr std::size_t digits = 9;
        std::size_t number = 0;
        for (auto& entry : m_list.entries) {
            if (!entry.bundle && m_list.groups[entry.group].kind <= Kind::Timers
                && number < digits) {
                entry.number = ++number;
            }
        }
    }

    /// Returns the index of the entry to suggest: the first entry that is not blocked. Among
    /// timers, the earliest timer is suggested. Timers are listed by node, so that each keeps its
    /// position.
    [[nodiscard]] std::size_t proposedEntry(const std::string& soonestTimer) const
    {
        const auto& entries = m_list.entries;
        const auto found = std::ranges::find_if(entries, [&](const ChoiceEntry& entry) {
            const auto& group = m_list.groups[entry.group];
            return group.hasTimers() ? entry.choice.line == soonestTimer
                                     : group.kind != Kind::Blocked;
        });
        return found != entries.end() ? static_cast<std::size_t>(found - entries.begin()) : 0;
    }

    const trace::Trace& m_trace;
    const render::Vocabulary& m_vocabulary;
    analysis::rounds::RoundMessages m_rounds;
    ChoiceList m_list;
};

/// Returns the lines of the choice that the branch made after `event`. The disk syncs that follow
/// the choice are left out.
std::vector<std::string> recordedLinesAfter(const trace::Trace& trace, EventId event,
                                            const StopRules& rules)
{
    std::vector<std::string> lines;
    const EventId last(trace.size());
    if (event < last) {
        trace::forEach(trace, EventId(event.value + 1), nextStop(trace, event, last, rules),
                       [&](EventId id, const trace::Event& each) {
                           auto line = each.kind == trace::Kind::Act ? choiceLineOf(trace, id) : "";
                           if (!line.empty() && (lines.empty() || !finishesSync(line))) {
                               lines.push_back(std::move(line));
                           }
                       });
    }
    return lines;
}

} // namespace

ChoiceList listChoices(const BranchPoint& point, const StopRules& rules,
                       const render::Vocabulary& vocabulary)
{
    auto list = ChoiceListBuilder(point, vocabulary).build(choicesAt(point, CrashChoices::Listed));
    const auto recorded = std::ranges::find(
        list.entries, recordedLinesAfter(*point.trace, point.event, rules), &ChoiceEntry::lines);
    if (recorded != list.entries.end()) {
        list.proposed = static_cast<std::size_t>(recorded - list.entries.begin());
        list.recorded = list.proposed;
    }
    return list;
}

} // namespace lightcone::session
