#pragma once

#include "engine/lessons/attempt_formatter.h"

#include <span>

/// The column beside a lesson's pictures. The window and playable pages only draw it.
namespace lightcone::lessons {

struct SidebarEntry
{
    enum class Kind : std::uint8_t {
        Earlier, ///< muted: the text before, or what is being tried
        Right, ///< the right answer, or that a task is solved
        Wrong, ///< another answer, or why an attempt is lost
        Status, ///< what an open task lacks
        Text,
        Choice,
        Button,
        Link,
        Heading,
        Item,
        Note,
        Alarm,
        Paper, ///< the source whose section the text cites
        Bar, ///< stands for LessonMachine::held()
        Metrics, ///< stands for Column::compared
    };
    Kind kind = Kind::Note;
    std::string text{};
    std::string input{}; ///< for follow()
    std::optional<bool> isOn{};
};

struct LessonSidebar
{
    std::vector<SidebarEntry> entries{};
    std::optional<ComparedChoices> compared{};
};

/// What only the host knows.
struct SidebarContext
{
    render::Vocabulary vocabulary; ///< of the pictures, with their stage
    std::vector<std::string> learned{}; ///< translated
    std::string howToAct{}; ///< with its mouse or finger, translated
    bool plays = false;
    const node::MistakeCard* mistake = nullptr; ///< that the current branch shows
};

LessonSidebar sidebarOf(const LessonMachine&, const SidebarContext&);

/// The tries, the tasks, or the choices of one control.
struct OfferGroup
{
    enum class Kind : std::uint8_t { Tries, Tasks, Switch, Slider };
    Kind kind = Kind::Tries;
    std::string title{};
    bool isShown = false;
    std::vector<SidebarEntry> entries{};
    std::vector<std::string> tips{}; ///< for each try
};

/// A lesson always has the same groups and entries, so that each can keep its place.
std::vector<OfferGroup> offersOf(const LessonMachine&, const render::Vocabulary&);

/// Does what an entry's input says. Returns the acts that the host must give to the session. Any
/// text is safe.
std::vector<std::string> handleSidebarInput(LessonMachine&, std::string_view input);

/// The key of an answer: its number, or a letter if any answer begins with a digit.
char keyOfChoice(std::span<const std::string> choices, std::size_t index);

/// Where the keys are letters, a digit chooses the answer that is this digit.
std::optional<std::size_t> choiceOfKey(std::span<const std::string> choices, char key);

} // namespace lightcone::lessons
