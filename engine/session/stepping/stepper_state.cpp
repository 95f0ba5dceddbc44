#include "engine/session/stepping/stepper_state.h"

#include "engine/faults/actions/verbs.h"
#include "engine/session/stepping/allowed_choices.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

template <class Predicate>
std::optional<std::size_t> indexOfEntry(const ChoiceList& list, Predicate matches)
{
    const auto found = std::ranges::find_if(list.entries, matches);
    return found != list.entries.end()
        ? std::optional(static_cast<std::size_t>(found - list.entries.begin()))
        : std::nullopt;
}

} // namespace

std::optional<StepCommand> stepCommandOfKey(char key, bool hasShift)
{
    static const std::map<std::pair<char, bool>, StepCommand> commands{
        {{'\n', true}, StepCommand::DeliverGroup}, {{'D', true}, StepCommand::DropGroup},
        {{'D', false}, StepCommand::Drop},         {{'U', false}, StepCommand::Duplicate},
        {{'L', false}, StepCommand::Delay},        {{'H', false}, StepCommand::Hold},
        {{'A', false}, StepCommand::DeliverAll}};
    const auto found = commands.find({key, hasShift});
    return found != commands.end() ? std::optional(found->second) : std::nullopt;
}

SteppingMoment steppingMomentAt(const BranchPoint& point, const StopRules& rules,
                                const render::Vocabulary& vocabulary)
{
    const EventId firstOfChoice(previousStop(*point.trace, point.event, rules).value + 1);
    return {
        listChoices(point, rules, vocabulary),
        latestHeadline({*point.trace, point.states.get(), point.event, vocabulary}, firstOfChoice),
        point.allowed ? point.allowed->choiceActsIn(*point.trace, point.event).size()
                      : choiceCountAt(*point.trace, point.event, rules)};
}

bool SteppingOptions::* SteppingOptions::unfolding(ChoiceGroup::Kind kind)
{
    return kind == ChoiceGroup::Kind::Heartbeats   ? &SteppingOptions::showsRoutineMessages
        : kind == ChoiceGroup::Kind::RoutineTimers ? &SteppingOptions::showsRoutineTimers
                                                   : nullptr;
}

StepperState::StepperState(std::shared_ptr<const SteppingMoment> moment, SteppingOptions options)
    : m_moment(std::move(moment))
    , m_options(options)
    , m_selected(list().proposed)
{
}

void StepperState::setOptions(const SteppingOptions& options)
{
    const bool wasListed = isListed(selected());
    m_options = options;
    if (wasListed && !isListed(selected())) {
        select(list().proposed);
    }
}

const ChoiceEntry* StepperState::selectedEntry() const
{
    return selected() < list().entries.size() ? &list().entries[selected()] : nullptr;
}

const ChoiceEntry* StepperState::markedEntry() const
{
    const bool tellsFuture = list().recorded && !m_hovered && !m_hasUserSelected;
    return tellsFuture && m_options.hidesFuture ? nullptr : selectedEntry();
}

bool StepperState::select(std::size_t index)
{
    if (index >= list().entries.size()) {
        return false;
    }
    const auto* before = markedEntry();
    m_selected = index;
    m_hasUserSelected = true;
    m_hovered.reset();
    m_tapped.reset();
    return markedEntry() != before;
}

bool StepperState::hover(std::optional<std::size_t> index)
{
    const auto hovered = index < list().entries.size() ? index : std::nullopt;
    return std::exchange(m_hovered, hovered) != hovered;
}

bool StepperState::tap(std::size_t index)
{
    if (index >= list().entries.size()) {
        return false;
    }
    const bool isSecond = m_tapped == index;
    select(index);
    m_tapped = index;
    return isSecond;
}

bool StepperState::isListed(std::size_t index) const
{
    if (index >= list().entries.size()) {
        return false;
    }
    const auto& entry = list().entries[index];
    const auto kind = list().groups[entry.group].kind;
    const bool isFolded = entry.bundle
        ? !m_options.showsRoutineMessages
        : kind == ChoiceGroup::Kind::RoutineTimers && !m_options.showsRoutineTimers;
    return !isFolded || index == list().proposed;
}

std::vector<std::size_t> StepperState::listedEntries() const
{
    std::vector<std::size_t> listed;
    for (std::size_t i = 0; i < list().entries.size(); ++i) {
        if (isListed(i)) {
            listed.push_back(i);
        }
    }
    return listed;
}

std::optional<std::size_t> StepperState::highlighted() const
{
    const auto* entry = markedEntry();
    if (entry == nullptr) {
        return std::nullopt;
    }
    return isListed(selected()) ? selected() : entry->bundle.value_or(selected());
}

std::optional<std::size_t> StepperState::neighbour(bool isNext) const
{
    const auto listed = listedEntries();
    if (isNext) {
        const auto next = std::ranges::upper_bound(listed, selected());
        return next != listed.end() ? std::optional(*next) : std::nullopt;
    }
    const auto own = std::ranges::lower_bound(listed, selected());
    return own != listed.begin() ? std::optional(*std::prev(own)) : std::nullopt;
}

