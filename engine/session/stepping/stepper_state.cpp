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

std::string englishVerbOf(const Choice& choice)
{
    using Kind = Choice::Kind;
    switch (choice.kind) {
    case Kind::Message:
        return choice.isLost() ? "Lose" : "Deliver";
    case Kind::Boot:
        return "Start";
    case Kind::Sync:
        return "Finish";
    case Kind::Request:
    case Kind::Arrival:
        return "Send";
    case Kind::Crash:
        return "Crash";
    case Kind::Restart:
        return "Restart";
    default:
        return "Fire";
    }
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

std::string verbOfChoice(const Choice& choice, const render::Vocabulary& vocabulary)
{
    const auto verb = englishVerbOf(choice);
    return vocabulary.phrases ? vocabulary.phrases->find("menu/" + verb).value_or(verb) : verb;
}

SteppingMoment steppingMomentAt(const BranchPoint& point, const StopRules& rules,
                                const render::Vocabulary& vocabulary)
{
    return {listChoices(point, rules, vocabulary),
            latestHeadline({*point.trace, point.states.get(), point.event, vocabulary}),
            point.allowed ? point.allowed->choiceActsIn(*point.trace, point.event).size()
                          : choiceCountAt(*point.trace, point.event, rules)};
}

StepperState::StepperState(std::shared_ptr<const SteppingMoment> moment)
    : m_moment(std::move(moment))
    , m_selected(list().proposed)
{
}

const ChoiceEntry* StepperState::selectedEntry() const
{
    return m_selected < list().entries.size() ? &list().entries[m_selected] : nullptr;
}

bool StepperState::select(std::size_t index)
{
    return index < list().entries.size() && std::exchange(m_selected, index) != index;
}

std::vector<std::size_t> StepperState::listedEntries(bool unfoldsBundle) const
{
    std::vector<std::size_t> listed;
    for (std::size_t i = 0; i < list().entries.size(); ++i) {
        if (!list().entries[i].bundle || unfoldsBundle || selectedEntry()->bundle) {
            listed.push_back(i);
        }
    }
    return listed;
}

std::optional<std::size_t> StepperState::neighbour(int distance, bool unfoldsBundle) const
{
    const auto listed = listedEntries(unfoldsBundle);
    const auto index = std::ranges::find(listed, m_selected) - listed.begin() + distance;
    return index >= 0 && index < std::ssize(listed)
        ? std::optional(listed[static_cast<std::size_t>(index)])
        : std::nullopt;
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
        if (index - 1 != m_selected && !m_previews.contains(index - 1)) {
            indexes.push_back(index - 1);
        }
    }
    if (awaitsPreview()) {
        indexes.push_back(m_selected);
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
    if (found == m_previews.end()) {
        return nullptr;
    }
    const auto& preview = found->second;
    return preview ? &*preview : nullptr;
}

bool StepperState::awaitsPreview() const
{
    return selectedEntry() != nullptr && !m_previews.contains(m_selected);
}

} // namespace lightcone::session