std::optional<std::size_t> StepperState::entryOfMessage(EventId message) const
{
    return indexOfEntry(list(), [message](const ChoiceEntry& entry) {
        return entry.isSingleMessage() && entry.choice.message == message;
    });
}

std::optional<std::size_t> StepperState::entryWithNumber(std::size_t number) const
{
    return indexOfEntry(list(), [number](const ChoiceEntry& entry) {
        return number > 0 && entry.number == number;
    });
}

std::vector<std::string> StepperState::linesOf(StepCommand command) const
{
    auto lines = unrestrictedLinesOf(command);
    if (const auto& allowed = list().allowed) {
        std::erase_if(lines, [&](const std::string& line) { return !allowed->allows(line); });
    }
    return lines;
}

std::vector<std::string> StepperState::unrestrictedLinesOf(StepCommand command) const
{
    using faults::actions::Verb;
    const auto* entry = selectedEntry();
    if (entry == nullptr) {
        return {};
    }
    const auto& group = list().groups[entry->group];
    const auto forMessage = [entry](Verb verb, const char* arguments = "") {
        const auto message = "#" + std::to_string(entry->choice.message.value);
        return entry->isSingleMessage() ? std::vector{lineOf(verb, message + arguments)}
                                        : std::vector<std::string>();
    };
    switch (command) {
    case StepCommand::Take:
        return entry->isPossible() ? entry->lines : std::vector<std::string>();
    case StepCommand::Drop:
        return entry->isBundle ? group.dropLines : forMessage(Verb::DropMessage);
    case StepCommand::Duplicate:
        return forMessage(Verb::DuplicateMessage);
    case StepCommand::Delay:
        return forMessage(Verb::DelayMessage, " 100ms");
    case StepCommand::Hold:
        return forMessage(Verb::HoldMessage);
    case StepCommand::DeliverGroup:
        return group.deliverLines;
    case StepCommand::DropGroup:
        return group.dropLines;
    case StepCommand::DeliverAll:
        break;
    }
    return list().deliverLines;
}

std::vector<std::size_t> StepperState::missingPreviews() const
{
    // The list warns about each choice that would violate an invariant, so it also needs previews
    // of the choices that are not selected.
    constexpr std::size_t maxUnselected = 24;
    std::vector<std::size_t> indexes;
    for (auto index = std::min(list().entries.size(), maxUnselected); index > 0; --index) {
        if (index - 1 != selected() && !m_previews.contains(index - 1)) {
            indexes.push_back(index - 1);
        }
    }
    if (awaitsPreview()) {
        indexes.push_back(selected());
    }
    return indexes;
}

void StepperState::setPreview(std::size_t index, std::optional<PreviewSummary> preview)
{
    if (preview && list().allowed) {
        preview->violations.clear(); // violations would reveal the puzzle's solution
    }
    m_previews[index] = std::move(preview);
}

const PreviewSummary* StepperState::previewOf(std::size_t index) const
{
    const auto found = m_previews.find(index);
    if (found == m_previews.end() || m_options.hidesFuture) {
        return nullptr;
    }
    const auto& preview = found->second;
    return preview ? &*preview : nullptr;
}

bool StepperState::awaitsPreview() const
{
    return selectedEntry() != nullptr && !m_previews.contains(selected());
}

std::vector<render::PendingMark> pendingMarksOf(const StepperState& state)
{
    const auto& list = state.list();
    const auto selected = state.markedEntry() != nullptr ? state.selected() : list.entries.size();
    std::vector<render::PendingMark> marks;
    for (std::size_t i = 0; i < list.entries.size(); ++i) {
        const auto& entry = list.entries[i];
        const auto& group = list.groups[entry.group];
        if (entry.isBundle || group.kind >= ChoiceGroup::Kind::Restarts
            || (group.hasTimers() && !state.isListed(i))) {
            continue;
        }
        const bool isHeld = entry.choice.blocker == Choice::Blocker::Held;
        const bool isTimer = entry.choice.kind == Choice::Kind::Timer
            || entry.choice.kind == Choice::Kind::ClientTimeout;
        marks.push_back({.index = i,
                         .node = entry.choice.node,
                         .message = entry.choice.message,
                         .label = isHeld ? entry.remark + " · " + entry.label : entry.label,
                         .icon = isTimer ? std::optional(render::IconKind::Clock) : std::nullopt,
                         .color = entry.choice.isLost() ? render::ColorRole::Muted : entry.color,
                         .isFaint = entry.choice.isRoutine || !entry.remark.empty(),
                         .isSelected = i == selected || entry.bundle == selected,
                         .number = entry.number});
    }
    // Put faint marks, such as heartbeats, last, so that they are dropped first if a lane lacks
    // space.
    std::ranges::stable_sort(marks, {}, &render::PendingMark::isFaint);
    return marks;
}

} // namespace lightcone::session
